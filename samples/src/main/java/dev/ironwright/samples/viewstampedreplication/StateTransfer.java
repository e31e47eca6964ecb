package dev.ironwright.samples.viewstampedreplication;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;

import java.util.List;

/// State transfer (section 5.2 of "Viewstamped Replication Revisited"): a lagging replica
/// fetches the operations that it missed.
public interface StateTransfer {

    /// A replica requests state when a message shows that its log or view is behind.
    @When("stateTransfer")
    record AskForState(Bounds bounds) implements Receive<Replica, FromPrimary> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<FromPrimary> in, Local at) {
            var message = in.message();
            if (!bounds.stateTransfer()) return skip("state transfer is disabled");
            if (!self.isNormal()) return skip("is not in normal status");
            if (message.view() < self.view()) return skip("is in a later view");
            if (message.view() > self.view()) {
                return to(self).send(in.source(), new GetState(message.view(), self.commit()));
            }
            if (message.requiredOpNumber() <= self.opNumber()) {
                return skip("is not missing any operation");
            }
            return to(self).send(in.source(), new GetState(self.view(), self.opNumber()));
        }
    }

    /// A replica sends the requested suffix of its log.
    @When("stateTransfer")
    record ReceiveGetState() implements Receive<Replica, GetState> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<GetState> in, Local at) {
            var request = in.message();
            if (!self.isNormal()) return skip("is not in normal status");
            if (request.view() != self.view()) return skip("is in another view");
            if (request.after() >= self.opNumber()) {
                return skip("has no operations after the requested op-number");
            }
            var logSuffix = List.copyOf(self.log().subList(request.after(), self.opNumber()));
            return to(self).send(
                            in.source(),
                            new NewState(self.view(), request.after(), logSuffix, self.commit()));
        }
    }

    /// A replica installs the transferred entries. If it was in an earlier view, it discards
    /// its uncommitted entries only now, because a view change might have needed them.
    @When("stateTransfer")
    record ReceiveNewState() implements Receive<Replica, NewState> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<NewState> in, Local at) {
            var state = in.message();
            if (!self.isNormal()) return skip("is not in normal status");
            if (state.view() < self.view()) return skip("is in a later view");
            int keptLogLength = state.view() == self.view() ? self.opNumber() : self.executed();
            if (state.after() != keptLogLength) {
                return skip("the received entries would leave a gap or an overlap in its log");
            }
            var log = concat(self.log().subList(0, keptLogLength), state.rest());
            return to(self.enterView(state.view(), log, state.commit()));
        }
    }
}
