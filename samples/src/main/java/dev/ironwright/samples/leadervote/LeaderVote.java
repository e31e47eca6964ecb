package dev.ironwright.samples.leadervote;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Optional;
import java.util.Set;

/// Leader election by majority vote, with crashes and an unreliable network.
///
/// Each voter has one vote, which it persists before replying, so that it cannot vote twice
/// after a crash. Packets may be lost or duplicated.
public final class LeaderVote implements Protocol<LeaderVote.Bounds> {

    /// The bounds of the search.
    ///
    /// @param crashes how often voters may crash, all together
    public record Bounds(
            @Default("2") @Range(min = 1, max = 4) int candidates,
            @Default("3") @Range(min = 1, max = 7) int voters,
            @Default("1") @Range(min = 0, max = 3) int crashes,
            @Default("1") @Range(min = 0, max = 3) int drops,
            @Default("1") @Range(min = 0, max = 3) int duplicates) {

        boolean isMajority(int votes) {
            return 2 * votes > voters;
        }
    }

    /// A candidate for leader.
    ///
    /// @param votes the voters whose votes it has received
    public record Candidate(boolean asked, Set<HostId> votes) {}

    /// The state of a voter.
    ///
    /// @param vote the candidate that it voted for (durable)
    /// @param told whether it has replied since it last started (volatile)
    public record Voter(Optional<HostId> vote, boolean told) {

        /// Returns the state that survives a crash.
        Voter afterCrash() {
            return new Voter(vote, false);
        }
    }

    /// Requests a vote.
    public record Ask() implements Message {}

    /// Grants a vote.
    public record Vote() implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Candidate.class, bounds.candidates, at -> Outcome.to(newCandidate()))
                .hosts(Voter.class, bounds.voters, at -> Outcome.to(newVoter()))
                .faults(
                        new Faults()
                                .crashes(Voter.class, bounds.crashes, Voter::afterCrash)
                                .drops(bounds.drops)
                                .duplicates(bounds.duplicates))
                .over(Network.UNORDERED)
                .symmetric(Candidate.class)
                .symmetric(Voter.class);
    }

    private static Candidate newCandidate() {
        return new Candidate(false, Set.of());
    }

    private static Voter newVoter() {
        return new Voter(Optional.empty(), false);
    }

    /// A candidate requests votes from all voters.
    public record Stand() implements HostAction<Candidate> {
        @Override
        public Outcome<Candidate> step(Candidate self, Local at) {
            if (self.asked) return skip("has already requested votes");
            return to(new Candidate(true, self.votes)).broadcast(at.hosts(Voter.class), new Ask());
        }
    }

    /// A voter votes for the first candidate that requests it, and repeats that vote on a
    /// retry.
    public record Answer() implements Receive<Voter, Ask> {
        @Override
        public Outcome<Voter> step(Voter self, Packet<Ask> in, Local at) {
            var vote = self.vote.orElse(in.source());
            var next = to(new Voter(Optional.of(vote), true));
            return vote.equals(in.source()) ? next.send(in.source(), new Vote()) : next;
        }
    }

    /// A candidate counts a vote, ignoring duplicates.
    public record Count() implements Receive<Candidate, Vote> {
        @Override
        public Outcome<Candidate> step(Candidate self, Packet<Vote> in, Local at) {
            return to(new Candidate(true, plus(self.votes, in.source())));
        }
    }

    private static boolean isLeader(At<Candidate> candidate, Bounds bounds) {
        return bounds.isMajority(candidate.state().votes().size());
    }

    /// No two candidates lead.
    public record OneLeader(At<Candidate> one, At<Candidate> other, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || !isLeader(one, bounds)
                    || !isLeader(other, bounds);
        }
    }

    /// A voter never changes its vote.
    public record VotesStand(Change<Voter> voter) implements StepInvariant {
        @Override
        public boolean holds() {
            var before = voter.before().vote();
            return before.isEmpty() || before.equals(voter.after().vote());
        }
    }

    /// There can be a leader.
    public record SomebodyLeads(At<Candidate> candidate, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return isLeader(candidate, bounds);
        }
    }

    /// The election may end without a leader, after lost votes or a tie.
    public record MayEnd() implements Final {
        @Override
        public boolean holds() {
            return true;
        }
    }
}
