package protocol;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Lamport's single-decree Paxos: acceptors agree on one value despite message delay and loss.
///
/// Each proposer leads one ballot. It proposes the value of the newest vote reported by a
/// majority of acceptors, or its own value if none of them has voted.
public final class Paxos implements Protocol<Paxos.Bounds> {

    /// The size of the model to check.
    public record Bounds(
            @Default("2") @Range(min = 1, max = 4) int proposers,
            @Default("3") @Range(min = 1, max = 7) int acceptors) {}

    record Vote(int ballot, int value) {}

    /// A proposer's state.
    ///
    /// @param promised the acceptors whose promises it has received
    /// @param newest the newest vote reported in those promises
    record Proposer(Set<HostId> promised, Optional<Vote> newest, boolean proposed)
            implements Copyable<Proposer> {}

    /// An acceptor's state.
    ///
    /// @param promised the ballot below which it rejects all requests
    record Acceptor(int promised, Optional<Vote> vote) implements Copyable<Acceptor> {}

    /// Phase 1a: "Promise to take part in no ballot before this one."
    record Prepare(int ballot) implements Message {}

    /// Phase 1b: "I promise, and this was my last vote."
    record Promise(Optional<Vote> vote) implements Message {}

    /// Phase 2a: "Vote for this."
    record Accept(Vote vote) implements Message {}

    /// Phase 2b: "I have voted for this."
    record Accepted(Vote vote) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Proposer.class,
                        bounds.proposers(),
                        _ -> Outcome.to(new Proposer(Set.of(), Optional.empty(), false)))
                .hosts(
                        Acceptor.class,
                        bounds.acceptors(),
                        _ -> Outcome.to(new Acceptor(0, Optional.empty())))
                .over(Network.UNORDERED_DUPLICATING)
                .symmetric(Acceptor.class);
    }

    /// A proposer broadcasts, or rebroadcasts, its prepare request.
    record Ask() implements HostAction<Proposer> {
        @Override
        public Outcome<Proposer> step(Proposer self, Local at) {
            return to(self).broadcast(at.hosts(Acceptor.class), new Prepare(at.index() + 1));
        }
    }

    /// An acceptor promises a ballot that is higher than any it has promised.
    record GivePromise() implements Receive<Acceptor, Prepare> {
        @Override
        public Outcome<Acceptor> step(Acceptor self, Packet<Prepare> in, Local at) {
            int ballot = in.message().ballot();
            if (ballot <= self.promised) return skip("has promised this ballot or a newer one");
            return to(self.with(Acceptor::promised, ballot))
                    .send(in.source(), new Promise(self.vote));
        }
    }

    /// A proposer records an acceptor's promise.
    record HearPromise() implements Receive<Proposer, Promise> {
        @Override
        public Outcome<Proposer> step(Proposer self, Packet<Promise> in, Local at) {
            if (self.proposed) return skip("has proposed");
            if (self.promised.contains(in.source())) return skip("has heard this promise");
            var newest =
                    Stream.concat(self.newest.stream(), in.message().vote().stream())
                            .max(Comparator.comparingInt(Vote::ballot));
            var promised = plus(self.promised, in.source());
            return to(self.with(Proposer::promised, promised).with(Proposer::newest, newest));
        }
    }

    /// A majority has promised, and the proposer proposes.
    record Propose() implements HostAction<Proposer> {
        @Override
        public Outcome<Proposer> step(Proposer self, Local at) {
            if (self.proposed) return skip("has proposed");
            var acceptors = at.hosts(Acceptor.class);
            if (2 * self.promised.size() <= acceptors.size()) return skip("has no majority");
            int ballot = at.index() + 1;
            int value = self.newest.map(Vote::value).orElse(ballot);
            return to(self.with(Proposer::proposed, true))
                    .broadcast(acceptors, new Accept(new Vote(ballot, value)));
        }
    }

    /// An acceptor votes, unless it has promised not to.
    record CastVote() implements Receive<Acceptor, Accept> {
        @Override
        public Outcome<Acceptor> step(Acceptor self, Packet<Accept> in, Local at) {
            var vote = in.message().vote();
            if (vote.ballot() < self.promised) return skip("has promised a newer ballot");
            return to(new Acceptor(vote.ballot(), Optional.of(vote)))
                    .send(in.source(), new Accepted(vote));
        }
    }

    /// At most one value is chosen: a majority votes for it in one ballot.
    record Agreement(Packets<Accepted> votes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return chosen(votes, bounds).distinct().count() <= 1;
        }
    }

    /// Some execution chooses a value. Without this goal, a protocol that does nothing would
    /// pass.
    record ValueIsChosen(Packets<Accepted> votes, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return chosen(votes, bounds).findAny().isPresent();
        }
    }

    private static Stream<Integer> chosen(Packets<Accepted> votes, Bounds bounds) {
        return votes.messages()
                .distinct()
                .filter(vote -> 2 * votes.sources(vote::equals).size() > bounds.acceptors())
                .map(accepted -> accepted.vote().value());
    }
}
