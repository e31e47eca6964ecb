package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.*;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.*;
import dev.ironwright.samples.ironrsl.SchedulerActions.*;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.ProposedSlotPrecedesNextSlot;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.*;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.*;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.*;

/// The liveness lemmas for phase 1 of a stable view, and for the state transfer that follows it.
@ProofOnly
interface Phase1Progress {

    // Phase 1.

    /// The leader starts its ballot.
    @Proof(uses = {StableView.class, ProposerFollowsView.class, TakePart.class})
    @Helpful(MaybeEnterNewViewAndSend1a.class)
    record LeaderStarts(At<Replica> leader) implements Settles {
        @Override
        public boolean from() {
            return leads(leader);
        }

        @Override
        public boolean to() {
            return hasStarted(leader);
        }
    }

    /// A live acceptor joins the view.
    @Proof(uses = TakePart.class)
    record AcceptorJoins(At<Replica> replica, Packets<Message1a> prepares) implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && prepares.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return view().isAtMost(replica.state().acceptor().maxBal());
        }

        @Helpful
        boolean helps(Packet<Message1a> it) {
            return isLive(it.source())
                    && it.destination().equals(replica.id())
                    && it.message().bal().equals(view());
        }
    }

    /// The leader records a promise.
    @Proof(uses = {StableView.class, ProposerFollowsView.class, TakePart.class})
    record PromiseArrives(At<Replica> leader, At<Replica> replica, Packets<Message1b> promises)
            implements Settles {
        @Override
        public boolean from() {
            return leads(leader)
                    && hasStarted(leader)
                    && isLive(replica)
                    && promises.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return leads(leader) && hasPromiseOf(leader, replica);
        }

        @Helpful
        boolean helps(Packet<Message1b> it) {
            return goes(it, replica, leader) && it.message().bal().equals(view());
        }
    }

    /// It does so for each live replica.
    @Proof(
            uses = {
                StableView.class,
                ProposerFollowsView.class,
                LeaderStarts.class,
                AcceptorJoins.class,
                PromiseArrives.class,
                PrepareWasSent.class,
                PromiseWasSent.class,
                BallotsAreWithinView.class,
                ProposedSlotPrecedesNextSlot.class
            })
    record LivePromisesArrive(At<Replica> leader, At<Replica> replica) implements Settles {
        @Override
        public boolean from() {
            return leads(leader) && isLive(replica);
        }

        @Override
        public boolean to() {
            return hasPromiseOf(leader, replica);
        }
    }

    /// The live replicas are a quorum.
    @Proof(
            uses = {
                StableView.class,
                ProposerFollowsView.class,
                TakePart.class,
                LiveQuorum.class,
                LivePromisesArrive.class,
                PromisesAreUsable.class
            })
    @Helpful(MaybeEnterPhase2.class)
    record LeaderStaysInPhase2(At<Replica> leader) implements Settles {
        @Override
        public boolean from() {
            return leads(leader) && hasStarted(leader);
        }

        @Override
        public boolean to() {
            return isInPhase2(leader);
        }
    }

    // State transfer up to the first slot of phase 2.

    /// A lagging replica asks all for a state.
    @Proof(uses = TakePart.class)
    record StateIsRequested(
            At<Replica> replica,
            At<Replica> other,
            @In("positions") long point,
            Packets<StartingPhase2> starts,
            Packets<AppStateRequest> stateRequests)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && starts.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return executed(replica) >= point
                    || stateRequests.stream()
                            .anyMatch(it ->
                                    goes(it, replica, other)
                                            && it.message()
                                                    .equals(new AppStateRequest(view(), point)));
        }

        @Helpful
        boolean helps(Packet<StartingPhase2> it) {
            return isLive(it.source())
                    && it.destination().equals(replica.id())
                    && it.message().equals(new StartingPhase2(view(), point));
        }
    }

    /// One that has it answers.
    @Proof(uses = {TakePart.class, StableView.class, BallotsAreWithinView.class})
    record StateIsSupplied(
            At<Replica> replica,
            At<Replica> other,
            @In("positions") long point,
            Packets<AppStateRequest> stateRequests,
            Packets<AppStateSupply> supplies)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica)
                    && isLive(other)
                    && executed(other) >= point
                    && stateRequests.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return supplies.stream()
                    .anyMatch(it -> goes(it, other, replica) && it.message().opn() >= point);
        }

        @Helpful
        boolean helps(Packet<AppStateRequest> it) {
            return goes(it, replica, other)
                    && it.message().equals(new AppStateRequest(view(), point));
        }
    }

    /// The state is installed.
    @Proof(uses = TakePart.class)
    record StateIsInstalled(
            At<Replica> replica,
            At<Replica> other,
            @In("positions") long point,
            Packets<AppStateSupply> supplies)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && isLive(other) && supplies.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return executed(replica) >= point;
        }

        @Helpful
        boolean helps(Packet<AppStateSupply> it) {
            return goes(it, other, replica) && it.message().opn() >= point;
        }
    }

    /// Some live replica has the state.
    @Proof(
            uses = {
                LiveQuorum.class,
                StateIsRequested.class,
                StateIsSupplied.class,
                StateIsInstalled.class,
                LiveReplicaCoversTruncation.class,
                ExecutionIsBounded.class
            })
    record ReplicaCatchesUp(
            At<Replica> replica, @In("positions") long point, Packets<StartingPhase2> starts)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica)
                    && starts.stream()
                            .anyMatch(it ->
                                    isLive(it.source())
                                            && it.destination().equals(replica.id())
                                            && it.message()
                                                    .equals(new StartingPhase2(view(), point)));
        }

        @Override
        public boolean to() {
            return executed(replica) >= point;
        }
    }
}
