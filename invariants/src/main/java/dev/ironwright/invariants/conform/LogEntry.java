package dev.ironwright.invariants.conform;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.model.ActionType;

import java.util.List;
import java.util.Optional;

/// A decoded log line. An empty component means that the line omits it.
///
/// @param actions the logged action, with every combination of its omitted parameters
/// @param deliveryProblem why the model's network cannot deliver this client request
record LogEntry(
        String location,
        long timestampMillis,
        Kind kind,
        Optional<ActionType> actionType,
        List<Action<?>> actions,
        boolean omitsParameters,
        Optional<LoggedPacket> received,
        Optional<List<LoggedPacket>> sent,
        LoggedFields fields,
        Optional<String> deliveryProblem) {

    enum Kind {
        START,
        STEP,
        KEPT
    }

    boolean hasAction(Class<?> actionInterface) {
        return actionType.isPresent()
                && actionInterface.isAssignableFrom(actionType.get().record());
    }
}
