package dev.ironwright.protocols.model;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;

/// Formats actions and claims for reports, as in `Propose(value=red)`.
///
/// @param bounds the bounds type; components of this type are omitted
public record Labels(Class<? extends Record> bounds) {

    /// A parameter and its value.
    public record Argument(String name, Object value) {

        @Override
        public String toString() {
            return name + "=" + value;
        }
    }

    /// The name of an action or claim and its components in parentheses, when it has any.
    public String of(Object actionOrClaim) {
        var arguments = arguments(actionOrClaim);
        var name = actionOrClaim.getClass().getSimpleName();
        return arguments.isEmpty()
                ? name
                : name
                        + "("
                        + String.join(", ", arguments.stream().map(Argument::toString).toList())
                        + ")";
    }

    /// The components of an action or claim, without the bounds and shared variables.
    public List<Argument> arguments(Object actionOrClaim) {
        var arguments = new ArrayList<Argument>();
        for (var component : Records.components(actionOrClaim.getClass())) {
            if (isArgument(component)) {
                arguments.add(
                        new Argument(component.getName(), Records.get(component, actionOrClaim)));
            }
        }
        return List.copyOf(arguments);
    }

    /// Returns false for a component that holds the bounds, or the shared variables that a
    /// receiving action reads.
    public boolean isArgument(RecordComponent component) {
        return !BoundsType.isPart(bounds, component.getType())
                && Binding.sharedComponentOf(component.getDeclaringRecord(), bounds).stream()
                        .noneMatch(sharedComponent ->
                                sharedComponent.getName().equals(component.getName()));
    }
}
