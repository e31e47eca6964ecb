package dev.ironwright.samples.paxosproof;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A small model of single-decree Paxos with an inductive invariant.
///
/// Each ballot has its own proposer. The claims are IronFleet's lemmas about messages and
/// votes, restricted to one slot. Their conjunction is inductive and implies that at most one
/// value is chosen. `prove` shows that for any number of acceptors; see [MajorityInvariants].
public final class PaxosProof implements Protocol<PaxosProof.Bounds>, ProofInvariants {

    /// The bounds of the search.
    ///
    /// @param acceptors at most three in a search, so that two votes can choose a value
    /// @param lastBallot ballots have numbers from 1, each with its own proposer
    public record Bounds(
            @Default("3") @Range(min = 1, max = 3) int acceptors,
            @Default("2") @Range(min = 1, max = 4) int lastBallot) {

        boolean isMajority(int acceptorCount) {
            return acceptorCount > acceptors / 2;
        }

        /// The ballots, of which the first has number 1.
        public List<Integer> ballots() {
            return range(1, lastBallot);
        }

        /// The possible values of an acceptor's promise: a ballot, or 0.
        public List<Integer> promisedBallotRange() {
            return range(0, lastBallot);
        }
    }

    /// The values that can be proposed.
    public enum Value {
        RED,
        GREEN
    }

    /// An acceptor's vote for a value in a ballot.
    public record Vote(int ballot, Value value) {}

    /// The proposer of one ballot. Proposer `i` owns ballot `i + 1`.
    ///
    /// @param promised the acceptors that have promised
    /// @param newest the latest vote reported in their promises
    /// @param proposed the value that it proposed, if any
    public record Proposer(
            @In("acceptors") Set<HostId> promised, Optional<Vote> newest, Optional<Value> proposed)
            implements Copyable<Proposer> {

        Proposer recordPromise(HostId acceptor, Optional<Vote> vote) {
            boolean isNewerVote =
                    vote.isPresent()
                            && (newest.isEmpty() || vote.get().ballot > newest.get().ballot);
            return new Proposer(plus(promised, acceptor), isNewerVote ? vote : newest, proposed);
        }
    }

    /// The state of an acceptor.
    ///
    /// @param promised the highest ballot that it has promised
    /// @param vote its latest vote
    public record Acceptor(@In("promisedBallotRange") int promised, Optional<Vote> vote) {}

    /// Phase 1a: requests a promise to reject lower ballots.
    public record Prepare(int ballot) implements Message {}

    /// Phase 1b: a promise, with the acceptor's last vote.
    public record Promise(int ballot, Optional<Vote> vote) implements Message {}

    /// Phase 2a: proposes a value.
    public record Accept(int ballot, Value value) implements Message {}

    /// Phase 2b: a vote for a value.
    public record Accepted(int ballot, Value value) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Proposer.class,
                        bounds.lastBallot(),
                        _ -> Outcome.to(new Proposer(Set.of(), Optional.empty(), Optional.empty())))
                .hosts(
                        Acceptor.class,
                        bounds.acceptors(),
                        _ -> Outcome.to(new Acceptor(0, Optional.empty())))
                .over(Network.UNORDERED_DUPLICATING);
    }

    /// The ballot that this proposer leads.
    static int ballotOf(HostId proposer) {
        return proposer.index() + 1;
    }

    /// Phase 1a: a proposer asks for promises.
    public record StartBallot() implements HostAction<Proposer> {
        @Override
        public Outcome<Proposer> step(Proposer self, Local at) {
            return to(self).broadcast(at.hosts(Acceptor.class), new Prepare(ballotOf(at.self())));
        }
    }

    /// Phase 1b: an acceptor promises a ballot that is higher than its last promise.
    public record GivePromise() implements Receive<Acceptor, Prepare> {
        @Override
        public Outcome<Acceptor> step(Acceptor self, Packet<Prepare> in, Local at) {
            int ballot = in.message().ballot();
            if (ballot <= self.promised) return skip("has promised this ballot or a newer one");
            return to(new Acceptor(ballot, self.vote))
                    .send(in.source(), new Promise(ballot, self.vote));
        }
    }

    /// A proposer receives a promise.
    public record HearPromise() implements Receive<Proposer, Promise> {
        @Override
        public Outcome<Proposer> step(Proposer self, Packet<Promise> in, Local at) {
            if (in.message().ballot() != ballotOf(at.self())) {
                return skip("the promise is for another ballot");
            }
            if (self.proposed.isPresent()) return skip("has already proposed");
            if (self.promised.contains(in.source())) return skip("already has this promise");
            return to(self.recordPromise(in.source(), in.message().vote()));
        }
    }

    /// Phase 2a: after a majority has promised, the proposer proposes the value of the latest
    /// reported vote, or any value if there is none.
    public record Propose(Value value) implements HostAction<Proposer> {
        @Override
        public Outcome<Proposer> step(Proposer self, Local at) {
            if (self.proposed.isPresent()) return skip("has already proposed");
            if (self.promised.size() <= at.hosts(Acceptor.class).size() / 2) {
                return skip("no majority has promised");
            }
            if (self.newest.isPresent() && self.newest.get().value != value) {
                return skip("the highest-ballot vote in its promises is for another value");
            }
            return to(self.with(Proposer::proposed, Optional.of(value)))
                    .broadcast(at.hosts(Acceptor.class), new Accept(ballotOf(at.self()), value));
        }
    }

    /// Phase 2b: an acceptor votes, unless it has promised a higher ballot.
    public record CastVote() implements Receive<Acceptor, Accept> {
        @Override
        public Outcome<Acceptor> step(Acceptor self, Packet<Accept> in, Local at) {
            var vote = new Vote(in.message().ballot(), in.message().value());
            if (vote.ballot() < self.promised) return skip("has promised a newer ballot");
            if (self.vote.equals(Optional.of(vote))) return skip("has already cast this vote");
            return to(new Acceptor(vote.ballot(), Optional.of(vote)))
                    .send(in.source(), new Accepted(vote.ballot(), vote.value()));
        }
    }

    /// A value is chosen.
    public record SomethingIsChosen(Packet<Accepted> one, Packet<Accepted> other, Bounds bounds)
            implements Reachable {
        @Override
        public boolean holds() {
            return ProofInvariants.areMajorityVotes(one, other, bounds);
        }
    }

    /// Disables deadlock detection: the protocol may stop in any state.
    public record MayEnd() implements Final {
        @Override
        public boolean holds() {
            return true;
        }
    }
}
