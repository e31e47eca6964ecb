package dev.ironwright.samples.pbft;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// PBFT: agreement on one value although fewer than a third of the replicas are Byzantine.
///
/// Based on Castro and Liskov's "Practical Byzantine Fault Tolerance", for one sequence number.
/// The primary of a view proposes a value. A replica is prepared when a quorum has accepted that
/// proposal, and decides when a quorum is prepared. A replica that times out reports its prepared
/// certificate, and the next primary must propose the value of the latest one in a quorum.
///
/// This file has the correct replicas. [Byzantine] has the faulty ones.
public final class Pbft implements Protocol<Pbft.Bounds>, Byzantine, PbftPictures {

    /// The bounds of the search.
    ///
    /// @param faulty the number of Byzantine replicas, which have the lowest indexes
    /// @param firstPrimary the index of the primary of view 0
    public record Bounds(
            @Default("4") @Range(min = 4, max = 10) int replicas,
            @Default("1") @Range(min = 1, max = 3) int faulty,
            @Default("1") @Exploring("4") @Range(min = 0, max = 9) int lastView,
            @Default("0") @Range(min = 0, max = 9) int firstPrimary) {

        public Bounds {
            if (replicas <= 3 * faulty) {
                throw new IllegalArgumentException("replicas must be greater than 3 * faulty");
            }
        }

        /// The views, from 0.
        public List<Integer> views() {
            return range(0, lastView);
        }

        /// Returns the size of a quorum, which is 2f + 1 of 3f + 1 replicas.
        int quorumSize() {
            return replicas - faulty;
        }

        boolean isFaulty(HostId replica) {
            return replica.index() < faulty;
        }

        boolean isPrimary(HostId replica, int view) {
            return replica.index() == primaryIndex(firstPrimary + view, replicas);
        }

        /// Agreement does not depend on the order of the primaries, so the proof ignores it.
        @Opaque
        static int primaryIndex(int viewPlusOffset, int replicas) {
            return viewPlusOffset % replicas;
        }

        boolean allowsViewChange() {
            return lastView > 0;
        }

        boolean startsWithFaultyPrimary() {
            return firstPrimary < faulty;
        }
    }

    /// The client requests that compete for the sequence number.
    public enum Value {
        RED,
        GREEN
    }

    /// A value that is proposed in a view.
    public record Proposal(int view, Value value) {

        /// Returns the message with which a primary makes this proposal.
        PbftMessage toPrimaryMessage() {
            return view == 0 ? new PrePrepare(this) : new NewView(this);
        }
    }

    /// The state of a replica. That of a faulty replica never changes.
    ///
    /// @param accepted the value that it has accepted in its current view
    /// @param prepared the latest proposal for which it has a prepared certificate
    /// @param decided the first proposal that it has committed locally
    public record Replica(
            int view,
            Optional<Value> accepted,
            Optional<Proposal> prepared,
            Optional<Proposal> decided)
            implements Copyable<Replica> {}

    /// The messages of the protocol. A packet's source stands for its signature.
    public sealed interface PbftMessage extends Message {}

    /// A message that counts towards a prepared certificate.
    public sealed interface Endorsement extends PbftMessage {
        Proposal proposal();
    }

    /// The primary's proposal in view 0.
    public record PrePrepare(Proposal proposal) implements Endorsement {}

    /// The primary's proposal in a later view.
    public record NewView(Proposal proposal) implements Endorsement {}

    /// A backup has accepted the proposal.
    public record Prepare(Proposal proposal) implements Endorsement {}

    /// The sender has a prepared certificate for the proposal.
    public record Commit(Proposal proposal) implements PbftMessage {}

    /// The sender has moved to a view, and reports its latest prepared certificate.
    public record ViewChange(int view, Optional<Proposal> prepared) implements PbftMessage {}

    @Override
    public Setup setup(Bounds bounds) {
        var initial = new Replica(0, Optional.empty(), Optional.empty(), Optional.empty());
        return new Setup()
                .hosts(Replica.class, bounds.replicas(), _ -> Outcome.to(initial))
                .over(Network.UNORDERED_DUPLICATING)
                .mayStop();
    }

    /// Returns the view of a certificate, or -1 if there is none.
    static int viewOf(Optional<Proposal> prepared) {
        return prepared.map(Proposal::view).orElse(-1);
    }

    /// Returns true if the senders are a quorum together with the acting replica.
    static boolean isQuorum(Set<HostId> senders, Local at, Bounds bounds) {
        return at.role().stream().filter(it -> it.equals(at.self()) || senders.contains(it)).count()
                >= bounds.quorumSize();
    }

    /// Returns true if the ViewChange messages of some quorum allow the value: they report no
    /// certificate, or their latest one has this value.
    static boolean viewChangesAllowValue(Value value, Inbox<PbftMessage> in, Bounds bounds) {
        return countPreparedNoLaterThan(-1, in) >= bounds.quorumSize()
                || in.messages()
                        .anyMatch(message ->
                                message instanceof ViewChange report
                                        && report.prepared().isPresent()
                                        && report.prepared().get().value() == value
                                        && countPreparedNoLaterThan(viewOf(report.prepared()), in)
                                                >= bounds.quorumSize());
    }

    /// Counts the replicas that report no certificate of a later view.
    static int countPreparedNoLaterThan(int view, Inbox<PbftMessage> in) {
        return in.sources(
                        it -> it instanceof ViewChange report && viewOf(report.prepared()) <= view)
                .size();
    }

    /// A correct primary proposes one value in its view.
    public record Propose(int view, Value value, Bounds bounds)
            implements ReadInbox<Replica, PbftMessage> {
        @Override
        public boolean reads(PbftMessage message) {
            return message instanceof ViewChange report && report.view() == view;
        }

        @Override
        public Outcome<Replica> step(Replica self, Inbox<PbftMessage> in, Local at) {
            if (bounds.isFaulty(at.self())) return skip("is Byzantine");
            if (self.view != view) return skip("is in another view");
            if (!bounds.isPrimary(at.self(), view)) return skip("is not the primary");
            if (self.accepted.isPresent()) return skip("has already proposed in this view");
            if (view > 0 && !viewChangesAllowValue(value, in, bounds)) {
                return skip("no quorum of ViewChange messages allows proposing this value");
            }
            return to(self.with(Replica::accepted, Optional.of(value)))
                    .broadcast(at.peers(), new Proposal(view, value).toPrimaryMessage());
        }
    }

    /// A backup accepts one proposal in each view, after repeating the primary's check.
    public record Accept(int view, Value value, Bounds bounds)
            implements ReadInbox<Replica, PbftMessage> {
        @Override
        public boolean reads(PbftMessage message) {
            return message.equals(new Proposal(view, value).toPrimaryMessage())
                    || message instanceof ViewChange report && report.view() == view;
        }

        @Override
        public Outcome<Replica> step(Replica self, Inbox<PbftMessage> in, Local at) {
            if (bounds.isFaulty(at.self())) return skip("is Byzantine");
            if (self.view != view) return skip("is in another view");
            if (self.accepted.isPresent()) return skip("has already accepted a proposal");
            var proposers = in.sources(it -> it instanceof Endorsement);
            if (proposers.stream().noneMatch(it -> bounds.isPrimary(it, view))) {
                return skip("the primary has not proposed this value");
            }
            if (view > 0 && !viewChangesAllowValue(value, in, bounds)) {
                return skip("no quorum justifies the NewView");
            }
            return to(self.with(Replica::accepted, Optional.of(value)))
                    .broadcast(at.peers(), new Prepare(new Proposal(view, value)));
        }
    }

    /// A quorum has endorsed the accepted proposal. Their messages are a prepared certificate.
    public record BecomePrepared(int view, Value value, Bounds bounds)
            implements ReadInbox<Replica, Endorsement> {
        @Override
        public boolean reads(Endorsement message) {
            return message.proposal().equals(new Proposal(view, value));
        }

        @Override
        public Outcome<Replica> step(Replica self, Inbox<Endorsement> in, Local at) {
            var proposal = new Proposal(view, value);
            if (bounds.isFaulty(at.self())) return skip("is Byzantine");
            if (self.view != view) return skip("is in another view");
            if (!self.accepted.equals(Optional.of(value))) {
                return skip("has not accepted this value");
            }
            if (viewOf(self.prepared) == view) return skip("is already prepared in this view");
            if (!isQuorum(in.sources(_ -> true), at, bounds)) {
                return skip("has no quorum of Prepare messages");
            }
            return to(self.with(Replica::prepared, Optional.of(proposal)))
                    .broadcast(at.peers(), new Commit(proposal));
        }
    }

    /// A quorum is prepared, so the replica commits locally.
    public record Decide(int view, Value value, Bounds bounds)
            implements ReadInbox<Replica, Commit> {
        @Override
        public boolean reads(Commit message) {
            return message.proposal().equals(new Proposal(view, value));
        }

        @Override
        public Outcome<Replica> step(Replica self, Inbox<Commit> in, Local at) {
            var proposal = new Proposal(view, value);
            if (bounds.isFaulty(at.self())) return skip("is Byzantine");
            if (self.decided.isPresent()) return skip("has already decided");
            if (self.view != view) return skip("is in another view");
            if (!self.prepared.equals(Optional.of(proposal))) return skip("is not prepared");
            if (!isQuorum(in.sources(_ -> true), at, bounds)) {
                return skip("has no quorum of Commit messages");
            }
            return to(self.with(Replica::decided, Optional.of(proposal)));
        }
    }

    /// A replica moves to the next view, and reports its certificate to all, including itself.
    public record Timeout(Bounds bounds) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (bounds.isFaulty(at.self())) return skip("is Byzantine");
            if (self.view >= bounds.lastView()) return skip("has reached the view number limit");
            return to(new Replica(self.view + 1, Optional.empty(), self.prepared, self.decided))
                    .broadcast(at.role(), new ViewChange(self.view + 1, self.prepared));
        }
    }

    /// Correct replicas never decide different values.
    public record Agreement(At<Replica> one, At<Replica> other) implements Invariant {
        @Override
        public boolean holds() {
            var first = one.state().decided();
            var second = other.state().decided();
            return first.isEmpty()
                    || second.isEmpty()
                    || first.get().value() == second.get().value();
        }
    }

    /// A replica decides in view 0.
    public record DecidedInFirstView(At<Replica> replica) implements Reachable {
        @Override
        public boolean holds() {
            return viewOf(replica.state().decided()) == 0;
        }
    }

    /// Two backups accept different values in one view.
    @When("startsWithFaultyPrimary")
    public record BackupsAreSplit(At<Replica> one, At<Replica> other) implements Reachable {
        @Override
        public boolean holds() {
            return one.state().view() == other.state().view()
                    && one.state().accepted().equals(Optional.of(Value.RED))
                    && other.state().accepted().equals(Optional.of(Value.GREEN));
        }
    }

    /// One replica decides in view 0, and another after a view change.
    @When("allowsViewChange")
    public record DecidedInTwoViews(At<Replica> one, At<Replica> other) implements Reachable {
        @Override
        public boolean holds() {
            return viewOf(one.state().decided()) == 0 && viewOf(other.state().decided()) > 0;
        }
    }
}
