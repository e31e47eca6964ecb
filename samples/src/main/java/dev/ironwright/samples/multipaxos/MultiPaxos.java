package dev.ironwright.samples.multipaxos;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;

/// Multi-Paxos: consensus on a log of commands, with one Paxos instance per slot.
///
/// Based on Lamport's "The Part-Time Parliament" and "Paxos Made Simple". A leader runs phase 1
/// once for all slots, and each promise reports the acceptor's last vote in every slot. After a
/// majority has promised, the leader re-proposes the latest vote in each slot and fills gaps
/// with no-ops. New commands then need only phase 2.
public final class MultiPaxos
        implements Protocol<MultiPaxos.Bounds>, PhaseOne, PhaseTwo, Safety, Goals, Pictures {

    /// The bounds of the search.
    ///
    /// @param lastBallot ballots have numbers from 1, which the leaders own in turn
    /// @param lastSlot slots have numbers from 1
    public record Bounds(
            @Default("2") @Range(min = 1, max = 4) int leaders,
            @Default("3") @Range(min = 1, max = 9) int acceptors,
            @Default("2") @Exploring("30") @Range(min = 1, max = 99) int lastBallot,
            @Default("2") @Exploring("30") @Range(min = 1, max = 99) int lastSlot) {

        /// The slots.
        public List<Integer> slots() {
            return range(1, lastSlot);
        }

        int nextBallot(HostId leader, int ballot) {
            return ballot == 0 ? leader.index() + 1 : ballot + leaders;
        }

        boolean isMajority(int acceptors) {
            return acceptors > this.acceptors / 2;
        }

        /// True when a newer ballot can be another leader's.
        public boolean canChangeLeader() {
            return leaders > 1 && lastBallot > 1;
        }

        /// True when a newer leader can find a gap.
        public boolean canLeaveLogGaps() {
            return lastSlot > 1 && lastBallot > 1;
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Leader.class, bounds.leaders(), _ -> Outcome.to(Leader.INITIAL))
                .hosts(Acceptor.class, bounds.acceptors(), _ -> Outcome.to(Acceptor.INITIAL))
                .hosts(Learner.class, 1, _ -> Outcome.to(Learner.INITIAL))
                .over(Network.UNORDERED_DUPLICATING)
                .weaklyFair(TakeOver.class, Propose.class, Learn.class)
                .fairDelivery()
                .symmetric(Acceptor.class);
    }

    /// The model may terminate once the leaders have used all their ballots.
    public record BallotsUsed(At<Leader> leader, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return bounds.nextBallot(leader.id(), leader.state().ballot()) > bounds.lastBallot();
        }
    }
}
