package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.kind.NumberKind;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A condition on the variables of a lemma, and on the state.
public sealed interface Condition {
    /// Evaluates the condition. This overwrites the slots of the variables that it binds.
    boolean holds(Datum[] tuple, State state);

    /// A predicate is defined, and has this truth value.
    record Atom(Expression predicate, boolean truth) implements Condition {
        private static final Expression.Meaning BOOLEAN =
                new Expression.Meaning(boolean.class, new NumberKind());

        static Atom of(Operation operation, Expression... operands) {
            return new Atom(new Expression(operation, "", BOOLEAN, List.of(), operands), true);
        }

        static Atom isInstance(Expression term, Class<?> type) {
            return new Atom(
                    new Expression(Operation.IS_INSTANCE, type, BOOLEAN, List.of(), term), true);
        }

        static Atom onMessages(Operation operation, Class<?> type, Expression... packets) {
            return new Atom(new Expression(operation, type, BOOLEAN, List.of(), packets), true);
        }

        static Atom equal(Expression a, Expression b) {
            return of(Operation.EQUALS, a, b);
        }

        static Atom less(Expression a, Expression b) {
            return of(Operation.LESS, a, b);
        }

        static Atom atLeast(Expression a, Expression b) {
            return less(a, b).opposite();
        }

        /// Returns the atom that holds where this one is defined and false.
        Atom opposite() {
            return new Atom(predicate, !truth);
        }

        boolean isEquation() {
            return truth && predicate.is(Operation.EQUALS);
        }

        Expression left() {
            return predicate.operand(0);
        }

        Expression right() {
            return predicate.operands().getLast();
        }

        @Override
        public boolean holds(Datum[] tuple, State state) {
            return predicate.hasTruth(truth, tuple, state);
        }
    }

    /// A condition does not hold.
    record Not(Condition operand) implements Condition {
        @Override
        public boolean holds(Datum[] tuple, State state) {
            return !operand.holds(tuple, state);
        }
    }

    /// All of the operands hold, or one of them does.
    record Junction(boolean isConjunction, List<Condition> operands) implements Condition {
        @Override
        public boolean holds(Datum[] tuple, State state) {
            for (int i = 0; i < operands.size(); i++) {
                if (operands.get(i).holds(tuple, state) != isConjunction) {
                    return !isConjunction;
                }
            }
            return isConjunction;
        }
    }

    /// Some value of a variable satisfies the body.
    record Exists(Variable variable, Condition body) implements Condition {
        @Override
        public boolean holds(Datum[] tuple, State state) {
            var range = variable.rangeIn(tuple, state);
            for (int i = range.length - 1; i >= 0; i--) {
                tuple[variable.slot()] = range[i];
                if (body.holds(tuple, state)) {
                    return true;
                }
            }
            return false;
        }
    }

    /// Enough hosts of a role satisfy the body.
    ///
    /// @param threshold is empty if all hosts must
    record Quorum(Variable member, Optional<Threshold> threshold, Condition body)
            implements Condition {
        @Override
        public boolean holds(Datum[] tuple, State state) {
            var hosts = member.rangeIn(tuple, state);
            long missing =
                    threshold.isPresent() ? threshold.get().sizeIn(tuple, state) : hosts.length;
            for (int i = hosts.length; missing > 0 && missing <= i; i--) {
                tuple[member.slot()] = hosts[i - 1];
                missing -= body.holds(tuple, state) ? 1 : 0;
            }
            return missing <= 0;
        }
    }

    static Condition all(List<? extends Condition> operands) {
        return junction(true, operands);
    }

    static Condition any(List<? extends Condition> operands) {
        return junction(false, operands);
    }

    /// Returns a junction, none of whose operands is a junction of the same kind.
    static Condition junction(boolean isConjunction, List<? extends Condition> operands) {
        var flat = new ArrayList<Condition>();
        operands.forEach(it -> flat.addAll(it.split(isConjunction)));
        return flat.size() == 1 ? flat.getFirst() : new Junction(isConjunction, List.copyOf(flat));
    }

    static Condition exists(List<Variable> variables, Condition body) {
        return variables.isEmpty()
                ? body
                : new Exists(variables.getFirst(), exists(Values.tail(variables), body));
    }

    /// Returns the conjuncts or the disjuncts.
    default List<Condition> split(boolean isConjunction) {
        return this instanceof Junction it && it.isConjunction == isConjunction
                ? it.operands
                : List.of(this);
    }

    default Condition negated() {
        return switch (this) {
            case Not(var operand) -> operand;
            case Atom atom when atom.predicate.guards().isEmpty() -> atom.opposite();
            case Junction it ->
                    junction(!it.isConjunction, Values.map(it.operands, Condition::negated));
            default -> new Not(this);
        };
    }

    /// Returns the parts of one kind, outermost first, starting with this condition itself.
    default <T extends Condition> List<T> find(Class<T> kind) {
        List<Condition> children =
                switch (this) {
                    case Atom _ -> List.of();
                    case Not it -> List.of(it.operand);
                    case Junction it -> it.operands;
                    case Exists it -> List.of(it.body);
                    case Quorum it -> List.of(it.body);
                };
        var found = new ArrayList<T>();
        if (kind.isInstance(this)) {
            found.add(kind.cast(this));
        }
        children.forEach(it -> found.addAll(it.find(kind)));
        return found;
    }

    /// Returns true if the condition has no quantifier, and thus depends only on the tuple.
    default boolean isLocal() {
        return find(Exists.class).isEmpty() && find(Quorum.class).isEmpty();
    }

    /// Returns one bit for each variable that occurs.
    default int slots() {
        int slots = 0;
        for (var atom : find(Atom.class)) {
            slots |= atom.predicate.slots();
        }
        return slots;
    }

    default List<HelperMethod> helperMethods() {
        return find(Atom.class).stream()
                .flatMap(it -> it.predicate.subterms())
                .filter(it -> it.is(Operation.CALL))
                .map(it -> (HelperMethod) it.detail())
                .toList();
    }
}
