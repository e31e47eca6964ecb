package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.RslMessage.Heartbeat;

/// Step invariants on view changes and timeouts, which IronFleet's liveness proof relies on.
public interface ElectionInvariants {

    /// A replica enters a view only if a quorum suspects the previous one or a heartbeat
    /// announced it.
    record NextViewIsEnteredWhenAQuorumSuspects(
            Change<Replica> replica, Packets<Heartbeat> heartbeats, Bounds bounds)
            implements StepInvariant {
        @Override
        public boolean holds() {
            var before = replica.before().election();
            var view = replica.after().election().currentView();
            return view.equals(before.currentView())
                    || before.currentViewSuspectors().size() >= bounds.quorum()
                            && view.equals(before.currentView().successor(bounds.replicas()))
                    || heartbeats.messages().anyMatch(it -> it.bal().equals(view));
        }
    }

    /// The view timeout doubles on a view change, and never grows within a view.
    record EpochLengthDoublesWithTheView(Change<Replica> replica, Bounds bounds)
            implements StepInvariant {
        @Override
        public boolean holds() {
            var before = replica.before().election();
            var after = replica.after().election();
            long doubledEpochLength =
                    bounds.parameters().boundedSum(before.epochLength(), before.epochLength());
            return after.currentView().equals(before.currentView())
                    ? after.epochLength() <= before.epochLength()
                    : after.epochLength() == doubledEpochLength;
        }
    }

    /// The view timeout returns to its baseline after a period without overdue requests.
    record EpochLengthIsResetAfterACleanEpoch(Change<Replica> replica, Bounds bounds)
            implements StepInvariant {
        @Override
        public boolean holds() {
            var before = replica.before().election();
            var after = replica.after().election();
            boolean hasNoOverdueRequests = before.requestsReceivedPrevEpochs().isEmpty();
            if (hasNoOverdueRequests && hasEpochEnded(before, after)) {
                return after.epochLength() == bounds.parameters().baselineViewTimeoutPeriod();
            }
            return hasNoOverdueRequests || after.epochLength() >= before.epochLength();
        }

        /// Returns whether a timeout period (epoch) ended in this step without a view change.
        private static boolean hasEpochEnded(Election before, Election after) {
            return after.currentView().equals(before.currentView())
                    && (after.epochEndTime() != before.epochEndTime()
                            || after.requestsReceivedPrevEpochs().size()
                                    > before.requestsReceivedPrevEpochs().size());
        }
    }
}
