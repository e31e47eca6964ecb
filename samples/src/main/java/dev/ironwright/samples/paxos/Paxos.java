package dev.ironwright.samples.paxos;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Single-decree Paxos: consensus on one value despite stopped hosts and lost messages.
///
/// Based on Lamport's "Paxos Made Simple". A proposer starts a numbered ballot. Each acceptor
/// promises to reject lower ballots and reports its last vote. After a majority has promised,
/// the proposer proposes the value of the latest reported vote, or its own value if there is
/// none. A value is chosen when a majority votes for it in one ballot, and a learner learns it
/// by receiving those votes.
///
/// At most one value is chosen, because any two majorities share an acceptor. Suppose that a
/// majority votes for v in ballot b. The proposer of any higher ballot has a promise from one of
/// those acceptors. That acceptor voted before it promised, because it never votes below its
/// promise, so it reports a vote from ballot b or later. By induction on the ballots, all such
/// votes are for v, so the latest reported vote is for v, and the proposer proposes v again.
/// A vote from before b may be for another value, which is why the latest vote must win.
///
/// This file has the state, the messages and the actions. [PaxosClaims] has the claims.
public final class Paxos implements Protocol<Paxos.Bounds>, PaxosClaims, PaxosPictures {

    /// The values that can be proposed.
    public enum Value {
        RED,
        GREEN,
        BLUE,
        YELLOW
    }

    /// An acceptor's vote for a value in a ballot.
    public record Vote(int ballot, Value value) {}

    /// The state of a proposer.
    ///
    /// @param wants the value that it proposes if no vote is reported
    /// @param ballot the current ballot, or 0 before the first
    /// @param promised the acceptors that have promised this ballot
    /// @param newest the latest vote reported in their promises
    /// @param proposed whether it has proposed a value in this ballot
    public record Proposer(
            Value wants, int ballot, Set<HostId> promised, Optional<Vote> newest, boolean proposed)
            implements Copyable<Proposer> {

        int nextBallot(HostId self, Bounds bounds) {
            return ballot == 0 ? self.index() + 1 : ballot + bounds.proposers();
        }

        Proposer startBallot(int next) {
            return new Proposer(wants, next, Set.of(), Optional.empty(), false);
        }

        Proposer recordPromise(HostId acceptor, Optional<Vote> vote) {
            var newestVote =
                    Stream.of(newest, vote)
                            .flatMap(Optional::stream)
                            .max(Comparator.comparingInt(Vote::ballot));
            return new Proposer(wants, ballot, plus(promised, acceptor), newestVote, proposed);
        }
    }

    /// The state of an acceptor.
    ///
    /// @param promised the highest ballot that it has promised
    /// @param vote its latest vote
    public record Acceptor(int promised, Optional<Vote> vote) {}

    /// The state of a learner.
    ///
    /// @param ballot the highest ballot for which it has received a vote
    /// @param voters the acceptors whose votes in that ballot it has received
    /// @param learned the value known to be chosen
    public record Learner(int ballot, Set<HostId> voters, Optional<Value> learned) {

        Learner recordVotes(int next, Set<HostId> newVoters) {
            return new Learner(next, newVoters, learned);
        }
    }

    /// The messages of the protocol.
    public sealed interface PaxosMessage extends Message {}

    /// Phase 1a: requests a promise to reject lower ballots.
    public record Prepare(int ballot) implements PaxosMessage {}

    /// Phase 1b: a promise, with the acceptor's last vote.
    public record Promise(int ballot, Optional<Vote> vote) implements PaxosMessage {}

    /// Phase 2a: proposes a value.
    public record Accept(int ballot, Value value) implements PaxosMessage {}

    /// Phase 2b: a vote for a value.
    public record Accepted(int ballot, Value value) implements PaxosMessage {}

    /// Phase 1a: a proposer starts its next ballot, abandoning the previous one.
    public record StartBallot(Bounds bounds) implements HostAction<Proposer> {
        @Override
        public Outcome<Proposer> step(Proposer self, Local at) {
            int next = self.nextBallot(at.self(), bounds);
            if (next > bounds.lastBallot()) {
                return skip("its next ballot would exceed the ballot limit");
            }
            return to(self.startBallot(next))
                    .broadcast(at.hosts(Acceptor.class), new Prepare(next));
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
            if (in.message().ballot() != self.ballot) {
                return skip("the promise is for another ballot");
            }
            if (self.proposed) return skip("has already proposed");
            if (self.promised.contains(in.source())) return skip("already has this promise");
            return to(self.recordPromise(in.source(), in.message().vote()));
        }
    }

    /// Phase 2a: a majority has promised, and the proposer proposes.
    @Triggered(Trigger.AUTOMATIC)
    public record Propose() implements HostAction<Proposer> {
        @Override
        public Outcome<Proposer> step(Proposer self, Local at) {
            if (self.proposed) return skip("has already proposed");
            if (self.promised.size() < majoritySize(at)) return skip("no majority has promised");
            var value = self.newest.map(Vote::value).orElse(self.wants);
            return to(self.with(Proposer::proposed, true))
                    .broadcast(at.hosts(Acceptor.class), new Accept(self.ballot, value));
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
                    .broadcast(at.hosts(Learner.class), new Accepted(vote.ballot(), vote.value()));
        }
    }

    /// A learner receives a vote, and learns the value if the vote completes a majority.
    public record HearVote() implements Receive<Learner, Accepted> {
        @Override
        public Outcome<Learner> step(Learner self, Packet<Accepted> in, Local at) {
            int ballot = in.message().ballot();
            if (self.learned.isPresent()) return skip("has already learned a value");
            if (ballot < self.ballot) return skip("has seen a newer ballot");
            var previousVoters = ballot == self.ballot ? self.voters : Set.<HostId>of();
            if (previousVoters.contains(in.source())) return skip("already has this vote");
            var voters = plus(previousVoters, in.source());
            if (voters.size() < majoritySize(at)) return to(self.recordVotes(ballot, voters));
            return to(new Learner(ballot, voters, Optional.of(in.message().value())));
        }
    }

    private static int majoritySize(Local at) {
        return at.hosts(Acceptor.class).size() / 2 + 1;
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Proposer.class,
                        bounds.proposers(),
                        at -> Outcome.to(initialProposer(at.index())))
                .hosts(
                        Acceptor.class,
                        bounds.acceptors(),
                        _ -> Outcome.to(new Acceptor(0, Optional.empty())))
                .hosts(
                        Learner.class,
                        bounds.learners(),
                        _ -> Outcome.to(new Learner(0, Set.of(), Optional.empty())))
                .ghost(new Votes(bounds.acceptors() / 2 + 1, Set.of()))
                .over(Network.UNORDERED_DUPLICATING)
                .symmetric(Acceptor.class)
                .symmetric(Learner.class);
    }

    private static Proposer initialProposer(int index) {
        var ownValue = Value.values()[index % Value.values().length];
        return new Proposer(ownValue, 0, Set.of(), Optional.empty(), false);
    }

    /// The bounds of the search.
    ///
    /// @param lastBallot ballots have numbers from 1, which the proposers own in turn
    public record Bounds(
            @Default("2") @Range(min = 1, max = 4) int proposers,
            @Default("3") @Range(min = 1, max = 9) int acceptors,
            @Default("1") @Range(min = 1, max = 9) int learners,
            @Default("3") @Exploring("30") @Range(min = 1, max = 99) int lastBallot) {

        boolean toleratesOneFailure() {
            return acceptors >= 3;
        }

        boolean allowsProposerRetry() {
            return lastBallot > proposers;
        }
    }

    /// A vote and who cast it.
    public record Cast(HostId acceptor, Vote vote) {}

    /// A ghost variable with every vote ever cast, from which claims derive the chosen values.
    public record Votes(int majority, Set<Cast> cast) implements Ghost<Votes> {

        @Override
        public boolean sees(HostStep step) {
            return step.sent().stream().anyMatch(out -> out.message() instanceof Accepted);
        }

        @Override
        public Votes after(HostStep step) {
            var allVotes = cast;
            for (var packet : step.sent()) {
                if (packet.message() instanceof Accepted(int ballot, Value value)) {
                    allVotes = plus(allVotes, new Cast(step.host(), new Vote(ballot, value)));
                }
            }
            return new Votes(majority, allVotes);
        }

        /// The values that a majority has voted for in one ballot.
        Set<Value> chosen() {
            return cast.stream()
                    .map(Cast::vote)
                    .filter(v -> cast.stream().filter(c -> c.vote().equals(v)).count() >= majority)
                    .map(Vote::value)
                    .collect(Collectors.toUnmodifiableSet());
        }

        /// The newest vote of this acceptor before this ballot.
        Optional<Vote> newestVoteBefore(HostId acceptor, int ballotLimit) {
            return cast.stream()
                    .filter(c -> c.acceptor().equals(acceptor))
                    .map(Cast::vote)
                    .filter(vote -> vote.ballot() < ballotLimit)
                    .max(Comparator.comparingInt(Vote::ballot));
        }
    }
}
