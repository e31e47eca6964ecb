package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLiveIndex;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.leads;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.max;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.quorumIsLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.seqno;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.someHasLeft;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.theClient;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.viewOf;

import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.FairOnly;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Ballot;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.AppStateRequest;
import dev.ironwright.samples.ironrsl.RslMessage.Message1a;
import dev.ironwright.samples.ironrsl.RslMessage.Message1b;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.RslMessage.MessageReply;
import dev.ironwright.samples.ironrsl.RslMessage.MessageRequest;
import dev.ironwright.samples.ironrsl.RslMessage.StartingPhase2;
import dev.ironwright.samples.ironrsl.Scheduling;

import java.util.stream.IntStream;

/// The assumptions of the liveness theorems. Each holds from some point on.
@ProofOnly
interface LivenessAssumptions {

    @Assumed(
            "A majority is live, and the client repeats its request. Only their steps are fair, and"
                    + " of the packets between replicas only the majority's heartbeats, its state"
                    + " transfers and those of the view.")
    record LiveQuorum(Bounds bounds) implements FairOnly {
        @Override
        public boolean holds() {
            // The solver does not relate a set of hosts to the set of their indices.
            return quorumIsLive(bounds)
                    && IntStream.range(0, bounds.replicas()).filter(it -> isLiveIndex(it)).count()
                            >= bounds.quorum();
        }

        @Override
        public boolean runs(HostId host) {
            return host.equals(theClient())
                    || host.equals(HostId.of(Replica.class, host.index())) && isLive(host);
        }

        @Override
        public boolean delivers(Packet<?> packet) {
            boolean isFromLive = isLive(packet.source());
            return switch (packet.message()) {
                case MessageRequest it ->
                        packet.source().equals(theClient()) && it.seqno() == seqno();
                case MessageReply _ -> true;
                case Message1a it -> isFromLive && isDelivered(it.bal());
                case Message1b it -> isFromLive && isDelivered(it.bal());
                case Message2a it -> isFromLive && isDelivered(it.bal());
                case Message2b it -> isFromLive && isDelivered(it.bal());
                case StartingPhase2 it -> isFromLive && isDelivered(it.bal());
                case AppStateRequest it -> isFromLive && isDelivered(it.bal());
                default -> isFromLive;
            };
        }

        private static boolean isDelivered(Ballot bal) {
            return bal.equals(view());
        }
    }

    @Assumed(
            "The scheduler is free and fair. The search limits let live replicas vote, learn and"
                    + " send heartbeats, and let clients listen.")
    record TakePart(Bounds bounds) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return bounds.fair()
                    && bounds.parameters().scheduler() == Scheduling.FREE
                    && bounds.clientsListen()
                    && IntStream.range(0, bounds.replicas())
                            .filter(it -> isLiveIndex(it))
                            .allMatch(it ->
                                    !bounds.stopped().contains(it)
                                            && bounds.acceptors().contains(it)
                                            && bounds.learners().contains(it)
                                            && bounds.heartbeats().contains(it));
        }
    }

    @Assumed("A clock can read a time after every deadline.")
    record TimersExpire(Bounds bounds) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return bounds.clocks().stream().anyMatch(it -> it >= max(bounds))
                    && bounds.heartbeatTimes().stream().anyMatch(it -> it >= max(bounds));
        }
    }

    @Assumed(
            "Eventually the leader of the view is live and in it, and no replica ever goes beyond"
                    + " it.")
    record StableView(Hosts<Replica> replicas) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return !someHasLeft(replicas)
                    && replicas.stream()
                            .anyMatch(it -> leads(it) && isLive(it) && viewOf(it).equals(view()));
        }
    }

    @Assumed("maxQueueBytes is 0.")
    record NoQueueLimit(Bounds bounds) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return bounds.parameters().maxQueueBytes() == 0;
        }
    }
}
