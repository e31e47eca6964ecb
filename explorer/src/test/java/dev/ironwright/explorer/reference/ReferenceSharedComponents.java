package dev.ironwright.explorer.reference;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.Records;

import java.util.Optional;

/// The reference implementation of receiving actions that have the shared variables as a
/// component. It recognizes that component by its value, which is null in the instance.
final class ReferenceSharedComponents {

    private ReferenceSharedComponents() {}

    /// Returns the action with the shared variables of the state in its shared component.
    static BoundAction bind(BoundAction action, State state) {
        if (action.type().message().isEmpty() || state.shared().isEmpty()) {
            return action;
        }
        var componentValues =
                Records.components(action.type().record()).stream()
                        .map(component ->
                                Optional.ofNullable(Records.get(component, action.action())))
                        .map(value -> value.or(state::shared).orElseThrow())
                        .toArray();
        return new BoundAction(
                action.type(), Records.construct(action.type().record(), componentValues));
    }

    /// Returns the shared variables that a bound action holds, if any.
    static Optional<Object> sharedValueIn(Action<?> action, Instance instance) {
        return Records.components(action.getClass()).stream()
                .filter(component ->
                        instance.actions().stream()
                                .map(BoundAction::action)
                                .filter(action.getClass()::isInstance)
                                .anyMatch(listed -> Records.get(component, listed) == null))
                .findFirst()
                .map(component -> Records.get(component, action));
    }
}
