package dev.ironwright.samples.pbft;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.pbft.Pbft.Bounds;
import dev.ironwright.samples.pbft.Pbft.Commit;
import dev.ironwright.samples.pbft.Pbft.Endorsement;
import dev.ironwright.samples.pbft.Pbft.Prepare;
import dev.ironwright.samples.pbft.Pbft.Proposal;
import dev.ironwright.samples.pbft.Pbft.Replica;
import dev.ironwright.samples.pbft.Pbft.Value;
import dev.ironwright.samples.pbft.Pbft.ViewChange;

import java.util.Optional;

/// The actions of the faulty replicas, which have no state and act in any view at any time.
///
/// One step sends many packets. That loses no behaviour: the network may withhold any of them, and
/// a further packet never disables a step of a correct replica.
interface Byzantine {

    /// A faulty primary proposes GREEN to one replica, and RED to the others.
    @Fault(replayable = true)
    record Equivocate(int view, HostId replica, Bounds bounds) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (!bounds.isFaulty(at.self())) return skip("is not Byzantine");
            if (!bounds.isPrimary(at.self(), view)) return skip("is not the primary");
            if (bounds.isFaulty(replica)) return skip("the target replica is Byzantine");
            var others = at.peers().stream().filter(it -> !it.equals(replica)).toList();
            return to(self).broadcast(others, new Proposal(view, Value.RED).toPrimaryMessage())
                    .send(replica, new Proposal(view, Value.GREEN).toPrimaryMessage());
        }
    }

    /// A faulty replica sends Prepare and Commit for both values.
    @Fault(replayable = true)
    record VoteForBoth(int view, Bounds bounds) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (!bounds.isFaulty(at.self())) return skip("is not Byzantine");
            var red = new Proposal(view, Value.RED);
            var green = new Proposal(view, Value.GREEN);
            return to(self).broadcast(at.peers(), new Prepare(red))
                    .broadcast(at.peers(), new Prepare(green))
                    .broadcast(at.peers(), new Commit(red))
                    .broadcast(at.peers(), new Commit(green));
        }
    }

    /// A faulty replica reports that it has no prepared certificate.
    @Fault(replayable = true)
    record HideCertificate(int view, Bounds bounds) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (!bounds.isFaulty(at.self())) return skip("is not Byzantine");
            if (view == 0) return skip("view 0 has no view change");
            return to(self).broadcast(at.peers(), new ViewChange(view, Optional.empty()));
        }
    }

    /// A faulty replica reports any certificate that it can assemble. It can sign for all faulty
    /// replicas, but needs the messages of the correct ones.
    @Triggered(Trigger.MANUAL)
    @Fault(replayable = true)
    record ShowCertificate(int view, @In("views") int earlier, Value value, Bounds bounds)
            implements ReadInbox<Replica, Endorsement> {
        @Override
        public boolean reads(Endorsement message) {
            return earlier < view && message.proposal().equals(new Proposal(earlier, value));
        }

        @Override
        public Outcome<Replica> step(Replica self, Inbox<Endorsement> in, Local at) {
            if (!bounds.isFaulty(at.self())) return skip("is not Byzantine");
            if (earlier >= view) return skip("the certificate is not from an earlier view");
            var senders = in.sources(_ -> true);
            long signatures =
                    at.role().stream()
                            .filter(it -> bounds.isFaulty(it) || senders.contains(it))
                            .count();
            if (signatures < bounds.quorumSize()) {
                return skip("has too few signatures for a prepared certificate");
            }
            var certificate = Optional.of(new Proposal(earlier, value));
            return to(self).broadcast(at.peers(), new ViewChange(view, certificate));
        }
    }
}
