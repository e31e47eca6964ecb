package dev.ironwright.samples.viewstampedreplication.lemmas;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.NormalOperation;
import dev.ironwright.samples.viewstampedreplication.Operation;
import dev.ironwright.samples.viewstampedreplication.Replica;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;
import dev.ironwright.samples.viewstampedreplication.Safety.*;
import dev.ironwright.samples.viewstampedreplication.lemmas.ViewLemmas.*;

import java.util.List;
import java.util.stream.IntStream;

/// Part 2 of the [proof][CommitLemmas]: each view has one log, and every copy is a part of
/// it.
///
/// The *log of a view* is the log in its StartView message, followed by the operations of its
/// Prepare messages. View 0 starts with an empty log.
@ProofOnly
@Proof(
        of = OnePrimaryPerView.class,
        uses = {StatusMatchesViews.class, PrimaryReachesStart.class})
@Proof(
        of = ViewstampIsUnique.class,
        uses = {StatusMatchesViews.class, PrimaryReachesPrepare.class})
@Proof(
        of = LogsOfAViewAgree.class,
        followsFrom = {
            LogLemmas.ReplicaHasEntries.class,
            OnePrimaryPerView.class,
            ViewstampIsUnique.class,
            LogLemmas.PrepareFollowsStart.class
        })
@Proof(
        of = KeepsTheLogOfItsView.class,
        followsFrom = {
            LogLemmas.ReplicaHasEntries.class,
            LogLemmas.ReplicaFollowsStart.class,
            OnePrimaryPerView.class,
            LogLemmas.PrepareFollowsStart.class
        })
interface LogLemmas {

    /// Returns whether the log of a view has this operation at an index, counted from 0.
    static boolean isEntry(
            int view,
            int index,
            Operation operation,
            Packets<StartView> starts,
            Packets<Prepare> prepares) {
        return starts.messages()
                        .anyMatch(it ->
                                it.view() == view
                                        && index < it.log().size()
                                        && it.log().get(index).equals(operation))
                || prepares.messages()
                        .anyMatch(it ->
                                it.view() == view
                                        && it.opNumber() == index + 1
                                        && it.operation().equals(operation));
    }

    /// Returns whether the log of a view has these operations, from the index `first` on.
    static boolean areEntries(
            int view,
            int first,
            List<Operation> operations,
            Packets<StartView> starts,
            Packets<Prepare> prepares) {
        return IntStream.range(0, operations.size())
                .allMatch(i -> isEntry(view, first + i, operations.get(i), starts, prepares));
    }

    /// Returns whether a view has started, with at most this many operations.
    static boolean hasStarted(int view, int length, Packets<StartView> starts) {
        return view == 0
                || starts.messages().anyMatch(it -> it.view() == view && it.log().size() <= length);
    }

    /// A replica is normal only in views that have started, and has their initial length.
    @Proof(uses = {StatusMatchesViews.class, TransferFollowsStart.class})
    record ReplicaFollowsStart(At<Replica> replica, Packets<StartView> starts)
            implements Invariant {
        @Override
        public boolean holds() {
            return hasStarted(replica.state().lastNormal(), replica.state().opNumber(), starts);
        }
    }

    /// The same holds for the log in a DoViewChange message, which is from an earlier view.
    @Proof(uses = {StatusMatchesViews.class, ReplicaFollowsStart.class})
    record ReportFollowsStart(Packet<DoViewChange> sent, Packets<StartView> starts)
            implements Invariant {
        @Override
        public boolean holds() {
            var report = sent.message();
            return report.lastNormal() < report.view()
                    && hasStarted(report.lastNormal(), report.log().size(), starts);
        }
    }

    /// The same holds for the log that a state transfer completes.
    @Proof(uses = {StatusMatchesViews.class, ReplicaFollowsStart.class})
    record TransferFollowsStart(Packet<NewState> sent, Packets<StartView> starts)
            implements Invariant {
        @Override
        public boolean holds() {
            var state = sent.message();
            return hasStarted(state.view(), state.after() + state.rest().size(), starts);
        }
    }

    /// A reply is from a view that has started.
    @Proof
    @Proof(
            during = NormalOperation.CommitNext.class,
            uses = {StatusMatchesViews.class, ReplicaFollowsStart.class})
    record ReplyFollowsStart(Packet<Reply> sent, Packets<StartView> starts) implements Invariant {
        @Override
        public boolean holds() {
            int view = sent.message().view();
            return view == 0 || starts.messages().anyMatch(it -> it.view() == view);
        }
    }

    /// A primary appends to the log with which it started its view.
    @Proof(
            uses = {
                StatusMatchesViews.class,
                PrimaryReachesStart.class,
                PrimaryReachesPrepare.class
            })
    record PrepareFollowsStart(Packet<Prepare> prepare, Packet<StartView> start)
            implements Invariant {
        @Override
        public boolean holds() {
            return prepare.message().view() != start.message().view()
                    || prepare.message().opNumber() > start.message().log().size();
        }
    }

    /// A replica's log is a prefix of the log of its last normal view. A state transfer keeps
    /// the committed operations of an earlier view, so this lemma needs the conclusion of the
    /// proof.
    @Proof(uses = StatusMatchesViews.class)
    record ReplicaHasEntries(
            At<Replica> replica, Packets<StartView> starts, Packets<Prepare> prepares)
            implements Invariant {
        @Override
        public boolean holds() {
            return areEntries(
                    replica.state().lastNormal(), 0, replica.state().log(), starts, prepares);
        }
    }

    /// So is the log in a DoViewChange message.
    @Proof(uses = ReplicaHasEntries.class)
    record ReportHasEntries(
            Packet<DoViewChange> sent, Packets<StartView> starts, Packets<Prepare> prepares)
            implements Invariant {
        @Override
        public boolean holds() {
            return areEntries(
                    sent.message().lastNormal(), 0, sent.message().log(), starts, prepares);
        }
    }

    /// A state transfer carries a part of the log of its view.
    @Proof(uses = {StatusMatchesViews.class, ReplicaHasEntries.class})
    record TransferHasEntries(
            Packet<NewState> sent, Packets<StartView> starts, Packets<Prepare> prepares)
            implements Invariant {
        @Override
        public boolean holds() {
            var state = sent.message();
            return state.after() >= 0
                    && areEntries(state.view(), state.after(), state.rest(), starts, prepares);
        }
    }

    /// In particular, the next operation that a replica executes is an entry of its view.
    @Proof(followsFrom = {StatusMatchesViews.class, ReplicaHasEntries.class, CommitWithinLog.class})
    record NextToExecuteIsEntry(
            At<Replica> replica, Packets<StartView> starts, Packets<Prepare> prepares)
            implements Invariant {
        @Override
        public boolean holds() {
            var state = replica.state();
            int index = state.commit();
            return !state.isNormal()
                    || index == state.opNumber()
                    || isEntry(state.view(), index, state.log().get(index), starts, prepares);
        }
    }

    /// A reply reports an entry of the log of its view.
    @Proof
    @Proof(during = NormalOperation.CommitNext.class, uses = NextToExecuteIsEntry.class)
    record ReplyHasEntry(Packet<Reply> sent, Packets<StartView> starts, Packets<Prepare> prepares)
            implements Invariant {
        @Override
        public boolean holds() {
            var reply = sent.message();
            return reply.result() > 0
                    && isEntry(
                            reply.view(), reply.result() - 1, reply.operation(), starts, prepares);
        }
    }

    /// The log in a DoViewChange message begins with the initial log of its last normal view.
    @Proof(
            followsFrom = {
                ReportHasEntries.class,
                ReportFollowsStart.class,
                OnePrimaryPerView.class,
                PrepareFollowsStart.class
            })
    record ReportExtendsStart(Packet<DoViewChange> report, Packet<StartView> start)
            implements Invariant {
        @Override
        public boolean holds() {
            var initial = start.message().log();
            return report.message().lastNormal() != start.message().view()
                    || agreeUpTo(initial.size(), initial, report.message().log());
        }
    }

    static boolean agreeUpTo(int length, List<Operation> one, List<Operation> other) {
        return length <= one.size()
                && length <= other.size()
                && IntStream.range(0, length).allMatch(i -> one.get(i).equals(other.get(i)));
    }
}
