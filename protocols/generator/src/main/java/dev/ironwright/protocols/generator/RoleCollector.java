package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;

import java.util.List;

/// Collects a protocol's roles (host types) and their actions, in source order.
final class RoleCollector {

    private RoleCollector() {}

    /// Rejects shared variables and two-host actions, which have no distributed implementation.
    static void rejectSharedState(String modelName, Instance instance) {
        for (var action : instance.model().actions()) {
            if (PairAction.class.isAssignableFrom(action.record())) {
                throw new GenerationException(
                        ("cannot generate code for %s: action %s updates two hosts"
                                        + " atomically; make one host send a message to the other"
                                        + " instead")
                                .formatted(modelName, action.name()));
            }
            if (action.shared().isPresent()) {
                throw new GenerationException(
                        ("cannot generate code for %s: action %s uses shared"
                                        + " variables; make the hosts exchange messages instead")
                                .formatted(modelName, action.name()));
            }
        }
    }

    static List<Role> collectRoles(ModelSource modelSource, Instance instance) {
        return instance.setup().roles().stream()
                .map(role -> roleFor(modelSource, role.state()))
                .toList();
    }

    private static Role roleFor(ModelSource modelSource, Class<?> stateType) {
        var stateDeclaration =
                modelSource
                        .find(stateType)
                        .orElseThrow(() ->
                                new Ungeneratable(
                                        "a host's state type has no source code;"
                                                + " declare it in the model: "
                                                + stateType.getName()));
        var actions =
                modelSource.model().actions().stream()
                        .filter(action -> action.state().isAssignableFrom(stateType))
                        .filter(action -> !modelSource.model().isOfSearch(action))
                        .map(action -> declaredAction(modelSource, action, stateType))
                        .sorted(modelSource.order())
                        .toList();
        return Role.of(modelSource, stateDeclaration, actions);
    }

    private static Declared declaredAction(
            ModelSource modelSource, ActionType action, Class<?> stateType) {
        if (action.state() != stateType) {
            throw new Ungeneratable(
                    ("action %s is declared for %s, a supertype of the role %s; write"
                                            + " a separate action")
                                    .formatted(
                                            action.name(),
                                            action.state().getSimpleName(),
                                            stateType.getSimpleName())
                            + " for each role");
        }
        return modelSource.action(action);
    }
}
