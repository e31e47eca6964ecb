package dev.ironwright.protocols.model;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.StepConstraint;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.List;

/// The declaration of a [StepConstraint]: its record class and the part of a step that each
/// component is bound to.
///
/// @param components in declaration order
public record StepLimit(Class<? extends StepConstraint> record, List<Seen> components) {

    /// Marks the reason of a step that a constraint has excluded.
    public static final String SKIP_PREFIX = "bounds: ";

    /// The part of a step that a component of a step constraint is bound to.
    sealed interface Seen {

        /// The action, when it is of this type.
        record ActionBinding(Class<?> actionClass) implements Seen {}

        /// The state of this type before and after the step.
        record ChangeBinding(Class<?> stateClass) implements Seen {}

        /// The packet that is received, when its message is of this type.
        record PacketBinding(Class<?> messageClass) implements Seen {}

        /// The bounds of the search.
        record BoundsBinding() implements Seen {}
    }

    /// The constraint's name: the record's simple name.
    public String name() {
        return record.getSimpleName();
    }

    @SuppressWarnings("unchecked")
    static StepLimit of(Class<?> recordClass, Class<?> boundsClass) {
        if (!recordClass.isRecord()) {
            throw Mistake.malformed(
                    recordClass,
                    "a claim must be a record: " + recordClass.getSimpleName(),
                    ("Write `record %s(…) implements StepConstraint`; its components"
                                    + " select the parts of the step to test.")
                            .formatted(recordClass.getSimpleName()));
        }
        return new StepLimit(
                (Class<? extends StepConstraint>) recordClass,
                Records.components(recordClass).stream()
                        .map(component -> bindingOf(component, boundsClass))
                        .toList());
    }

    private static Seen bindingOf(RecordComponent component, Class<?> boundsClass) {
        var rawType = component.getType();
        if (rawType == boundsClass) {
            return new Seen.BoundsBinding();
        }
        if (Action.class.isAssignableFrom(rawType)) {
            return new Seen.ActionBinding(rawType);
        }
        if (component.getGenericType() instanceof ParameterizedType parameterizedType) {
            var typeArgument =
                    TypeToken.of(parameterizedType.getActualTypeArguments()[0]).getRawType();
            if (rawType == Change.class) {
                return new Seen.ChangeBinding(typeArgument);
            }
            if (rawType == Packet.class) {
                return new Seen.PacketBinding(typeArgument);
            }
        }
        throw Mistake.malformed(
                component.getDeclaringRecord(),
                "the step constraint %s has an unsupported component: %s"
                        .formatted(
                                component.getDeclaringRecord().getSimpleName(),
                                component.getName()),
                "Use an action, a Change<…>, a Packet<…> or the bounds. To constrain"
                        + " whole states, implement Constraint instead.");
    }
}
