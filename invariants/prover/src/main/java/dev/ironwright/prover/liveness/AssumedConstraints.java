package dev.ironwright.prover.liveness;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.library.ModellingMethods;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Settings;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The constraints that a setup passes to `assume`. A step that one of them may exclude never counts
/// as enabled. It still counts as possible, so a constraint cannot serve as a rank.
///
/// @param limitsOnCopies the constraints that count copies, which the proof does not represent. They
///     only keep a check finite, so the proof ignores them, as it does plain constraints
record AssumedConstraints(
        TransitionSystem system, List<Class<?>> types, List<ClaimType> limitsOnCopies) {

    static AssumedConstraints of(TransitionSystem system, List<Settings.Call> calls) {
        var types =
                calls.stream()
                        .filter(it -> it.name().equals("assume"))
                        .flatMap(it -> Values.tail(it.arguments()).stream())
                        .<Class<?>>map(it -> it.payloadAs(Class.class))
                        .distinct()
                        .collect(Collectors.toCollection(ArrayList::new));
        var limitsOnCopies =
                Values.filter(
                        system.model().claims(),
                        it -> types.contains(it.record()) && it.readsCopies());
        limitsOnCopies.forEach(it -> types.remove(it.record()));
        return new AssumedConstraints(system, List.copyOf(types), limitsOnCopies);
    }

    /// Returns true if a constraint may exclude a tick. Step constraints apply only to actions.
    boolean mayStopClocks() {
        return types.stream().anyMatch(Constraint.class::isAssignableFrom);
    }

    /// Returns true only if no constraint excludes a step from this state.
    Term allow(SymbolicState state, SymbolicStep step) {
        var conditions = new ArrayList<Term>();
        for (var type : types) {
            var isEnabled = system.domains().enables(type);
            if (isEnabled.isFalse()) {
                continue;
            }
            Supplier<Term> holds =
                    () ->
                            StepConstraint.class.isAssignableFrom(type)
                                    ? holdsFor(type, state, step)
                                    : holdsIn(type, step.after());
            var isKept =
                    system.evaluator()
                            .sources()
                            .locatedAt(type, () -> Failures.holdsWithoutFailure(holds));
            conditions.add(Terms.implies(isEnabled, isKept));
        }
        return Terms.and(conditions);
    }

    private Term holdsIn(Class<?> type, SymbolicState state) {
        var constraints = Values.filter(system.model().claims(), it -> it.record() == type);
        return Terms.and(Values.map(constraints, it -> holdsIn(it, state)));
    }

    private Term holdsIn(ClaimType constraint, SymbolicState state) {
        var ranges =
                Values.map(
                        constraint.components(),
                        it -> SymbolicClaim.rangeOf(system, constraint, it, state));
        return system.domains()
                .instancesOf(constraint.record(), ranges)
                .allMatch(it -> system.evaluator().call(it, Constraint.class, "holds").condition());
    }

    private Term holdsFor(Class<?> type, SymbolicState state, SymbolicStep step) {
        var arguments = new ArrayList<Value>();
        for (var component : Records.components(type)) {
            var argument = bind(component, state, step);
            if (argument.isEmpty()) {
                return Terms.TRUE;
            }
            arguments.add(argument.get());
        }
        var constraint = system.evaluator().construct(type, arguments);
        return system.evaluator().call(constraint, StepConstraint.class, "holds").condition();
    }

    /// Returns the part of a step that a component selects, or empty if the step has none.
    private Optional<Value> bind(
            RecordComponent component, SymbolicState state, SymbolicStep step) {
        var type = component.getType();
        if (type == system.model().bounds().record()) {
            return Optional.of(system.domains().bounds());
        }
        if (type != Packet.class && type != Change.class) {
            return Optional.of(step.action()).filter(it -> mayBeInstance(it, type));
        }
        var argument =
                TypeToken.of(component.getGenericType())
                        .resolveType(type.getTypeParameters()[0])
                        .getRawType();
        if (type == Packet.class) {
            return Optional.of(step.received())
                    .filter(it -> it != Marker.UNDEFINED && mayBeInstance(it.field(2), argument));
        }
        if (step.host() != Marker.UNDEFINED && mayBeInstance(step.input(), argument)) {
            return Optional.of(
                    Value.composite(type, step.host(), step.input(), step.move().field(0)));
        }
        var id = Value.composite(HostId.class, Value.constant("shared"), Value.constant(0));
        return Optional.of(state.shared())
                .filter(it -> mayBeInstance(it, argument))
                .map(it -> Value.composite(type, id, it, step.after().shared()));
    }

    private static boolean mayBeInstance(Value value, Class<?> type) {
        return value != Marker.UNDEFINED && !ModellingMethods.isInstance(value, type).isFalse();
    }
}
