package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The fields of one host, or the shared or ghost variables, compared with the previous state.
///
/// @param role the index of the host's role, which selects its colour, or -1 for variables
public record StateCard(String name, int role, List<Field> fields) {

    static final String SHARED = "shared variables";
    static final String GHOST = "ghost variables";

    /// Returns false for the cards of a specification.
    public boolean belongsToModel() {
        return role >= 0 || name.equals(SHARED) || name.equals(GHOST);
    }

    /// Returns the card's name in watch expressions.
    public String variableName() {
        return switch (name) {
            case SHARED -> WatchedExpression.SHARED;
            case GHOST -> WatchedExpression.GHOST;
            default -> name;
        };
    }

    public boolean changed() {
        return Field.changed(fields);
    }

    /// The cards of a state; without a state before, nothing has changed.
    public static List<StateCard> of(Optional<GlobalState> before, GlobalState after) {
        var cards = new ArrayList<StateCard>();
        var roles = after.hosts().stream().map(host -> host.id().role()).distinct().toList();
        for (var host : after.hosts()) {
            var previousState = before.flatMap(state -> stateOf(host.id(), state));
            cards.add(
                    new StateCard(
                            host.id().toString(),
                            roles.indexOf(host.id().role()),
                            Field.compare(previousState, host.state())));
        }
        after.shared()
                .ifPresent(value ->
                        cards.add(ofVariables(SHARED, before.flatMap(GlobalState::shared), value)));
        after.ghost()
                .ifPresent(value ->
                        cards.add(ofVariables(GHOST, before.flatMap(GlobalState::ghost), value)));
        return cards;
    }

    static StateCard ofVariables(String name, Optional<Object> before, Object value) {
        return new StateCard(name, -1, Field.compare(before, value));
    }

    private static Optional<Object> stateOf(HostId id, GlobalState state) {
        return state.hosts().stream()
                .filter(host -> host.id().equals(id))
                .findFirst()
                .map(At::state);
    }
}
