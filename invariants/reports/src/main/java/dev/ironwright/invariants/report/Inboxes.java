package dev.ironwright.invariants.report;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;

/// Determines the messages that a step has read, which a trace does not record for inboxes.
public final class Inboxes {
    private Inboxes() {}

    /// Returns true if the action reads an inbox that includes this message.
    @SuppressWarnings({"unchecked", "rawtypes"})
    public static boolean actionReadsMessage(Instance instance, Action<?> action, Message message) {
        return action instanceof ReadInbox inboxReader
                && instance.model()
                        .action(action.getClass().getSimpleName())
                        .flatMap(ActionType::message)
                        .filter(messageType -> messageType.isInstance(message))
                        .isPresent()
                && inboxReader.reads(message);
    }
}
