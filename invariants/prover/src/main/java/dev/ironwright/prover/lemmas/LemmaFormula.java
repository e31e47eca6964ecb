package dev.ironwright.prover.lemmas;

import dev.ironwright.invariants.induction.learner.Condition;
import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Junction;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.invariants.induction.learner.Condition.Quorum;
import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.ExplicitGuards;
import dev.ironwright.invariants.induction.learner.Expression;
import dev.ironwright.invariants.induction.learner.HelperMethod;
import dev.ironwright.invariants.induction.learner.Lemma;
import dev.ironwright.invariants.induction.learner.Operation;
import dev.ironwright.invariants.induction.learner.Threshold;
import dev.ironwright.invariants.induction.learner.ValueDomain;
import dev.ironwright.invariants.induction.learner.Variable;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.library.ModellingMethods;
import dev.ironwright.prover.library.NumberMethods;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.Property;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.QueuedPacket;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.Value;

import java.util.Collections;
import java.util.List;

/// Translates a lemma to logic for the search. The prover translates its printed source instead.
record LemmaFormula(Lemma lemma, TransitionSystem system) implements Property {
    @Override
    public String name() {
        return lemma.toString();
    }

    @Override
    public boolean isStateInvariant() {
        return true;
    }

    @Override
    public Term holdsInitially(SymbolicState initialState) {
        return holdsIn(initialState);
    }

    @Override
    public Term holdsForStep(SymbolicState before, SymbolicState after) {
        var tuple = Collections.<Value>nCopies(Variable.SLOT_COUNT, Value.Marker.UNDEFINED);
        return Failures.ignored(
                () -> Terms.not(formulaOf(ExplicitGuards.of(lemma.violation()), tuple, after)));
    }

    private Term formulaOf(Condition condition, List<Value> tuple, SymbolicState state) {
        return switch (condition) {
            case Atom(var predicate, var truth) ->
                    Terms.equal(valueOf(predicate, tuple, state).condition(), Terms.truth(truth));
            case Not(var operand) -> Terms.not(formulaOf(operand, tuple, state));
            case Junction(var isConjunction, var operands) -> {
                var result = Terms.truth(isConjunction);
                for (int i = 0;
                        i < operands.size() && !result.equals(Terms.truth(!isConjunction));
                        i++) {
                    var next = formulaOf(operands.get(i), tuple, state);
                    result = isConjunction ? Terms.and(result, next) : Terms.or(result, next);
                }
                yield result;
            }
            case Exists(var variable, var body) ->
                    rangeOf(variable, tuple, state)
                            .anyMatch(it ->
                                    formulaOf(
                                            body,
                                            Values.replace(tuple, variable.slot(), it),
                                            state));
            case Quorum(var member, var threshold, var body) -> {
                SymbolicCollection.Condition test =
                        it -> formulaOf(body, Values.replace(tuple, member.slot(), it), state);
                var hosts = rangeOf(member, tuple, state);
                yield threshold.isEmpty()
                        ? hosts.allMatch(test)
                        : reaches(hosts.count(test), threshold.get(), tuple, state);
            }
        };
    }

    private Term reaches(Term count, Threshold threshold, List<Value> tuple, SymbolicState state) {
        var scaled =
                threshold.factor() == 1
                        ? count
                        : Terms.times(Term.number(threshold.factor()), count);
        var limit = valueOf(threshold.limit(), tuple, state).term();
        return threshold.isStrict() ? Terms.less(limit, scaled) : Terms.atMost(limit, scaled);
    }

    private SymbolicCollection rangeOf(Variable variable, List<Value> tuple, SymbolicState state) {
        if (variable.collection().isPresent()) {
            return keysOf(
                    variable.collection().get(),
                    valueOf(variable.collection().get(), tuple, state));
        }
        var type = variable.sort().type();
        return switch (variable.sort().kind()) {
            case HOST -> state.hostsOf(system.layout().role(type));
            case PACKET ->
                    lemma.readsPositionOf(variable)
                            ? system.queuedValues(state, type)
                            : state.packetsOf(type);
            case VARIABLES ->
                    SymbolicCollection.of(
                            Ghost.class.isAssignableFrom(type)
                                    ? state.ghost(type)
                                    : state.shared());
        };
    }

    private static SymbolicCollection keysOf(Expression collection, Value value) {
        if (collection.isMap()) {
            return SymbolicMap.of(value).keys();
        }
        return collection.isList()
                ? SymbolicCollection.indices(value.elements().size())
                : value.elements();
    }

    private Value valueOf(Expression term, List<Value> tuple, SymbolicState state) {
        var operands = Values.map(term.operands(), it -> valueOf(it, tuple, state));
        if (operands.contains(Value.Marker.UNDEFINED)) {
            return Value.Marker.UNDEFINED;
        }
        if (term.operation().readsOrder()) {
            return Value.of(orderOf(term, operands.getFirst(), operands.getLast()));
        }
        return switch (term.detail()) {
            case Variable variable -> tuple.get(variable.slot());
            case ValueDomain domain -> system.domains().of(domain.parameter());
            case Datum constant ->
                    Value.constant(
                            term.rawType() == int.class
                                    ? (Object) (int) constant.number()
                                    : constant.object());
            case Expression.Field _ when term.is(Operation.CLOCK) ->
                    Value.of(system.tickOf(state, operands.getFirst().field(0)));
            case Expression.Field field -> operands.getFirst().field(field.index());
            case HelperMethod helper ->
                    system.evaluator()
                            .call(
                                    operands.getFirst(),
                                    helper.method().getDeclaringClass(),
                                    helper.method().getName(),
                                    Values.tail(operands).toArray(Value[]::new));
            case Class<?> type ->
                    Choices.mapAlternatives(
                            operands.getFirst(),
                            it -> {
                                var isInstance = ModellingMethods.isInstance(it, type);
                                return term.is(Operation.IS_INSTANCE)
                                        ? Value.of(isInstance)
                                        : isInstance.isFalse() ? Value.Marker.UNDEFINED : it;
                            });
            default ->
                    term.is(Operation.BOUNDS) ? system.domains().bounds() : apply(term, operands);
        };
    }

    private static Term orderOf(Expression test, Value first, Value second) {
        if (!(test.detail() instanceof Class<?> type)) {
            return QueuedPacket.precedes(first, second);
        }
        var messages =
                switch (test.operation()) {
                    case NONE_AHEAD -> first.field(QueuedPacket.AHEAD_FIELD);
                    case NONE_BEHIND -> first.field(QueuedPacket.BEHIND_FIELD);
                    default -> QueuedPacket.between(first, second);
                };
        return Terms.not(messages.elements().anyMatch(it -> ModellingMethods.isInstance(it, type)));
    }

    private Value apply(Expression term, List<Value> operands) {
        var x = operands.getFirst();
        var y = operands.getLast();
        return switch (term.operation()) {
            case CONTENT -> Choices.mapAlternatives(x, it -> ((Value.OptionalValue) it).content());
            case IS_PRESENT ->
                    Choices.mapAlternatives(
                            x, it -> Value.of(((Value.OptionalValue) it).isPresent()));
            case LOOKUP ->
                    term.operand(0).isList()
                            ? x.elements().elementAt(y.term())
                            : SymbolicMap.of(x).valueAt(y);
            case LOOKUP_OR_DEFAULT -> SymbolicMap.of(x).getOrDefault(operands.get(1), y);
            case HOST_INDEX -> x.field(1);
            case PRECEDES_ON_RING ->
                    Value.of(
                            precedesOnRing(
                                    Role.indexOf(x),
                                    Role.indexOf(operands.get(1)),
                                    Role.indexOf(y)));
            default -> Value.of(scalarOf(term, x, y));
        };
    }

    private Term scalarOf(Expression term, Value x, Value y) {
        var left = term.operand(0);
        return switch (term.operation()) {
            case SIZE -> (left.isMap() ? keysOf(left, x) : x.elements()).size();
            case PLUS -> Terms.plus(x.term(), y.term());
            case MINUS -> Terms.minus(x.term(), y.term());
            case TIMES -> Terms.times(x.term(), y.term());
            case DIVIDE -> Terms.floorDiv(x.term(), y.term().value());
            case MODULO -> NumberMethods.floorMod(x.term(), y.term());
            case IS_TRUE -> x.condition();
            case IS_EMPTY -> keysOf(left, x).isEmpty();
            case EQUALS -> left.isNumber() ? Terms.equal(x.term(), y.term()) : Equality.of(x, y);
            case LESS ->
                    left.isNumber()
                            ? Terms.less(x.term(), y.term())
                            : Terms.less(
                                    system.evaluator()
                                            .call(x, left.rawType(), "compareTo", y)
                                            .term(),
                                    Terms.ZERO);
            case CONTAINS -> keysOf(left, x).contains(y);
            case IN_LIST -> x.elements().contains(y);
            case INCLUDES -> y.elements().allMatch(x.elements()::contains);
            case IS_PREFIX ->
                    Terms.and(
                            Terms.atMost(x.elements().size(), y.elements().size()),
                            keysOf(left, x)
                                    .allMatch(i ->
                                            Equality.of(
                                                    y.elements().elementAt(i.term()),
                                                    x.elements().elementAt(i.term()))));
            default -> throw new IllegalArgumentException("not a scalar: " + term.operation());
        };
    }

    private static Term precedesOnRing(Term start, Term a, Term b) {
        return Terms.conditional(
                Terms.equal(Terms.less(a, start), Terms.less(b, start)),
                Terms.less(a, b),
                Terms.less(b, start));
    }
}
