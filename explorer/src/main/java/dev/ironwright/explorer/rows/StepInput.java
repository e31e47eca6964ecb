package dev.ironwright.explorer.rows;

import dev.ironwright.protocols.Message;

/// Describes what the actions of a [RowSource] read besides the acting host's state, so that
/// they can be looked up packet by packet or evaluated without the tables.
@SuppressWarnings("ArrayRecordComponent")
public sealed interface StepInput {

    /// Returns the indexes of the actions in the instance, in transition order.
    int[] actions();

    /// Actions that read only the state that they change: a host's, or the shared variables.
    record OwnStateOnly(int[] actions) implements StepInput {}

    /// Actions that also read one other slot: another host, or the shared variables.
    record ReadsOtherSlot(int[] actions, int otherSlot) implements StepInput {}

    /// An action on the shared variables that reads the states of these hosts.
    record ReadsAllHosts(int[] actions, int[] hostIndexes) implements StepInput {}

    /// Actions that receive one packet from a channel.
    record PacketDelivery(int[] actions, Channel channel, DeliveryRowFinder deliveryRowFinder)
            implements StepInput {}

    /// An action that reads the host's inbox.
    record ReadsInbox(int[] actions, InboxInterner inboxInterner) implements StepInput {}

    /// Finds the row for the delivery of a single packet.
    @FunctionalInterface
    interface DeliveryRowFinder {
        /// Returns the row for a receiver and a message.
        ///
        /// @param receiverKey the id of the host's state, or of that state together with the
        ///     shared variables if a receiving step of the host reads them
        Row transitionRowFor(int receiverKey, int messageId);
    }

    /// Numbers the inboxes of one action.
    interface InboxInterner {

        /// Returns the id of the inbox in a state.
        int inboxIdIn(int[] state);

        /// Returns the inbox with this id.
        Object inboxWithId(int inboxId);

        /// Returns false if the action is known to ignore this message.
        boolean mayRead(Message message);
    }
}
