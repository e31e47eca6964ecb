package dev.ironwright.samples.viewstampedreplication;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;

import java.util.List;

/// State transfer (section 5.2 of "Viewstamped Replication Revisited"): a lagging replica
/// fetches the operations that it missed.
interface StateTransfer {

    /// A replica requests state when a message shows that its log or view is behind.
    record AskForState(Bounds bounds) implements Receive<Replica, FromPrimary> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<FromPrimary> in, Local at) {
            var news = in.message();
            if (!bounds.stateTransfer()) return skip("there is no state transfer");
            if (!self.isNormal()) return skip("takes part in no view");
            if (news.view() < self.view()) return skip("is in a later view");
            if (news.view() > self.view()) {
                return to(self).send(in.source(), new GetState(news.view(), self.commit()));
            }
            if (news.needs() <= self.opNumber()) return skip("has what this needs");
            return to(self).send(in.source(), new GetState(self.view(), self.opNumber()));
        }
    }

    /// A replica sends the requested suffix of its log.
    record ReceiveGetState() implements Receive<Replica, GetState> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<GetState> in, Local at) {
            var ask = in.message();
            if (!self.isNormal()) return skip("takes part in no view");
            if (ask.view() != self.view()) return skip("is in another view");
            if (ask.after() >= self.opNumber()) return skip("has no more than that");
            var rest = List.copyOf(self.log().subList(ask.after(), self.opNumber()));
            return to(self).send(
                            in.source(),
                            new NewState(self.view(), ask.after(), rest, self.commit()));
        }
    }

    /// A replica installs the transferred entries. If it was in an earlier view, it discards
    /// its uncommitted entries only now, because a view change might have needed them.
    record ReceiveNewState() implements Receive<Replica, NewState> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<NewState> in, Local at) {
            var state = in.message();
            if (!self.isNormal()) return skip("takes part in no view");
            if (state.view() < self.view()) return skip("is in a later view");
            int kept = state.view() == self.view() ? self.opNumber() : self.commit();
            if (state.after() != kept) return skip("does not follow on what it has");
            var log = concat(self.log().subList(0, kept), state.rest());
            return to(self.entering(state.view(), log, state.commit()));
        }
    }
}
