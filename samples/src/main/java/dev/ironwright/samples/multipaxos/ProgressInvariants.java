package dev.ironwright.samples.multipaxos;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.multipaxos.MultiPaxos.Bounds;
import dev.ironwright.samples.multipaxos.MultiPaxosLemmas.LeaderOwnsItsBallot;
import dev.ironwright.samples.multipaxos.PaxosMessage.*;

/// The invariants that [StableLeader] needs. Most state that a packet was sent.
@ProofOnly
interface ProgressInvariants {

    @Opaque(arbitrary = true)
    static int ballot() {
        return 1;
    }

    @Opaque(arbitrary = true)
    static boolean isLive(HostId host) {
        return host.index() != 2;
    }

    static boolean goes(Packet<?> packet, At<?> source, At<?> destination) {
        return packet.source().equals(source.id()) && packet.destination().equals(destination.id());
    }

    /// No ballot is higher than those of all leaders.
    @Proof(uses = LeaderOwnsItsBallot.class)
    record BallotsWereStarted(
            Hosts<Leader> leaders,
            Hosts<Acceptor> acceptors,
            Packets<Prepare> prepares,
            Packets<Accept> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            return leaders.states().anyMatch(it -> it.ballot() > ballot())
                    || acceptors.states().allMatch(it -> it.promised() <= ballot())
                            && prepares.messages().allMatch(it -> it.ballot() <= ballot())
                            && proposals.messages().allMatch(it -> it.ballot() <= ballot());
        }
    }

    /// A leader has asked every acceptor to join its ballot.
    @Proof
    record PrepareWasSent(At<Leader> leader, At<Acceptor> acceptor, Packets<Prepare> prepares)
            implements Invariant {
        @Override
        public boolean holds() {
            int ballot = leader.state().ballot();
            return ballot == 0
                    || prepares.stream()
                            .anyMatch(it ->
                                    goes(it, leader, acceptor) && it.message().ballot() == ballot);
        }
    }

    /// Only the owner of a ballot asks for promises.
    @Proof(uses = LeaderOwnsItsBallot.class)
    record PrepareIsFromOwner(Packet<Prepare> prepare, At<Leader> leader, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return !MultiPaxosLemmas.ownsBallot(leader.id(), prepare.message().ballot(), bounds)
                    || prepare.source().equals(leader.id());
        }
    }

    /// An acceptor joins a ballot by a promise to its owner, or by a vote.
    @Proof(uses = PrepareIsFromOwner.class)
    record PromiseWasSent(
            At<Leader> leader,
            At<Acceptor> acceptor,
            Packets<Promise> promises,
            Packets<Accept> proposals,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            int ballot = acceptor.state().promised();
            return ballot == 0
                    || !MultiPaxosLemmas.ownsBallot(leader.id(), ballot, bounds)
                    || promises.stream()
                            .anyMatch(it ->
                                    goes(it, acceptor, leader) && it.message().ballot() == ballot)
                    || proposals.messages().anyMatch(it -> it.ballot() == ballot);
        }
    }

    /// A leader has sent every acceptor a proposal for each slot before its next one.
    @Proof
    record ProposalWasSent(
            At<Leader> leader, At<Acceptor> acceptor, int slot, Packets<Accept> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            return slot >= leader.state().next()
                    || proposals.stream()
                            .anyMatch(it ->
                                    goes(it, leader, acceptor)
                                            && it.message().ballot() == leader.state().ballot()
                                            && it.message().slot() == slot);
        }
    }

    /// An acceptor has sent each vote that it stores to the learner.
    @Proof
    record StoredVoteWasSent(
            At<Acceptor> acceptor, At<Learner> learner, int slot, Packets<Accepted> votes)
            implements Invariant {
        @Override
        public boolean holds() {
            return acceptor.state().votes().voteAt(slot).stream()
                    .map(vote -> new Accepted(vote.ballot(), slot, vote.command()))
                    .allMatch(vote ->
                            votes.stream()
                                    .anyMatch(it ->
                                            goes(it, acceptor, learner)
                                                    && it.message().equals(vote)));
        }
    }
}
