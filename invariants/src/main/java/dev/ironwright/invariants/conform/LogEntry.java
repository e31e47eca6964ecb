package dev.ironwright.invariants.conform;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.model.ActionType;

import java.util.List;
import java.util.Optional;

/// A decoded log line. An empty component means that the line omits it.
///
/// @param hasOwnTimestamp false if the timestamp is that of an earlier line, or 0
/// @param actions the logged action, with every combination of its omitted parameters
/// @param deliveryProblem why the model's network cannot deliver this client request
record LogEntry(
        String location,
        long timestampMillis,
        boolean hasOwnTimestamp,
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

    /// Returns whether the line determines the packet that was received.
    boolean hasExactPacket() {
        return received.flatMap(LoggedPacket::exact).isPresent();
    }

    boolean hasAction(Class<?> actionInterface) {
        return actionType.isPresent()
                && actionInterface.isAssignableFrom(actionType.get().record());
    }
}
