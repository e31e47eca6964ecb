import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import java.util.*;

/// IronKV's reliable delivery without payloads: any two hosts, cumulative acknowledgements, and
/// unlimited loss and reordering. Sequence numbers are bounded only in a search.
public final class Retransmission implements Protocol<Retransmission.Bounds> {
    record Bounds(@Default("2") @Range(min = 2) int hosts, @Default("2") @Range(min = 1) int lastSeqno) {
        List<Integer> seqnos() { return range(1, lastSeqno); }
    }

    record Host(Map<HostId, Integer> sent, Map<HostId, Integer> acked, Map<HostId, Integer> taken) implements Copyable<Host> {}
    record Data(int seqno) implements Message {}
    record Ack(int seqno) implements Message {}

    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Host.class, bounds.hosts(), _ -> Outcome.to(new Host(Map.of(), Map.of(), Map.of())))
                .over(Network.UNORDERED_LOSSY).weaklyFair(Resend.class).fairDelivery();
    }

    record Submit(HostId peer) implements HostAction<Host> {
        public Outcome<Host> step(Host self, Local at) {
            if (peer.equals(at.self())) return skip("is this host");
            int seqno = self.sent.getOrDefault(peer, 0) + 1;
            return to(self.with(Host::sent, put(self.sent, peer, seqno))).send(peer, new Data(seqno));
        }
    }

    /// Sends each peer its oldest unacknowledged message.
    record Resend() implements HostAction<Host> {
        public Outcome<Host> step(Host self, Local at) {
            var waiting = filter(at.role(), peer -> self.acked.getOrDefault(peer, 0) < self.sent.getOrDefault(peer, 0));
            return to(self).sendAll(map(waiting, peer -> new Outcome.Send(peer, new Data(self.acked.getOrDefault(peer, 0) + 1))));
        }
    }

    record ReceiveData() implements Receive<Host, Data> {
        public Outcome<Host> step(Host self, Packet<Data> in, Local at) {
            int seqno = in.message().seqno;
            int taken = self.taken.getOrDefault(in.source(), 0);
            if (seqno > taken + 1) return stay();
            if (seqno <= taken) return to(self).send(in.source(), new Ack(seqno));
            return to(self.with(Host::taken, put(self.taken, in.source(), seqno))).send(in.source(), new Ack(seqno));
        }
    }

    record ReceiveAck() implements Receive<Host, Ack> {
        public Outcome<Host> step(Host self, Packet<Ack> in, Local at) {
            if (in.message().seqno <= self.acked.getOrDefault(in.source(), 0)) return stay();
            return to(self.with(Host::acked, put(self.acked, in.source(), in.message().seqno)));
        }
    }

    record FewPackets(Inbox<Message> inbox) implements Constraint {
        public boolean holds() { return inbox.size() <= 2; }
    }

    record FewMessages(At<Host> host, Bounds bounds) implements Constraint {
        public boolean holds() { return host.state().sent.values().stream().allMatch(seqno -> seqno <= bounds.lastSeqno); }
    }

    record EveryMessageIsAcknowledged(At<Host> sender, At<Host> receiver, @In("seqnos") int seqno) implements LeadsTo {
        public boolean from() { return sender.state().sent.getOrDefault(receiver.id(), 0) >= seqno; }
        public boolean to() { return sender.state().acked.getOrDefault(receiver.id(), 0) >= seqno; }
    }

    /// Only received messages are acknowledged, so the receiver accepts or acknowledges each retransmission.
    @ProofOnly
    record AckedWasTaken(At<Host> sender, At<Host> receiver, Packets<Ack> acks) implements Invariant {
        public boolean holds() {
            int taken = receiver.state().taken.getOrDefault(sender.id(), 0);
            return sender.state().acked.getOrDefault(receiver.id(), 0) <= taken && acks.stream().noneMatch(ack ->
                    ack.source().equals(receiver.id()) && ack.destination().equals(sender.id()) && ack.message().seqno > taken);
        }
    }
}
