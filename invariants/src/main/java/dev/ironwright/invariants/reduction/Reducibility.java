package dev.ironwright.invariants.reduction;

import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.ActionType;

import java.util.Optional;

/// Classifies an action by how it communicates, which determines whether an implementation's
/// sends and receives can be treated as one atomic step.
public enum Reducibility {
    SENDS("sends", ""),
    RECEIVES_THEN_SENDS("receives, then sends", ""),
    READS_AN_INBOX(
            "reads its entire inbox",
            "reading an entire inbox cannot be expressed as individual receives"),
    ACTS_WITH_ANOTHER_HOST(
            "updates two hosts at once",
            "a joint step of two hosts cannot be expressed as sends and receives"),
    READS_SHARED_VARIABLES(
            "reads and writes shared variables",
            "access to shared variables cannot be expressed as sends and receives");

    private final String description;
    private final String irreducibleReason;

    Reducibility(String description, String irreducibleReason) {
        this.description = description;
        this.irreducibleReason = irreducibleReason;
    }

    /// Classifies the action with the given record class.
    public static Reducibility ofAction(Class<?> actionClass) {
        if (Receive.class.isAssignableFrom(actionClass)) {
            return RECEIVES_THEN_SENDS;
        }
        if (ReadInbox.class.isAssignableFrom(actionClass)) {
            return READS_AN_INBOX;
        }
        if (PairAction.class.isAssignableFrom(actionClass)) {
            return ACTS_WITH_ANOTHER_HOST;
        }
        boolean usesSharedVariables =
                HostSharedAction.class.isAssignableFrom(actionClass)
                        || SharedAction.class.isAssignableFrom(actionClass);
        return usesSharedVariables || !HostAction.class.isAssignableFrom(actionClass)
                ? READS_SHARED_VARIABLES
                : SENDS;
    }

    /// Classifies an action of a model, which may receive and also use the shared variables.
    public static Reducibility ofAction(ActionType actionType) {
        return actionType.shared().isPresent()
                ? READS_SHARED_VARIABLES
                : ofAction(actionType.record());
    }

    /// Describes the operations of such a step, in order.
    public String description() {
        return description;
    }

    /// Returns the reason why such a step cannot be split into sends and receives, if any.
    public Optional<String> irreducibleReason() {
        return Optional.of(irreducibleReason).filter(it -> !it.isEmpty());
    }
}
