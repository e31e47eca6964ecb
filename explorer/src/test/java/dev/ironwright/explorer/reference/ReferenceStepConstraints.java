package dev.ironwright.explorer.reference;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.protocols.model.StepLimit;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The reference implementation of step constraints, which filters out the steps that violate
/// one.
record ReferenceStepConstraints(Instance instance) {

    /// The parts of a step that a step constraint can read.
    ///
    /// @param changes the host that acts, the shared variables, or both
    record Taken(Action<?> action, List<Change<?>> changes, Optional<Packet<?>> received) {}

    static Change<?> ofShared(Object before, Object after) {
        return new Change<>(new HostId("shared", 0), before, after);
    }

    boolean allow(Taken step) {
        return instance.model().limits().stream().allMatch(limit -> allows(limit, step));
    }

    private boolean allows(StepLimit limit, Taken step) {
        var values = new ArrayList<Object>();
        for (var component : limit.record().getRecordComponents()) {
            value(component, step).ifPresent(values::add);
        }
        return values.size() < limit.record().getRecordComponents().length
                || Records.construct(limit.record(), values.toArray()).holds();
    }

    private Optional<?> value(RecordComponent component, Taken step) {
        var type = component.getType();
        if (type.isInstance(instance.bounds())) {
            return Optional.of(instance.bounds());
        }
        if (Action.class.isAssignableFrom(type)) {
            return Optional.of(step.action).filter(type::isInstance);
        }
        var typeArgument =
                (Class<?>)
                        ((ParameterizedType) component.getGenericType())
                                .getActualTypeArguments()[0];
        return type == Packet.class
                ? step.received.filter(packet -> typeArgument.isInstance(packet.message()))
                : step.changes.stream()
                        .filter(c -> typeArgument.isInstance(c.before()))
                        .findFirst();
    }
}
