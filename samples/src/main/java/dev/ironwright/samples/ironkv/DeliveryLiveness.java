package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Link;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.ironkv.KvMessage.Delegate;

import java.util.List;

/// IronFleet's liveness property for reliable delivery over a lossy network. It assumes fair
/// scheduling and fair delivery, but no timing.
interface DeliveryLiveness {

    /// Every message between hosts is eventually acknowledged.
    @When("lossy")
    record EveryMessageIsAcknowledged(At<Host> sender, At<Host> receiver, @In("seqnos") int seqno)
            implements LeadsTo {
        @Override
        public boolean from() {
            return sender.state().sd().ackState(receiver.id()).highestSeqno() >= seqno;
        }

        @Override
        public boolean to() {
            return sender.state().sd().ackState(receiver.id()).numPacketsAcked() >= seqno;
        }
    }

    /// A two-step liveness argument: retransmission eventually delivers the next expected
    /// message, and then its acknowledgement.
    @When("lossy")
    record NextMessageIsAcknowledged(
            At<Host> sender,
            At<Host> receiver,
            @In("delegates") Delegate delegate,
            @In("seqnos") int seqno)
            implements Chain {
        @Override
        public List<Link> links() {
            var message = new SingleMessage(seqno, receiver.id(), delegate);
            var isUnAcked = sender.state().sd().ackState(receiver.id()).unAcked().contains(message);
            int lastReceived = receiver.state().sd().tombstone(sender.id());
            return List.of(
                    link("it is to be taken next", isUnAcked && lastReceived == seqno - 1)
                            .byDelivery(new Packet<>(sender.id(), receiver.id(), message)),
                    link("it was taken", isUnAcked && lastReceived >= seqno)
                            .byDelivery(new Packet<>(receiver.id(), sender.id(), new Ack(seqno))));
        }

        @Override
        public boolean reached() {
            return sender.state().sd().ackState(receiver.id()).numPacketsAcked() >= seqno;
        }
    }

    /// Bounds the number of packets in flight to each host.
    @When("lossy")
    record FewAreUnderWay(Inbox<Frame> packets, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return packets.size() <= bounds.underWay();
        }
    }
}
