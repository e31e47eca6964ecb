package dev.ironwright.prover.logic;

import com.google.common.base.CharMatcher;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Prints terms and queries in SMT-LIB 2.
public final class SmtLib {

    /// How a query tells the solver to instantiate quantifiers.
    public enum Triggers {
        /// The solver chooses its triggers, and ranges are plain arithmetic.
        AUTOMATIC,
        /// Like `AUTOMATIC`, but the terms inside the goal's universal formulas can match triggers too.
        GOAL_TERMS,
        /// The solver chooses its triggers, and may use ranges as triggers, as it would a sort.
        RANGES,
        /// The guard of each quantifier is its trigger.
        GUARDS,
        /// Like `GUARDS`, but a range of data is also instantiated with each variable of the goal.
        WITNESSES,
        /// Like `GUARDS`, but the witnesses of one axiom trigger no further axiom.
        ONE_ROUND,
        /// Like `GUARDS`, but an instance that creates a witness takes one round, or several if it
        /// is of an axiom. Of all hosts, only those of the goal get such an instance. The solver
        /// chooses the triggers for a range of data, such as the positions of a list.
        ROUNDS
    }

    /// The depth of instantiation that one round takes. An instance without a weight takes 1.
    public static final int ROUND_WEIGHT = 20;

    private static final int AXIOM_WEIGHT = 5 * ROUND_WEIGHT;

    /// The depth for [Triggers#ROUNDS], which allows one axiom and three further rounds.
    public static final int ROUNDS_DEPTH = AXIOM_WEIGHT + 4 * ROUND_WEIGHT - 1;

    /// The assertions of a query.
    ///
    /// @param goal the formula whose variables are the witnesses
    /// @param roleSizes the lengths of the ranges of hosts
    public record Query(List<Term> formulas, Term goal, List<Term> roleSizes, Triggers triggers) {}

    /// The prefix of the constants that name the variables of a goal.
    public static final String WITNESS_PREFIX = "witness!";

    private static final Query PLAIN =
            new Query(List.of(), Terms.TRUE, List.of(), Triggers.AUTOMATIC);
    private static final Set<Triggers> GUARDED_TRIGGERS =
            Set.of(Triggers.GUARDS, Triggers.WITNESSES, Triggers.ONE_ROUND, Triggers.ROUNDS);

    private static final String MARK_FUNCTION =
            """
            (declare-fun mark (Int) Bool)
            (assert (forall ((x Int)) (! (mark x) :pattern ((mark x)))))\
            """;

    private static final String RANGE_MACRO =
            "(define-fun below ((x Int) (n Int)) Bool (and (<= 0 x) (< x n)))";
    private static final String RANGE_FUNCTION =
            """
            (declare-fun below (Int Int) Bool)
            (assert (forall ((x Int) (n Int))
              (! (= (below x n) (and (<= 0 x) (< x n))) :pattern ((below x n)))))\
            """;
    private static final Set<Operator> OPERATORS_ILLEGAL_IN_TRIGGERS =
            Set.of(
                    Operator.CONDITIONAL,
                    Operator.AND,
                    Operator.OR,
                    Operator.NOT,
                    Operator.BELOW,
                    Operator.EXISTS,
                    Operator.LESS,
                    Operator.EQUAL);
    private static final Pattern VARIABLE_PATTERN = Pattern.compile("\\?\\d+");
    private static final Pattern ILLEGAL_SYMBOL_CHARACTER = Pattern.compile("[^A-Za-z0-9_.$!]");

    private static final CharMatcher SYMBOL_CHARACTER =
            CharMatcher.inRange('a', 'z')
                    .or(CharMatcher.inRange('A', 'Z'))
                    .or(CharMatcher.anyOf("0123456789_.$!"))
                    .precomputed();

    private final StringBuilder text = new StringBuilder();
    private final Query query;
    private final boolean isGoal;
    private int negationDepth;

    private SmtLib(Query query, boolean isGoal) {
        this.query = query;
        this.isGoal = isGoal;
    }

    /// Returns the declarations and assertions for formulas that contain no aggregates.
    public static String script(List<Term> formulas, Triggers triggers) {
        return script(new Query(formulas, Terms.TRUE, List.of(), triggers), List.of());
    }

    /// Returns a script whose first assertions have these distinct names.
    public static String script(Query query, List<String> names) {
        var formulas = query.formulas;
        var commands = new LinkedHashSet<String>();
        commands.add("(set-logic ALL)");
        commands.add(
                switch (query.triggers) {
                    case AUTOMATIC -> RANGE_MACRO;
                    case GOAL_TERMS -> RANGE_MACRO + "\n" + MARK_FUNCTION;
                    case ROUNDS -> RANGE_FUNCTION + "\n" + MARK_FUNCTION;
                    default -> RANGE_FUNCTION;
                });
        var declared = new HashSet<Term>();
        for (var formula : formulas) {
            formula.forEachSubterm(term -> {
                if (term.is(Operator.FUNCTION) && declared.add(term)) {
                    var parameterSorts =
                            term.arguments().stream()
                                    .map(SmtLib::sortOf)
                                    .collect(Collectors.joining(" "));
                    commands.add(
                            "(declare-fun "
                                    + symbolOf(term)
                                    + " ("
                                    + parameterSorts
                                    + ") "
                                    + sortOf(term)
                                    + ")");
                }
            });
        }
        if (query.triggers == Triggers.WITNESSES) {
            commands.add(MARK_FUNCTION);
            query.goal.forEachSubterm(term -> {
                if (term.name().startsWith(WITNESS_PREFIX) && !term.isBoolean()) {
                    commands.add("(assert (mark " + term + "))");
                }
            });
        }
        for (int i = 0; i < formulas.size(); i++) {
            if (!formulas.get(i).isTrue()) {
                var text = format(formulas.get(i), query);
                commands.add(
                        i < names.size()
                                ? "(assert (! %s :named |%s|))".formatted(text, names.get(i))
                                : "(assert " + text + ")");
            }
        }
        return renumberVariables(String.join("\n", commands)) + "\n";
    }

    /// Returns a text that is equal for terms that differ only in the ids of their variables.
    public static String canonicalText(Term term) {
        return renumberVariables(term.toString());
    }

    /// Numbers variables in order of appearance, because their names affect the solver's search.
    static String renumberVariables(String text) {
        var numbersByName = new HashMap<String, Integer>();
        return VARIABLE_PATTERN
                .matcher(text)
                .replaceAll(match ->
                        "?"
                                + numbersByName.computeIfAbsent(
                                        match.group(), _ -> numbersByName.size()));
    }

    static String sortOf(Term term) {
        return term.isBoolean() ? "Bool" : "Int";
    }

    static String format(Term term) {
        return format(term, PLAIN);
    }

    private static String format(Term term, Query query) {
        var printer = new SmtLib(query, term.equals(query.goal));
        printer.print(term);
        return printer.text.toString();
    }

    private static String symbolOf(Term term) {
        return term.is(Operator.FUNCTION) ? functionSymbol(term.name()) : term.operator().symbol();
    }

    /// Returns the symbol of the uninterpreted function with this name.
    public static String functionSymbol(String name) {
        return "$" + escape(name);
    }

    /// Encodes the characters that some solvers do not accept in a symbol.
    public static String escape(String name) {
        if (SYMBOL_CHARACTER.matchesAllOf(name)) {
            return name;
        }
        return ILLEGAL_SYMBOL_CHARACTER
                .matcher(name)
                .replaceAll(match -> "%" + Integer.toHexString(match.group().codePointAt(0)) + "%");
    }

    private void print(Term term) {
        switch (term.operator()) {
            case NUMBER ->
                    text.append(
                            term.value() < 0
                                    ? "(- " + Long.toString(term.value()).substring(1) + ")"
                                    : Long.toString(term.value()));
            case VARIABLE -> text.append('?').append(term.value());
            case VARIABLES ->
                    text.append(
                            term.arguments().stream()
                                    .map(variable -> "(" + variable + " " + sortOf(variable) + ")")
                                    .collect(Collectors.joining("", "(", ")")));
            case EXISTS -> {
                var guard = term.argument(1);
                var trigger = guard.is(Operator.LESS) ? guard.argument(1) : guard;
                printQuantifier(
                        term,
                        Term.apply(Operator.AND, true, term.arguments().subList(1, 3)),
                        GUARDED_TRIGGERS.contains(query.triggers) && isLegalTrigger(trigger)
                                ? List.of(trigger)
                                : List.of());
            }
            case NOT -> {
                var exposed = exposedTermsOf(term.argument(0));
                exposed.forEach(it -> text.append("(and (mark ").append(it).append(") "));
                negationDepth++;
                printApplication(term);
                negationDepth--;
                text.repeat(')', exposed.size());
            }
            case BELOW -> printRange(term);
            case FORALL -> printQuantifier(term, term.argument(2), term.argument(1).arguments());
            default -> printApplication(term);
        }
    }

    private void printRange(Term range) {
        if (query.triggers == Triggers.ROUNDS
                && isGoal
                && negationDepth == 0
                && !isRangeOfData(range)) {
            text.append("(and (mark ").append(range.argument(0)).append(") ");
            printApplication(range);
            text.append(')');
        } else {
            printApplication(range);
        }
    }

    /// Returns the applications in a quantifier that do not depend on its variables. The solver does
    /// not see them before it has instantiated the quantifier.
    private Set<Term> exposedTermsOf(Term formula) {
        var terms = new LinkedHashSet<Term>();
        if (query.triggers == Triggers.GOAL_TERMS
                && isGoal
                && negationDepth == 0
                && formula.is(Operator.EXISTS)) {
            formula.forEachSubterm(it -> {
                if (it.is(Operator.FUNCTION)
                        && !it.isBoolean()
                        && !it.arguments().isEmpty()
                        && formula.freeVariableIds().containsAll(it.freeVariableIds())) {
                    terms.add(it);
                }
            });
            List.copyOf(terms).forEach(it -> it.arguments().forEach(terms::remove));
        }
        return terms;
    }

    private static boolean isLegalTrigger(Term trigger) {
        return trigger.arguments().stream()
                .noneMatch(argument ->
                        argument.anySubterm(
                                term -> OPERATORS_ILLEGAL_IN_TRIGGERS.contains(term.operator())));
    }

    private void printQuantifier(Term quantifier, Term body, List<Term> triggers) {
        text.append('(').append(symbolOf(quantifier)).append(' ');
        print(quantifier.argument(0));
        var attributes =
                query.triggers == Triggers.ROUNDS
                        ? roundAttributesOf(quantifier, triggers)
                        : attributesOf(quantifier, triggers);
        text.append(attributes.isEmpty() ? " " : " (! ");
        if (query.triggers == Triggers.WITNESSES && isGoal && negationDepth == 0) {
            text.append("(and ");
            quantifier.argument(0).arguments().stream()
                    .filter(it -> !it.isBoolean())
                    .forEach(it -> text.append("(mark ").append(it).append(") "));
            print(body);
            text.append(')');
        } else {
            print(body);
        }
        if (!attributes.isEmpty()) {
            text.append(attributes).append(')');
        }
        text.append(')');
    }

    private String roundAttributesOf(Term quantifier, List<Term> triggers) {
        var body = quantifier.argument(2);
        var guard = quantifier.argument(1);
        var pattern = isRangeOfData(guard) ? "" : attributesOf(quantifier, triggers);
        if (quantifier.is(Operator.FORALL)) {
            return alternates(Terms.not(body)) ? " :weight " + AXIOM_WEIGHT + pattern : pattern;
        }
        if (!alternates(body)) {
            return pattern;
        }
        // A host's witness is often a packet, whose sender would trigger the next instance.
        boolean isAboutHosts = guard.is(Operator.BELOW) && !pattern.isEmpty();
        return " :weight "
                + ROUND_WEIGHT
                + (isAboutHosts ? " :pattern ((mark " + guard.argument(0) + "))" : pattern);
    }

    private boolean isRangeOfData(Term guard) {
        return guard.is(Operator.BELOW) && !query.roleSizes.contains(guard.argument(1));
    }

    private String attributesOf(Term quantifier, List<Term> triggers) {
        if (triggers.isEmpty()) {
            return "";
        }
        if (triggers.getFirst().is(Operator.PATTERN)) {
            return triggers.stream()
                    .map(it -> attributesOf(quantifier, it.arguments()))
                    .collect(Collectors.joining());
        }
        var pattern =
                triggers.stream()
                        .map(Term::toString)
                        .collect(Collectors.joining(" ", " :pattern (", ")"));
        if (query.triggers == Triggers.ONE_ROUND && quantifier.is(Operator.FORALL)) {
            return " :weight " + ROUND_WEIGHT + pattern;
        }
        if (query.triggers != Triggers.WITNESSES || quantifier.is(Operator.FORALL)) {
            return pattern;
        }
        // An instance of "for all, there is" creates terms, which can trigger it again.
        boolean mayLoop = alternates(quantifier.argument(2));
        var weight = mayLoop ? " :weight 3" : "";
        var guard = quantifier.argument(1);
        if (!isRangeOfData(guard)) {
            return weight + pattern;
        }
        return weight
                + " :pattern ((mark "
                + guard.argument(0)
                + "))"
                + (mayLoop && isGoal ? "" : pattern);
    }

    private static boolean alternates(Term body) {
        return body.is(Operator.NOT)
                ? body.argument(0).is(Operator.EXISTS)
                : !body.is(Operator.EXISTS)
                        && body.arguments().stream().anyMatch(SmtLib::alternates);
    }

    private void printApplication(Term term) {
        if (term.arguments().isEmpty()) {
            text.append(symbolOf(term));
            return;
        }
        text.append('(').append(symbolOf(term));
        for (var argument : term.arguments()) {
            text.append(' ');
            print(argument);
        }
        text.append(')');
    }
}
