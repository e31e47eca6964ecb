package dev.ironwright.samples.multipaxos;

import static dev.ironwright.samples.multipaxos.ProgressInvariants.ballot;
import static dev.ironwright.samples.multipaxos.ProgressInvariants.goes;
import static dev.ironwright.samples.multipaxos.ProgressInvariants.isLive;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.multipaxos.MultiPaxos.Bounds;
import dev.ironwright.samples.multipaxos.MultiPaxosLemmas.LeaderOwnsItsBallot;
import dev.ironwright.samples.multipaxos.MultiPaxosLemmas.ProposedSlotPrecedesNextSlot;
import dev.ironwright.samples.multipaxos.PaxosMessage.*;
import dev.ironwright.samples.multipaxos.PhaseOne.TakeOver;
import dev.ironwright.samples.multipaxos.PhaseTwo.Learn;
import dev.ironwright.samples.multipaxos.PhaseTwo.Propose;
import dev.ironwright.samples.multipaxos.ProgressInvariants.*;
import dev.ironwright.samples.multipaxos.Safety.OneValuePerBallot;
import dev.ironwright.samples.multipaxos.Safety.VotesAreProposed;

/// The proof that Multi-Paxos decides every slot under a stable leader.
///
/// The proof covers every ballot and every set of live hosts. `liveness` uses those in
/// [ProgressInvariants].
@ProofOnly
interface StableLeader {

    static boolean isStable(At<Leader> leader) {
        return isLive(leader.id()) && leader.state().ballot() == ballot();
    }

    static boolean hasVoted(
            At<Acceptor> acceptor, At<Learner> learner, int slot, Packets<Accepted> votes) {
        return votes.stream()
                .anyMatch(it ->
                        goes(it, acceptor, learner)
                                && it.message().ballot() == ballot()
                                && it.message().slot() == slot);
    }

    @Assumed(
            "A majority of the acceptors is live. The other hosts may stop, and delivery from them"
                    + " is not fair.")
    record LiveMajority(Bounds bounds) implements FairOnly {
        @Override
        public boolean holds() {
            var acceptors = HostId.all(Acceptor.class, bounds.acceptors());
            return acceptors.stream().filter(it -> isLive(it)).count() > bounds.acceptors() / 2;
        }

        @Override
        public boolean runs(HostId host) {
            return isLive(host);
        }

        @Override
        public boolean delivers(Packet<?> packet) {
            return isLive(packet.source());
        }
    }

    @Assumed("A live leader keeps its ballot, and no leader starts a higher one.")
    record LeaderIsStable(Hosts<Leader> leaders) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return ballot() > 0
                    && leaders.stream().anyMatch(it -> isStable(it))
                    && leaders.states().allMatch(it -> it.ballot() <= ballot());
        }
    }

    /// A live acceptor joins the ballot.
    @Proof
    record AcceptorJoins(At<Acceptor> acceptor, Packets<Prepare> prepares) implements Settles {
        @Override
        public boolean from() {
            return isLive(acceptor.id()) && prepares.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return acceptor.state().promised() >= ballot();
        }

        @Helpful
        boolean helps(Packet<Prepare> it) {
            return isLive(it.source())
                    && it.destination().equals(acceptor.id())
                    && it.message().ballot() == ballot();
        }
    }

    /// The leader records the promise of a live acceptor, unless it needs it no more.
    @Proof(uses = {LeaderIsStable.class, LeaderOwnsItsBallot.class})
    record PromiseArrives(At<Leader> leader, At<Acceptor> acceptor, Packets<Promise> promises)
            implements Settles {
        @Override
        public boolean from() {
            return isStable(leader)
                    && isLive(acceptor.id())
                    && promises.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return isStable(leader)
                    && (leader.state().leads()
                            || leader.state().promised().contains(acceptor.id()));
        }

        @Helpful
        boolean helps(Packet<Promise> it) {
            return goes(it, acceptor, leader) && it.message().ballot() == ballot();
        }
    }

    /// So it hears from every live acceptor.
    @Proof(
            uses = {
                LeaderIsStable.class, AcceptorJoins.class, PromiseArrives.class,
                        PrepareWasSent.class,
                PromiseWasSent.class, BallotsWereStarted.class, LeaderOwnsItsBallot.class,
                        ProposedSlotPrecedesNextSlot.class
            })
    record LivePromisesArrive(At<Leader> leader, At<Acceptor> acceptor) implements Settles {
        @Override
        public boolean from() {
            return isStable(leader) && isLive(acceptor.id());
        }

        @Override
        public boolean to() {
            return leader.state().leads() || leader.state().promised().contains(acceptor.id());
        }
    }

    /// Those promises are a majority, so the leader takes over.
    @Proof(
            uses = {
                LeaderIsStable.class,
                LiveMajority.class,
                LivePromisesArrive.class,
                LeaderOwnsItsBallot.class
            })
    @Helpful(TakeOver.class)
    record LeaderTakesOver(At<Leader> leader) implements Settles {
        @Override
        public boolean from() {
            return isStable(leader);
        }

        @Override
        public boolean to() {
            return isStable(leader) && leader.state().leads();
        }
    }

    /// The leader proposes for a slot once it has proposed for the earlier ones.
    @Proof(uses = {LeaderIsStable.class, LeaderOwnsItsBallot.class})
    @Helpful(Propose.class)
    record LeaderProposes(At<Leader> leader, int slot) implements Settles {
        @Override
        public boolean from() {
            return isStable(leader) && leader.state().next() == slot;
        }

        @Override
        public boolean to() {
            return isStable(leader) && leader.state().next() > slot;
        }
    }

    /// There are finitely many slots, so it proposes for all of them.
    @Proof(uses = {LeaderTakesOver.class, LeaderProposes.class})
    record LogFills(At<Leader> leader, Bounds bounds) implements Settles {
        @Override
        public boolean from() {
            return isStable(leader);
        }

        @Override
        public boolean to() {
            return leader.state().next() > bounds.lastSlot();
        }
    }

    /// A live acceptor votes for a proposal.
    @Proof(uses = {LeaderIsStable.class, BallotsWereStarted.class, StoredVoteWasSent.class})
    record AcceptorVotes(
            At<Acceptor> acceptor,
            At<Learner> learner,
            int slot,
            Packets<Accept> proposals,
            Packets<Accepted> votes)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(acceptor.id()) && proposals.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return hasVoted(acceptor, learner, slot, votes);
        }

        @Helpful
        boolean helps(Packet<Accept> it) {
            return isLive(it.source())
                    && it.destination().equals(acceptor.id())
                    && it.message().ballot() == ballot()
                    && it.message().slot() == slot;
        }
    }

    /// The votes of the live acceptors are a majority. The learner may first learn other slots.
    @Proof(uses = {LiveMajority.class, OneValuePerBallot.class, VotesAreProposed.class})
    @Helpful(Learn.class)
    record SlotIsLearned(
            At<Learner> learner,
            int slot,
            Hosts<Acceptor> acceptors,
            Packets<Accepted> votes,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(learner.id())
                    && acceptors.stream()
                            .allMatch(it -> !isLive(it.id()) || hasVoted(it, learner, slot, votes));
        }

        @Override
        public boolean to() {
            return learner.state().learned().containsKey(slot);
        }

        @Rank
        long slotsLeft() {
            return bounds.slots().stream()
                    .filter(it -> !learner.state().learned().containsKey(it))
                    .count();
        }
    }

    /// A live learner learns a command for every slot.
    @Proof(
            uses = {
                LeaderIsStable.class,
                LogFills.class,
                ProposalWasSent.class,
                AcceptorVotes.class,
                SlotIsLearned.class
            })
    record StableLeaderDecides(At<Learner> learner, int slot) implements Eventually {
        @Override
        public boolean holds() {
            return !isLive(learner.id()) || learner.state().learned().containsKey(slot);
        }
    }
}
