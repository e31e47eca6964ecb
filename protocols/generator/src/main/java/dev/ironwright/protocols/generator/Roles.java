package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;

import java.util.List;

/// Collects a protocol's roles (host types) and their actions, in source order.
final class Roles {

    private Roles() {}

    /// Rejects shared variables and two-host actions, which have no distributed implementation.
    static void rejectSharedState(String name, Instance instance) {
        for (var action : instance.model().actions()) {
            if (PairAction.class.isAssignableFrom(action.record())) {
                throw new GenerationException(
                        ("cannot generate code for %s: action %s updates two hosts"
                                        + " atomically; make one host send a message to the other"
                                        + " instead")
                                .formatted(name, action.name()));
            }
            if (HostSharedAction.class.isAssignableFrom(action.record()) || action.isOfNoHost()) {
                throw new GenerationException(
                        ("cannot generate code for %s: action %s uses shared"
                                        + " variables; make the hosts exchange messages instead")
                                .formatted(name, action.name()));
            }
        }
    }

    static List<Role> of(ModelSource source, Instance instance) {
        return instance.setup().roles().stream().map(role -> of(source, role.state())).toList();
    }

    private static Role of(ModelSource source, Class<?> state) {
        var declaration =
                source.find(state)
                        .orElseThrow(() ->
                                new Ungeneratable(
                                        "a host's state type has no source code;"
                                                + " declare it in the model: "
                                                + state.getName()));
        var actions =
                source.model().actions().stream()
                        .filter(action -> action.state().isAssignableFrom(state))
                        .filter(action -> !source.model().isOfSearch(action))
                        .map(action -> action(source, action, state))
                        .sorted(source.order())
                        .toList();
        return Role.of(source, declaration, actions);
    }

    private static Declared action(ModelSource source, ActionType action, Class<?> state) {
        if (action.state() != state) {
            throw new Ungeneratable(
                    ("action %s is declared for %s, a supertype of the role %s; write"
                                            + " a separate action")
                                    .formatted(
                                            action.name(),
                                            action.state().getSimpleName(),
                                            state.getSimpleName())
                            + " for each role");
        }
        return source.action(action);
    }
}
