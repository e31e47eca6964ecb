package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.reports.flow.ValuePath;
import dev.ironwright.reports.intervention.HostStatus;
import dev.ironwright.reports.intervention.UserInterventions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One host, the shared or ghost variables, or the clocks, compared with the previous state.
///
/// @param roleIndex the index of the host's role, which selects its colour, or -1 for variables
/// @param status the model's faults that affect a host; the clocks have their own card
public record StateCard(String name, int roleIndex, List<FieldDiff> fieldDiffs, HostStatus status) {

    public StateCard(String name, int roleIndex, List<FieldDiff> fieldDiffs) {
        this(name, roleIndex, fieldDiffs, HostStatus.NONE);
    }

    static final String SHARED_CARD_NAME = "shared variables";
    static final String GHOST_CARD_NAME = "ghost variables";

    /// Returns false for the clocks, and for the cards of a specification.
    public boolean isWatchable() {
        return roleIndex >= 0 || name.equals(SHARED_CARD_NAME) || name.equals(GHOST_CARD_NAME);
    }

    /// Returns the card's name in watch expressions.
    public String watchVariableName() {
        return switch (name) {
            case SHARED_CARD_NAME -> WatchedExpression.SHARED_VARIABLE;
            case GHOST_CARD_NAME -> WatchedExpression.GHOST_VARIABLE;
            default -> name;
        };
    }

    /// Returns the path of the value in one of the lines of a watchable card.
    public ValuePath pathOf(FieldDiff field) {
        var owner =
                switch (name) {
                    case SHARED_CARD_NAME -> ValuePath.SHARED;
                    case GHOST_CARD_NAME -> ValuePath.GHOST;
                    default -> name;
                };
        return new ValuePath(owner, Optional.empty(), field.selectors());
    }

    public boolean hasChanges() {
        return FieldDiff.anyChanged(fieldDiffs);
    }

    /// The cards of a state; without a state before, nothing has changed.
    public static List<StateCard> cardsFor(
            Optional<GlobalState> stateBefore, GlobalState stateAfter) {
        var cards = new ArrayList<StateCard>();
        var roles = stateAfter.hosts().stream().map(host -> host.id().role()).distinct().toList();
        for (var host : stateAfter.hosts()) {
            var previousState = stateBefore.flatMap(state -> hostStateOf(host.id(), state));
            var faults = HostStatus.of(host.id(), stateAfter, UserInterventions.NONE).faults();
            cards.add(
                    new StateCard(
                            host.id().toString(),
                            roles.indexOf(host.id().role()),
                            FieldDiff.compareStates(previousState, host.state()),
                            new HostStatus(faults, Optional.empty())));
        }
        stateAfter
                .shared()
                .ifPresent(value ->
                        cards.add(
                                ofVariables(
                                        SHARED_CARD_NAME,
                                        stateBefore.flatMap(GlobalState::shared),
                                        value)));
        stateAfter
                .ghost()
                .ifPresent(value ->
                        cards.add(
                                ofVariables(
                                        GHOST_CARD_NAME,
                                        stateBefore.flatMap(GlobalState::ghost),
                                        value)));
        stateAfter
                .environment()
                .filter(it -> !it.clocks().isEmpty())
                .ifPresent(it ->
                        cards.add(
                                ofClocks(
                                        stateBefore.flatMap(GlobalState::environment).orElse(it),
                                        it)));
        return cards;
    }

    private static StateCard ofClocks(Environment before, Environment after) {
        var readings = new ArrayList<FieldDiff>();
        after.clocks()
                .forEach((host, clock) -> {
                    var oldText =
                            Optional.of(before.clock(host))
                                    .filter(it -> !it.equals(clock))
                                    .map(Clock::toString);
                    var kind =
                            oldText.isEmpty()
                                    ? FieldDiff.ChangeKind.SAME
                                    : FieldDiff.ChangeKind.CHANGED;
                    readings.add(
                            new FieldDiff(0, host.toString(), clock.toString(), oldText, kind));
                });
        return new StateCard("clocks", -1, readings);
    }

    static StateCard ofVariables(String name, Optional<Object> valueBefore, Object value) {
        return new StateCard(name, -1, FieldDiff.compareStates(valueBefore, value));
    }

    private static Optional<Object> hostStateOf(HostId hostId, GlobalState state) {
        return state.hosts().stream()
                .filter(host -> host.id().equals(hostId))
                .findFirst()
                .map(At::state);
    }
}
