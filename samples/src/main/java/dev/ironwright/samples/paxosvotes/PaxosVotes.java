package dev.ironwright.samples.paxosvotes;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Single-decree Paxos as specified in Lamport's Paxos.tla.
///
/// One host represents the leaders of all ballots. It stores only the ballots in which it has
/// proposed, and reads all responses ever sent to it. In contrast, hosts in the `paxos` sample
/// store the messages that they receive, as an implementation would.
public final class PaxosVotes implements Protocol<PaxosVotes.Bounds> {

    /// The bounds of the search.
    public record Bounds(
            @Default("3") @Range(min = 1, max = 9) int acceptors,
            @Default("2") @Range(min = 1, max = 9) int values,
            @Default("2") @Range(min = 0, max = 9) int maxBallot) {

        /// The ballots, of which the first has number 0.
        public List<Integer> ballots() {
            return range(0, maxBallot);
        }

        /// The values that can be proposed.
        public List<Value> proposableValues() {
            return map(range(1, values), Value::new);
        }

        boolean isQuorum(long acceptors) {
            return acceptors > this.acceptors / 2;
        }
    }

    /// A value that can be proposed.
    public record Value(int number) {
        @Override
        public String toString() {
            return "v" + number;
        }
    }

    /// The state of an acceptor.
    ///
    /// @param maxBal the highest ballot that it has joined, or -1
    /// @param maxVBal the highest ballot in which it has voted, or -1
    /// @param maxVal the value of that vote
    public record Acceptor(int maxBal, int maxVBal, Optional<Value> maxVal)
            implements Copyable<Acceptor> {}

    /// Proposes at most one value in each ballot.
    ///
    /// @param proposed the ballots in which it has proposed a value
    public record Leader(Set<Integer> proposed) {}

    /// The Paxos messages, named as in Lamport's specification.
    public sealed interface Vote extends Message {}

    /// Phase 1a: requests a promise to reject lower ballots.
    public record OneA(int ballot) implements Vote {}

    /// Phase 1b: a promise, with the acceptor's last vote.
    public record OneB(int ballot, int maxVBal, Optional<Value> maxVal) implements Vote {}

    /// Phase 2a: proposes a value.
    public record TwoA(int ballot, Value value) implements Vote {}

    /// Phase 2b: a vote for a value.
    public record TwoB(int ballot, Value value) implements Vote {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Acceptor.class,
                        bounds.acceptors(),
                        _ -> Outcome.to(new Acceptor(-1, -1, Optional.empty())))
                .hosts(Leader.class, 1, _ -> Outcome.to(new Leader(Set.of())))
                .over(Network.UNORDERED_DUPLICATING)
                .symmetric(Acceptor.class)
                .symmetric(bounds.proposableValues());
    }

    /// The leader of a ballot requests promises from all acceptors.
    public record Phase1a(int ballot) implements HostAction<Leader> {
        @Override
        public Outcome<Leader> step(Leader self, Local at) {
            return to(self).broadcast(at.hosts(Acceptor.class), new OneA(ballot));
        }
    }

    /// An acceptor promises not to vote in any earlier ballot.
    public record Phase1b() implements Receive<Acceptor, OneA> {
        @Override
        public Outcome<Acceptor> step(Acceptor self, Packet<OneA> in, Local at) {
            int ballot = in.message().ballot();
            if (ballot <= self.maxBal) return skip("has promised this ballot or a later one");
            return to(self.with(Acceptor::maxBal, ballot))
                    .send(in.source(), new OneB(ballot, self.maxVBal, self.maxVal));
        }
    }

    /// The leader proposes a value that a quorum shows to be safe: any value when none of them has
    /// voted, else the one that the latest vote among them was for.
    public record Phase2a(int ballot, @In("proposableValues") Value value, Bounds bounds)
            implements ReadInbox<Leader, OneB> {

        @Override
        public boolean reads(OneB promise) {
            return promise.ballot() == ballot;
        }

        @Override
        public Outcome<Leader> step(Leader self, Inbox<OneB> in, Local at) {
            if (self.proposed.contains(ballot)) return skip("has already proposed in this ballot");
            if (!bounds.isQuorum(in.size())) return skip("no quorum has promised");
            if (!quorumReportsNoVote(in) && !matchesLatestVote(in)) {
                return skip("no quorum shows this value safe");
            }
            return to(new Leader(plus(self.proposed, ballot)))
                    .broadcast(at.hosts(Acceptor.class), new TwoA(ballot, value));
        }

        private boolean quorumReportsNoVote(Inbox<OneB> in) {
            return hasQuorumWhere(in, promise -> promise.maxVBal() < 0);
        }

        private boolean matchesLatestVote(Inbox<OneB> in) {
            return in.messages()
                    .filter(latest -> latest.maxVal().equals(Optional.of(value)))
                    .anyMatch(latest -> hasQuorumWhere(in, a -> a.maxVBal() <= latest.maxVBal()));
        }

        private boolean hasQuorumWhere(Inbox<OneB> in, Predicate<OneB> condition) {
            return bounds.isQuorum(in.sources(condition).size());
        }
    }

    /// An acceptor votes for what is proposed, unless it has promised a later ballot.
    public record Phase2b() implements Receive<Acceptor, TwoA> {
        @Override
        public Outcome<Acceptor> step(Acceptor self, Packet<TwoA> in, Local at) {
            int ballot = in.message().ballot();
            var value = in.message().value();
            if (ballot < self.maxBal) return skip("has promised a later ballot");
            return to(new Acceptor(ballot, ballot, Optional.of(value)))
                    .send(in.source(), new TwoB(ballot, value));
        }
    }

    /// At most one value is chosen, which means voted for by a quorum in some ballot.
    public record Agreement(Inbox<TwoB> votes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return votes.messages()
                            .filter(v -> bounds.isQuorum(votes.sources(v::equals).size()))
                            .map(TwoB::value)
                            .distinct()
                            .count()
                    <= 1;
        }
    }

    /// A value is chosen in the last ballot.
    public record ChoosesInTheLastBallot(Inbox<TwoB> votes, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return bounds.isQuorum(
                    votes.sources(vote -> vote.ballot() == bounds.maxBallot()).size());
        }
    }
}
