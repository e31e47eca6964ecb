package dev.ironwright.prover.lemmas;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;

import dev.ironwright.invariants.induction.learner.Expression;
import dev.ironwright.invariants.induction.learner.ModelHints;
import dev.ironwright.invariants.induction.learner.Operation;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.invariants.induction.learner.Threshold;
import dev.ironwright.invariants.induction.learner.Vocabulary;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.ModuloAxioms;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.SizeComparisons;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.GuessedInvariant;
import dev.ironwright.prover.system.InvariantCandidates;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicClocks;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads hints for the learner from the formulas of a model's steps and claims.
final class CodeAnalysis {
    private static final Set<Operator> ARITHMETIC =
            EnumSet.of(
                    Operator.LESS,
                    Operator.PLUS,
                    Operator.MINUS,
                    Operator.TIMES,
                    Operator.FLOOR_MOD);
    private static final Map<Operator, Operation> OPERATIONS =
            Map.of(
                    Operator.PLUS,
                    Operation.PLUS,
                    Operator.MINUS,
                    Operation.MINUS,
                    Operator.TIMES,
                    Operation.TIMES,
                    Operator.FLOOR_DIV,
                    Operation.DIVIDE,
                    Operator.FLOOR_MOD,
                    Operation.MODULO);

    private final List<Role> roles;
    private final Vocabulary vocabulary;
    private final Scope scope;
    private final Map<Term, Term> rangesByVariable = new HashMap<>();
    private final Set<Term> symmetricSizes = new HashSet<>();
    private final Set<Term> moduli = new HashSet<>();
    private final Set<Term> tickOffsets = new LinkedHashSet<>();
    private final Set<String> configurationFields = new HashSet<>();
    private final Set<String> orderedFields = new HashSet<>();
    private final SetMultimap<Class<?>, Threshold> thresholds = LinkedHashMultimap.create();

    /// @param scope has fixed and ordinary bounds
    CodeAnalysis(List<Role> roles, Vocabulary vocabulary, Scope scope, List<Term> formulas) {
        this.roles = roles;
        this.vocabulary = vocabulary;
        this.scope = scope;
        roles.forEach(it -> symmetricSizes.add(it.size()));
        formulas.forEach(it -> it.forEachSubterm(this::visit));
        for (var size : SizeComparisons.configurationsIn(formulas)) {
            size.forEachSubterm(it -> {
                if (it.is(Operator.EXISTS) && it.argument(1).is(Operator.FUNCTION)) {
                    configurationFields.add(fieldOf(it.argument(1)));
                }
            });
        }
    }

    /// Returns the sizes of the roles whose hosts the code seems to compare only for equality.
    Set<Term> symmetricSizes() {
        return symmetricSizes;
    }

    private void visit(Term term) {
        var operands = term.arguments();
        if (term.is(Operator.BELOW) && operands.getFirst().is(Operator.VARIABLE)) {
            rangesByVariable.put(operands.getFirst(), operands.getLast());
        }
        if (term.is(Operator.LESS) && operands.stream().noneMatch(Term::isNumber)) {
            operands.stream()
                    .flatMap(CodeAnalysis::casesOf)
                    .map(CodeAnalysis::fieldOf)
                    .forEach(orderedFields::add);
        }
        if (ARITHMETIC.contains(term.operator())
                || term.is(Operator.EQUAL)
                        && !operands.stream().allMatch(CodeAnalysis::mayBeHost)) {
            operands.stream()
                    .flatMap(CodeAnalysis::casesOf)
                    .forEach(it -> symmetricSizes.remove(rangesByVariable.get(it)));
        }
        if ((term.is(Operator.PLUS) || term.is(Operator.MINUS)) && isTick(term)) {
            tickOffsets.addAll(Values.filter(operands, CodeAnalysis::isConstant));
        }
        if (term.is(Operator.LESS) && operands.stream().anyMatch(this::isDifferenceOfTicks)) {
            tickOffsets.addAll(Values.filter(operands, CodeAnalysis::isConstant));
        }
        if (term.name().equals(ModuloAxioms.FUNCTION) || term.is(Operator.FLOOR_MOD)) {
            moduli.add(operands.getLast());
        }
        if ((term.is(Operator.LESS) || term.is(Operator.EQUAL))
                && !operands.getFirst().isBoolean()) {
            addThreshold(operands.getFirst(), operands.getLast(), false);
            addThreshold(operands.getLast(), operands.getFirst(), term.is(Operator.LESS));
        }
    }

    /// Returns true for a clock's reading or a field that stores one, perhaps with an offset.
    private boolean isTick(Term term) {
        return switch (term.operator()) {
            case PLUS, MINUS -> term.arguments().stream().anyMatch(this::isTick);
            case CONDITIONAL -> casesOf(term).anyMatch(this::isTick);
            case FUNCTION -> !isConstant(term) && vocabulary.holdsTicks(fieldOf(term));
            default -> false;
        };
    }

    private boolean isDifferenceOfTicks(Term term) {
        return term.is(Operator.MINUS) && term.arguments().stream().allMatch(this::isTick);
    }

    /// Returns true for a term that depends only on the bounds.
    private static boolean isConstant(Term term) {
        return term.isClosed()
                && !term.anySubterm(it ->
                        it.is(Operator.FUNCTION) && !it.name().startsWith(StatePaths.ofBound("")));
    }

    private List<Expression> durations() {
        return tickOffsets.stream()
                .map(it -> it.isNumber() ? Term.number(Math.abs(it.value())) : it)
                .flatMap(it -> expressionOf(it).stream())
                .distinct()
                .toList();
    }

    private static Stream<Term> casesOf(Term term) {
        return term.is(Operator.CONDITIONAL)
                ? term.arguments().stream().skip(1).flatMap(CodeAnalysis::casesOf)
                : Stream.of(term);
    }

    /// Returns the last field of a function's path, which may be followed by `.length`.
    private static String fieldOf(Term term) {
        if (term.name().startsWith(SymbolicClocks.pathOf(""))) {
            return "tick";
        }
        return term.name()
                .replaceFirst("\\.(each|values)$", "")
                .replaceFirst(".*[.!](?!length$)", "");
    }

    private static boolean mayBeHost(Term index) {
        return index.is(Operator.CONDITIONAL)
                ? index.arguments().stream()
                        .skip(1)
                        .allMatch(it -> it.equals(Terms.ZERO) || mayBeHost(it))
                : index.is(Operator.VARIABLE) || index.name().endsWith(".index");
    }

    private void addThreshold(Term count, Term limit, boolean isStrict) {
        if (!limit.isClosed() || !Aggregates.occurIn(count)) {
            return;
        }
        var factors = count.is(Operator.TIMES) ? count.arguments() : List.of(count);
        int factor =
                (int)
                        factors.stream()
                                .filter(Term::isNumber)
                                .mapToLong(Term::value)
                                .findFirst()
                                .orElse(1);
        boolean addsOne =
                factors.stream()
                        .anyMatch(it -> it.is(Operator.PLUS) && it.argument(1).equals(Terms.ONE));
        for (var role : roles) {
            var name = role.host(Terms.ZERO).field(0).term();
            boolean countsHosts =
                    count.anySubterm(it ->
                            it.is(Operator.YIELD)
                                    && it.arguments().size() == 2
                                    && it.argument(0).equals(name));
            if (countsHosts && factor > 0 && (!limit.isNumber() || role.size().isNumber())) {
                for (var bound :
                        addsOne
                                ? List.of(limit, Terms.minus(limit, Term.number(factor)))
                                : List.of(limit)) {
                    expressionOf(bound)
                            .ifPresent(it ->
                                    thresholds.put(
                                            role.stateClass(),
                                            new Threshold(factor, isStrict, it)));
                }
            }
        }
    }

    /// Converts a term over the bounds, without its cases for negative ones.
    private Optional<Expression> expressionOf(Term term) {
        if (term.isNumber()) {
            return Optional.of(vocabulary.constant((int) term.value()));
        }
        if (term.is(Operator.CONDITIONAL)) {
            int condition = scope.wire(term.argument(0));
            return condition > Circuit.TRUE
                    ? Optional.empty()
                    : expressionOf(term.argument(condition == Circuit.TRUE ? 1 : 2));
        }
        var operation = OPERATIONS.get(term.operator());
        if (operation == null) {
            return vocabulary.boundTerms().stream()
                    .filter(it ->
                            it.isNumber()
                                    && StatePaths.ofBound(
                                                    it.is(Operation.SIZE)
                                                            ? StatePaths.length(
                                                                    it.operand(0).fieldName())
                                                            : it.fieldName())
                                            .equals(term.name()))
                    .findFirst();
        }
        var right = term.argument(1);
        boolean subtracts = operation == Operation.PLUS && right.isNumber() && right.value() < 0;
        return expressionOf(subtracts ? Term.number(-right.value()) : right)
                .flatMap(b ->
                        expressionOf(term.argument(0))
                                .map(a -> a.apply(subtracts ? Operation.MINUS : operation, b)));
    }

    /// @param examples a state of each sampled size
    ModelHints hints(
            StateTable table,
            StepSampler steps,
            List<State> examples,
            List<GuessedInvariant> guesses) {
        var hints =
                new ModelHints(
                        new HashMap<>(),
                        configurationFields,
                        new HashSet<>(),
                        new HashSet<>(),
                        new HashMap<>(),
                        orderedFields,
                        steps.countedMessages(),
                        steps.broadcastMessages(),
                        table.keepsCopies(),
                        table.hasClocks() ? durations() : List.of());
        for (var role : roles) {
            var sort = table.sortOf(role.stateClass());
            hints.thresholds().put(sort, thresholdsOf(role, examples));
            if (guesses.stream()
                    .anyMatch(it -> it.name().endsWith(InvariantCandidates.routeOnRing(role)))) {
                hints.ringRoles().add(sort.roleName());
            }
            if (!symmetricSizes.contains(role.size())) {
                hints.orderedRoles().add(sort.roleName());
            }
            if (moduli.contains(role.size())) {
                expressionOf(role.size()).ifPresent(it -> hints.moduli().put(sort.roleName(), it));
            }
        }
        return hints;
    }

    /// Returns the distinct thresholds, highest first. If a host waits for one less than a majority
    /// or than all hosts, it probably counts itself, and so those sizes are added.
    private List<Threshold> thresholdsOf(Role role, List<State> examples) {
        var bySizes = new LinkedHashMap<List<Long>, Threshold>();
        thresholds
                .get(role.stateClass())
                .forEach(it -> bySizes.putIfAbsent(Values.map(examples, it::sizeIn), it));
        expressionOf(role.size())
                .ifPresent(size -> {
                    for (var usual :
                            List.of(new Threshold(2, true, size), new Threshold(1, false, size))) {
                        if (bySizes.containsKey(Values.map(examples, it -> usual.sizeIn(it) - 1))) {
                            bySizes.putIfAbsent(Values.map(examples, usual::sizeIn), usual);
                        }
                    }
                });
        return bySizes.values().stream()
                .sorted(
                        Comparator.comparingLong(
                                it -> -examples.stream().mapToLong(it::sizeIn).sum()))
                .toList();
    }
}
