package dev.ironwright.samples.viewchange;

import static dev.ironwright.protocols.Values.plus;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Set;

/// View changes with doubling timeouts: a request is answered although the delays are unknown.
///
/// All replicas know one request, and take turns as the leader. A leader answers once a majority
/// has voted in its view. A view ends when a majority has timed out, and the next one has twice
/// the timeout. The clocks may have any skew.
public final class ViewChange implements Protocol<ViewChange.Bounds>, Claims {

    /// The bounds of the search.
    ///
    /// @param firstTimeout the timeout of view 0, in ticks
    public record Bounds(
            @Default("2") @Range(min = 1, max = 5) int replicas,
            @Default("5") @Range(min = 1, max = 10) int firstTimeout,
            @Default("7") @Range(min = 0, max = 40) int lastTick) {
        int quorum() {
            return replicas / 2 + 1;
        }

        /// True when a view can end, and the next one has another leader.
        boolean canChangeLeader() {
            return replicas > 1 && lastTick >= firstTimeout;
        }

        /// The views over which the lemmas range. No action reads them.
        List<Integer> views() {
            return Values.range(0, Assumptions.lateView());
        }
    }

    /// A replica's state. Only `hasAnswered` outlasts a view.
    ///
    /// @param since the tick of its own clock at which it entered the view
    /// @param suspects whether it has timed out in the view
    /// @param suspectors the replicas whose suspicions of the view it has received
    public record Replica(
            int view,
            int since,
            int timeout,
            boolean suspects,
            Set<HostId> suspectors,
            boolean hasProposed,
            Set<HostId> voters,
            boolean hasAnswered)
            implements Copyable<Replica> {

        static Replica initial(int timeout) {
            return new Replica(0, 0, timeout, false, Set.of(), false, Set.of(), false);
        }

        /// Restarts the timer in a later view, and announces that view to all replicas.
        Outcome<Replica> enter(NewView next, Clock now, Local at) {
            var entered =
                    new Replica(
                            next.view,
                            now.tick(),
                            next.timeout,
                            false,
                            Set.of(),
                            false,
                            Set.of(),
                            hasAnswered);
            return Outcome.to(entered).broadcast(at.role(), next);
        }
    }

    /// The sender has timed out in the view.
    public record Suspicion(int view) implements Message {}

    /// The sender has entered the view.
    public record NewView(int view, int timeout) implements Message {}

    /// The leader of the view asks for votes.
    public record Proposal(int view) implements Message {}

    /// The sender supports the leader of the view.
    public record Vote(int view) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Replica.class,
                        bounds.replicas,
                        _ -> Outcome.to(Replica.initial(bounds.firstTimeout)))
                .over(Network.UNORDERED_DUPLICATING)
                .clocks(bounds.lastTick)
                .mayStop()
                .fairClocks()
                .fairDelivery()
                .weaklyFair(Suspect.class, NextView.class, Propose.class, Answer.class);
    }

    /// A replica times out.
    public record Suspect(Clock now) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (self.suspects) return skip("already suspects the view");
            if (now.tick() < self.since + self.timeout) return skip("has not timed out");
            return to(self.with(Replica::suspects, true))
                    .broadcast(at.role(), new Suspicion(self.view));
        }
    }

    /// A replica counts a suspicion of its view.
    public record OnSuspicion() implements Receive<Replica, Suspicion> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Suspicion> in, Local at) {
            if (in.message().view != self.view) return skip("concerns another view");
            return to(self.with(Replica::suspectors, plus(self.suspectors, in.source())));
        }
    }

    /// A replica leaves a view that a majority suspects, and doubles the timeout.
    public record NextView(Clock now, Bounds bounds) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (self.suspectors.size() < bounds.quorum()) return skip("too few suspicions");
            return self.enter(new NewView(self.view + 1, 2 * self.timeout), now, at);
        }
    }

    /// A replica joins a later view, and adopts its timeout.
    public record OnNewView(Clock now) implements Receive<Replica, NewView> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<NewView> in, Local at) {
            if (in.message().view <= self.view) return skip("the view is not new");
            return self.enter(in.message(), now, at);
        }
    }

    /// The leader proposes once in its view.
    public record Propose(Bounds bounds) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            int leaderIndex = Math.floorMod(self.view, bounds.replicas);
            if (at.index() != leaderIndex) return skip("is not the leader");
            if (self.hasProposed) return skip("has already proposed");
            return to(self.with(Replica::hasProposed, true))
                    .broadcast(at.role(), new Proposal(self.view));
        }
    }

    /// A replica votes, unless it has left the proposal's view.
    public record OnProposal() implements Receive<Replica, Proposal> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Proposal> in, Local at) {
            if (in.message().view < self.view) return skip("the proposal is stale");
            return to(self).send(in.source(), new Vote(in.message().view));
        }
    }

    /// The leader counts a vote in its view.
    public record OnVote() implements Receive<Replica, Vote> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Vote> in, Local at) {
            if (in.message().view != self.view) return skip("concerns another view");
            return to(self.with(Replica::voters, plus(self.voters, in.source())));
        }
    }

    /// The leader answers the request.
    public record Answer(Bounds bounds) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (self.hasAnswered) return skip("has already answered");
            if (self.voters.size() < bounds.quorum()) return skip("no majority has voted");
            return to(self.with(Replica::hasAnswered, true));
        }
    }
}
