package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;

/// The reachability goals and search constraints of Viewstamped Replication.
interface Goals {

    /// An operation commits.
    record OperationCommits(Packet<Reply> reply) implements Reachable {
        @Override
        public boolean holds() {
            return true;
        }
    }

    /// A new view inherits an operation that is not yet known to be committed.
    @When("allowsViewChange")
    record PreparedIsCarriedOver(Packet<StartView> start) implements Reachable {
        @Override
        public boolean holds() {
            return start.message().commit() < start.message().log().size();
        }
    }

    /// A replica that had crashed is back, with a log that is not empty.
    @When("allowsCrashes")
    record RecoversToNormal(At<Replica> replica) implements Reachable {
        @Override
        public boolean holds() {
            return replica.state().nonce() > 0
                    && replica.state().isNormal()
                    && replica.state().opNumber() > 0;
        }
    }

    /// Two replicas are primaries, each of a view of its own.
    @When("allowsViewChange")
    record TwoViewsAtOnce(At<Replica> one, At<Replica> other, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return bounds.isPrimary(one.state(), one.id())
                    && bounds.isPrimary(other.state(), other.id())
                    && one.state().view() < other.state().view();
        }
    }

    /// A lagging replica is sent its missing operations.
    @When("stateTransfer")
    record StragglerIsSentState(Packet<NewState> sent) implements Reachable {
        @Override
        public boolean holds() {
            return true;
        }
    }

    /// Limits the total number of crashes.
    record CrashBudget(Hosts<Replica> replicas, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return replicas.states().mapToInt(Replica::nonce).sum() <= bounds.crashes();
        }
    }

    /// Disables deadlock detection, because the network may lose every packet.
    record Anywhere() implements Final {
        @Override
        public boolean holds() {
            return true;
        }
    }
}
