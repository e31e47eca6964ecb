package dev.ironwright.invariants.prover.logic;

import java.util.HashMap;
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
        /// The solver chooses its triggers, and may use ranges as triggers, as it would a sort.
        RANGES,
        /// The guard of each quantifier is its trigger.
        GUARDS
    }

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

    private final StringBuilder text = new StringBuilder();
    private final boolean usesGuardsAsTriggers;

    private SmtLib(boolean usesGuardsAsTriggers) {
        this.usesGuardsAsTriggers = usesGuardsAsTriggers;
    }

    /// Returns the declarations and assertions for formulas that contain no aggregates.
    public static String script(List<Term> formulas, Triggers triggers) {
        return script(formulas, List.of(), triggers);
    }

    /// Returns a script whose first assertions have these distinct names.
    public static String script(List<Term> formulas, List<String> names, Triggers triggers) {
        var commands = new LinkedHashSet<String>();
        commands.add("(set-logic ALL)");
        commands.add(triggers == Triggers.AUTOMATIC ? RANGE_MACRO : RANGE_FUNCTION);
        for (var formula : formulas) {
            formula.forEachSubterm(term -> {
                if (term.is(Operator.FUNCTION)) {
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
        for (int i = 0; i < formulas.size(); i++) {
            if (!formulas.get(i).isTrue()) {
                var text = format(formulas.get(i), triggers == Triggers.GUARDS);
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

    static String format(Term term, boolean usesGuardsAsTriggers) {
        var printer = new SmtLib(usesGuardsAsTriggers);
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
                        usesGuardsAsTriggers && isLegalTrigger(trigger)
                                ? List.of(trigger)
                                : List.of());
            }
            case FORALL -> printQuantifier(term, term.argument(2), term.argument(1).arguments());
            default -> printApplication(term);
        }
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
        text.append(triggers.isEmpty() ? " " : " (! ");
        print(body);
        if (!triggers.isEmpty()) {
            text.append(
                    triggers.stream()
                            .map(Term::toString)
                            .collect(Collectors.joining(" ", " :pattern (", "))")));
        }
        text.append(')');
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
