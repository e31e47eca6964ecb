package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.executed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.goes;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxDelay;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.phase1End;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.AppStateRequest;
import dev.ironwright.samples.ironrsl.RslMessage.AppStateSupply;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.StartingPhase2;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.TimersAreNear;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.LiveQuorum;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.BallotsAreWithinView;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.ProposerFollowsView;
import dev.ironwright.samples.ironrsl.lemmas.Phase1Deadlines.Phase1EndsInTime;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.ExecutionIsBounded;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.LiveReplicaCoversTruncation;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.CloseClocks;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SlotStep;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;

/// The time bound within which a live replica catches up with the first slot of a view.
@ProofOnly
interface TransferDeadlines {

    static boolean asksAll(
            At<Replica> replica,
            Hosts<Replica> replicas,
            long first,
            Packets<AppStateRequest> sent) {
        var request = new AppStateRequest(view(), first);
        return replicas.stream()
                .allMatch(other ->
                        sent.stream()
                                .anyMatch(it ->
                                        goes(it, replica, other) && it.message().equals(request)));
    }

    static boolean suffices(
            Packet<AppStateSupply> it, At<Replica> replica, long first, Environment time) {
        return isLive(it.source())
                && it.destination().equals(replica.id())
                && it.message().opn() >= first
                && time.isTimely(it);
    }

    /// A leader announces the same first slot to all.
    @Proof
    record StartIsBroadcast(
            Packet<StartingPhase2> start, At<Replica> replica, Packets<StartingPhase2> starts)
            implements Invariant {
        @Override
        public boolean holds() {
            return starts.stream()
                    .anyMatch(it ->
                            it.source().equals(start.source())
                                    && it.destination().equals(replica.id())
                                    && it.message().equals(start.message()));
        }
    }

    /// A lagging replica requests a state from all.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                StartIsBroadcast.class
            })
    record AsksInTime(
            At<Replica> leader,
            At<Replica> replica,
            @In("positions") long first,
            Packets<AppStateRequest> stateRequests,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotStep {
        @Override
        public boolean pending() {
            return hasBegun()
                    && isLive(replica)
                    && executed(replica) < first
                    && !asksAll(replica, replicas, first, stateRequests);
        }

        @Override
        public long due() {
            return phase1End(leader) + maxDelay();
        }

        @Helpful
        boolean helps(Packet<StartingPhase2> it) {
            return goes(it, leader, replica)
                    && it.message().equals(new StartingPhase2(view(), first));
        }
    }

    /// Some live replica has that state, and sends it.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                LiveQuorum.class,
                AsksInTime.class,
                BallotsAreWithinView.class,
                LiveReplicaCoversTruncation.class,
                ExecutionIsBounded.class,
                TimersAreNear.class
            })
    record SuppliesInTime(
            At<Replica> leader,
            At<Replica> replica,
            @In("positions") long first,
            Packets<AppStateRequest> stateRequests,
            Packets<AppStateSupply> supplies,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotStep {
        @Override
        public boolean pending() {
            return hasBegun()
                    && isLive(replica)
                    && executed(replica) < first
                    && asksAll(replica, replicas, first, stateRequests)
                    && supplies.stream().noneMatch(it -> suffices(it, replica, first, time));
        }

        @Override
        public long due() {
            return phase1End(leader) + 2L * maxDelay();
        }

        @Helpful
        boolean helps(Packet<AppStateRequest> it) {
            return it.message().equals(new AppStateRequest(view(), first))
                    && replicas.stream()
                            .anyMatch(other ->
                                    goes(it, replica, other)
                                            && isLive(other)
                                            && executed(other) >= first);
        }
    }

    /// The replica installs it.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                AsksInTime.class,
                SuppliesInTime.class
            })
    record InstallsInTime(
            At<Replica> leader,
            At<Replica> replica,
            @In("positions") long first,
            Packets<AppStateSupply> supplies,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotStep {
        @Override
        public boolean pending() {
            return hasBegun()
                    && isLive(replica)
                    && executed(replica) < first
                    && supplies.stream().anyMatch(this::helps);
        }

        @Override
        public long due() {
            return transferEnd();
        }

        @Helpful
        boolean helps(Packet<AppStateSupply> it) {
            return suffices(it, replica, first, time);
        }
    }

    /// These three steps together.
    @Proof(uses = {CloseClocks.class, AsksInTime.class, SuppliesInTime.class, InstallsInTime.class})
    record CatchesUpInTime(
            At<Replica> leader,
            At<Replica> replica,
            @In("positions") long first,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotStep {
        @Override
        public boolean pending() {
            return hasBegun() && isLive(replica) && executed(replica) < first;
        }

        @Override
        public long due() {
            return transferEnd();
        }
    }
}
