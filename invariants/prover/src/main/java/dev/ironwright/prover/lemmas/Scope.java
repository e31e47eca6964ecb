package dev.ironwright.prover.lemmas;

import com.google.common.collect.Lists;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.lemmas.UnaryNumbers.Unary;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Role;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;

/// Compiles the prover's formulas to a circuit over small states.
final class Scope {
    private static final int MAX_RANGE = 64;
    private static final int MAX_ENUMERATED_TUPLES = 12;
    private static final int TERMS_PER_POLL = 1 << 12;

    /// A quantifier or an aggregate, with the values of its free variables.
    private record Occurrence(Term term, List<Unary> values) {}

    private final Circuit circuit = new Circuit();
    private final UnaryNumbers numbers = new UnaryNumbers(circuit);
    private final ScopeState state;
    private final List<Role> roles;
    private final Map<Long, Unary> variables = new HashMap<>();
    private final Map<Occurrence, Unary> expansions = new HashMap<>();
    private final Map<List<Object>, Unary> witnesses = new HashMap<>();
    private long termCount;

    /// How many of some interchangeable hosts, rows or unknowns the goal's witnesses have taken.
    private Map<Object, Integer> taken = Map.of();

    private Set<Term> symmetricSizes = Set.of();
    private List<Term> excludedViolations = List.of();

    Scope(ScopeDomains domains, List<Role> roles) {
        this.roles = roles;
        state = new ScopeState(circuit, numbers, domains);
    }

    Circuit circuit() {
        return circuit;
    }

    ScopeState state() {
        return state;
    }

    /// Compiles a negated obligation, whose witnesses take the first of interchangeable values.
    ///
    /// @param premise is assumed, so its own violations are left out
    int goal(Term formula, Term premise, Set<Term> sizesOfSymmetricRoles) {
        symmetricSizes = sizesOfSymmetricRoles;
        taken = Map.of();
        excludedViolations =
                premise.conjuncts().stream()
                        .filter(it -> it.is(Operator.NOT))
                        .map(it -> it.argument(0))
                        .toList();
        return wire(formula, true);
    }

    int wire(Term formula) {
        return wire(formula, false);
    }

    private int wire(Term term, boolean isGoal) {
        if (++termCount % TERMS_PER_POLL == 0) {
            Work.SAT_PROPAGATION.charge(TERMS_PER_POLL);
            HangGuard.checkDeadline();
        }
        return switch (term.operator()) {
            case TRUE -> Circuit.TRUE;
            case FALSE -> Circuit.FALSE;
            case NOT -> Circuit.not(wire(term.argument(0)));
            case AND -> {
                var wires = new int[term.arguments().size()];
                for (int i = 0;
                        i < wires.length && (i == 0 || wires[i - 1] != Circuit.FALSE);
                        i++) {
                    wires[i] = wire(term.argument(i), isGoal);
                }
                yield circuit.and(wires);
            }
            case OR -> anyCase(term, isGoal);
            case EXISTS -> isGoal ? anyCase(term, true) : expansionOf(term).reaches(1);
            case EQUAL -> numbers.equal(operand(term, 0), operand(term, 1));
            case LESS -> numbers.less(operand(term, 0), operand(term, 1));
            case BELOW ->
                    circuit.and(
                            operand(term, 0).reaches(0),
                            numbers.less(operand(term, 0), operand(term, 1)));
            case VARIABLE, FUNCTION -> number(term).reaches(1);
            default -> throw new IllegalArgumentException("not a formula: " + term.operator());
        };
    }

    private int anyCase(Term term, boolean isGoal) {
        if (isGoal && term.isClosed() && excludedViolations.stream().anyMatch(term::isRenamingOf)) {
            return Circuit.FALSE;
        }
        var cases = new ArrayList<Integer>();
        var before = taken;
        var after = isGoal ? new HashMap<>(before) : before;
        ObjIntConsumer<Term> addCase =
                (body, guard) -> {
                    if (guard != Circuit.FALSE
                            && (cases.isEmpty() || cases.getLast() != Circuit.TRUE)) {
                        cases.add(circuit.and(guard, wire(body, isGoal)));
                    }
                    if (isGoal) {
                        taken.forEach((key, count) -> after.merge(key, count, Math::max));
                    }
                    taken = before;
                };
        if (term.is(Operator.OR)) {
            term.arguments().forEach(it -> addCase.accept(it, Circuit.TRUE));
        } else {
            forEachBinding(term, isGoal, guard -> addCase.accept(term.argument(2), guard));
        }
        taken = after;
        return circuit.or(cases);
    }

    private int takenCount(Object key) {
        return taken.getOrDefault(key, 0);
    }

    /// Returns false if a witness need not take this one of some interchangeable things.
    private boolean take(Object key, long index) {
        if (index == takenCount(key)) {
            taken = new HashMap<>(taken);
            taken.put(key, (int) index + 1);
        }
        return index < takenCount(key);
    }

    private boolean takeHost(Term roleSize, long index) {
        return !symmetricSizes.contains(roleSize) || take(roleSize, index);
    }

    private void bindToUnknown(Term variable, List<Long> range) {
        take(range, takenCount(range));
        variables.put(
                variable.value(),
                witnesses.computeIfAbsent(
                        List.of(range, takenCount(range)), _ -> numbers.unknown(range)));
    }

    /// Binds the variables of a quantifier in each possible way, and passes on its guard.
    private void forEachBinding(Term quantifier, boolean isGoal, IntConsumer visitor) {
        var bound = quantifier.argument(0).arguments();
        var guard = quantifier.argument(1);
        if (!guard.is(Operator.BELOW)) {
            forEachRow(bound, guard.is(Operator.LESS) ? guard.argument(1) : guard, isGoal, visitor);
            return;
        }
        var range = ScopeDomains.range(Math.min(MAX_RANGE, operand(guard, 1).max()));
        if (isGoal
                && range.size() > 1
                && roles.stream().noneMatch(it -> it.size().equals(guard.argument(1)))) {
            bindToUnknown(bound.getFirst(), range);
            visitor.accept(wire(guard));
            return;
        }
        for (long index : range) {
            if (!isGoal || takeHost(guard.argument(1), index)) {
                variables.put(bound.getFirst().value(), numbers.constant(index));
                visitor.accept(wire(guard));
            }
        }
    }

    private void forEachRow(
            List<Term> bound, Term application, boolean isGoal, IntConsumer visitor) {
        var relation =
                state.relationOf(application)
                        .orElseThrow(() ->
                                new SearchFailedException(
                                        "the search does not support collections from opaque"
                                                + " code"));
        var arguments = application.arguments();
        var senders =
                isGoal && ScopeState.isNetwork(relation.name()) && bound.contains(arguments.get(1))
                        ? sizeOfRole(arguments.getFirst())
                        : Terms.ZERO;
        if (relation.isEnumerated()) {
            var ranges =
                    new ArrayList<>(
                            Values.map(bound, it -> relation.domains().get(arguments.indexOf(it))));
            if (isGoal && symmetricSizes.contains(senders)) {
                take(senders, takenCount(senders));
                ranges.set(0, Values.filter(ranges.getFirst(), it -> it < takenCount(senders)));
            }
            for (var tuple : isGoal ? List.of(List.<Long>of()) : Lists.cartesianProduct(ranges)) {
                for (int i = 0; i < bound.size(); i++) {
                    if (isGoal) {
                        bindToUnknown(bound.get(i), ranges.get(i));
                    } else {
                        variables.put(bound.get(i).value(), numbers.constant(tuple.get(i)));
                    }
                }
                visitor.accept(number(application).reaches(1));
            }
            return;
        }
        var keys = new ArrayList<List<Unary>>();
        for (var argument : arguments.subList(0, relation.keyLength())) {
            var values =
                    argument.anySubterm(bound::contains)
                            ? relation.domains().get(keys.size())
                            : number(argument).values();
            keys.add(Values.map(values, numbers::constant));
        }
        for (var key : Lists.cartesianProduct(keys)) {
            var rows = state.rowsOf(relation, key);
            for (int i = 0; i < rows.size(); i++) {
                if (!isGoal
                        || i <= takenCount(rows)
                                && (key.isEmpty() || takeHost(senders, key.getLast().max()))
                                && take(rows, i)) {
                    var row = rows.get(i);
                    bound.forEach(it ->
                            variables.put(it.value(), row.columns().get(arguments.indexOf(it))));
                    visitor.accept(state.matches(row, operands(application)));
                }
            }
        }
    }

    private Term sizeOfRole(Term roleName) {
        return roles.stream()
                .filter(it -> it.host(Terms.ZERO).field(0).term().equals(roleName))
                .map(Role::size)
                .findFirst()
                .orElse(Terms.ZERO);
    }

    private Unary operand(Term term, int index) {
        return number(term.argument(index));
    }

    private List<Unary> operands(Term term) {
        var operands = new ArrayList<Unary>(term.arguments().size());
        for (var argument : term.arguments()) {
            operands.add(number(argument));
        }
        return operands;
    }

    private Unary number(Term term) {
        return switch (term.operator()) {
            case NUMBER -> numbers.constant(term.value());
            case VARIABLE -> Objects.requireNonNull(variables.get(term.value()));
            case FUNCTION -> state.apply(term, operands(term));
            case CONDITIONAL -> {
                int condition = wire(term.argument(0));
                yield condition <= Circuit.TRUE
                        ? operand(term, condition == Circuit.TRUE ? 1 : 2)
                        : numbers.choose(condition, operand(term, 1), operand(term, 2));
            }
            case PLUS -> numbers.plus(operand(term, 0), operand(term, 1));
            case MINUS -> numbers.apply(operand(term, 0), operand(term, 1), (a, b) -> a - b);
            case TIMES -> numbers.apply(operand(term, 0), operand(term, 1), (a, b) -> a * b);
            case FLOOR_DIV -> numbers.apply(operand(term, 0), operand(term, 1), Math::floorDiv);
            case FLOOR_MOD -> numbers.apply(operand(term, 0), operand(term, 1), Math::floorMod);
            case SIZE, LEAST, SUM, NTH -> expansionOf(term);
            default -> indicator(wire(term));
        };
    }

    private Unary indicator(int wire) {
        return numbers.choose(wire, numbers.constant(1), numbers.constant(0));
    }

    private Unary expansionOf(Term term) {
        var occurrence = new Occurrence(term, new ArrayList<>());
        term.freeVariableIds()
                .forEach(it -> occurrence.values.add(Objects.requireNonNull(variables.get(it))));
        var result = expansions.get(occurrence);
        if (result == null) {
            result = term.is(Operator.EXISTS) ? indicator(anyCase(term, false)) : aggregate(term);
            expansions.put(occurrence, result);
        }
        return result;
    }

    private Unary aggregate(Term term) {
        var elements = new LinkedHashMap<List<Unary>, List<Integer>>();
        collect(term.argument(0), Circuit.TRUE, elements);
        return term.is(Operator.NTH) ? nthOf(elements, operand(term, 1)) : fold(term, elements);
    }

    private Unary nthOf(Map<List<Unary>, List<Integer>> elements, Unary rank) {
        var members = new TreeMap<Long, List<Integer>>();
        elements.forEach((tuple, conditions) -> {
            for (long value : tuple.getLast().values()) {
                int hasValue = numbers.equal(tuple.getLast(), numbers.constant(value));
                members.computeIfAbsent(value, _ -> new ArrayList<>())
                        .add(circuit.and(circuit.or(conditions), hasValue));
            }
        });
        var result = numbers.constant(-1);
        var smallerCount = numbers.constant(0);
        for (var member : members.entrySet()) {
            int isPresent = circuit.or(member.getValue());
            int isNth = circuit.and(isPresent, numbers.equal(smallerCount, rank));
            result = numbers.choose(isNth, numbers.constant(member.getKey()), result);
            smallerCount = numbers.plus(smallerCount, indicator(isPresent));
        }
        return result;
    }

    private Unary fold(Term term, Map<List<Unary>, List<Integer>> elements) {
        var result = numbers.constant(term.is(Operator.LEAST) ? -1 : 0);
        var earlier = new LinkedHashMap<List<Unary>, Integer>();
        for (var element : elements.entrySet()) {
            var tuple = element.getKey();
            int isPresent = circuit.or(element.getValue());
            if (term.is(Operator.LEAST)) {
                int isLess =
                        circuit.or(
                                Circuit.not(circuit.or(earlier.values())),
                                numbers.less(tuple.getFirst(), result));
                result = numbers.choose(circuit.and(isPresent, isLess), tuple.getFirst(), result);
            } else {
                var repetitions = new ArrayList<Integer>();
                earlier.forEach((other, wire) ->
                        repetitions.add(circuit.and(wire, numbers.equal(other, tuple))));
                int isNew = circuit.and(isPresent, Circuit.not(circuit.or(repetitions)));
                result =
                        numbers.plus(
                                result,
                                term.is(Operator.SUM)
                                        ? numbers.choose(
                                                isNew, tuple.getLast(), numbers.constant(0))
                                        : indicator(isNew));
            }
            earlier.put(tuple, isPresent);
        }
        return result;
    }

    private void collect(Term body, int condition, Map<List<Unary>, List<Integer>> elements) {
        if (condition == Circuit.FALSE) {
            return;
        }
        if (body.is(Operator.YIELD)) {
            var tuple = operands(body);
            var choices =
                    Lists.cartesianProduct(
                            Values.map(tuple, it -> Values.map(it.values(), numbers::constant)));
            for (var choice : choices.size() <= MAX_ENUMERATED_TUPLES ? choices : List.of(tuple)) {
                elements.computeIfAbsent(choice, _ -> new ArrayList<>())
                        .add(circuit.and(condition, numbers.equal(choice, tuple)));
            }
        } else if (body.is(Operator.EXISTS)) {
            forEachBinding(
                    body,
                    false,
                    guard -> collect(body.argument(2), circuit.and(condition, guard), elements));
        } else {
            int inner = condition;
            for (var conjunct : Values.filter(body.conjuncts(), it -> !it.yields())) {
                inner = circuit.and(inner, wire(conjunct));
            }
            for (var part : Values.filter(body.arguments(), Term::yields)) {
                collect(part, inner, elements);
            }
        }
    }
}
