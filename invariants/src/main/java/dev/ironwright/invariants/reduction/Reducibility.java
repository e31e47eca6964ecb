package dev.ironwright.invariants.reduction;

import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;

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
    private final String refusal;

    Reducibility(String description, String refusal) {
        this.description = description;
        this.refusal = refusal;
    }

    /// Classifies the action with the given record class.
    public static Reducibility of(Class<?> action) {
        if (Receive.class.isAssignableFrom(action)) {
            return RECEIVES_THEN_SENDS;
        }
        if (ReadInbox.class.isAssignableFrom(action)) {
            return READS_AN_INBOX;
        }
        if (PairAction.class.isAssignableFrom(action)) {
            return ACTS_WITH_ANOTHER_HOST;
        }
        boolean usesSharedVariables =
                HostSharedAction.class.isAssignableFrom(action)
                        || SharedAction.class.isAssignableFrom(action);
        return usesSharedVariables || !HostAction.class.isAssignableFrom(action)
                ? READS_SHARED_VARIABLES
                : SENDS;
    }

    /// Describes the operations of such a step, in order.
    public String words() {
        return description;
    }

    /// Returns the reason why such a step cannot be split into sends and receives, if any.
    public Optional<String> refusal() {
        return Optional.of(refusal).filter(it -> !it.isEmpty());
    }
}
