package dev.ironwright.samples.viewstampedreplication.lemmas;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.Bounds;
import dev.ironwright.samples.viewstampedreplication.Replica;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;
import dev.ironwright.samples.viewstampedreplication.Safety.*;

/// Part 1 of the [proof][CommitLemmas]: a replica's position never decreases, so its reports
/// include all that it has sent or acknowledged in earlier views.
///
/// The *position* of a log is its last normal view and its length, compared in that order. A
/// view change selects the log with the highest position.
@ProofOnly
@Proof(of = DoViewChangeIsKept.class, uses = ViewLemmas.StatusMatchesViews.class)
interface ViewLemmas {

    /// Returns whether the position (`lastNormal`, `length`) is at least (`view`,
    /// `opNumber`).
    static boolean reaches(int lastNormal, int length, int view, int opNumber) {
        return lastNormal > view || lastNormal == view && length >= opNumber;
    }

    static boolean reaches(Replica replica, int view, int opNumber) {
        return reaches(replica.lastNormal(), replica.opNumber(), view, opNumber);
    }

    static boolean reaches(DoViewChange report, int view, int opNumber) {
        return reaches(report.lastNormal(), report.log().size(), view, opNumber);
    }

    /// No replica crashes, and a view change leads to a later view.
    @Proof
    record StatusMatchesViews(At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            var state = replica.state();
            return state.nonce() == 0
                    && !state.isRecovering()
                    && 0 <= state.lastNormal()
                    && state.lastNormal() <= state.view()
                    && state.isNormal() == (state.lastNormal() == state.view());
        }
    }

    /// The primary of a view sends its Prepare messages, and keeps their position.
    @Proof(uses = StatusMatchesViews.class)
    record PrimaryReachesPrepare(Packet<Prepare> sent, Hosts<Replica> replicas, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var prepare = sent.message();
            return sent.source().equals(bounds.primary(prepare.view()))
                    && !sent.source().equals(sent.destination())
                    && reaches(replicas.state(sent.source()), prepare.view(), prepare.opNumber());
        }
    }

    /// The same holds for StartView.
    @Proof(uses = StatusMatchesViews.class)
    record PrimaryReachesStart(Packet<StartView> sent, Hosts<Replica> replicas, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var start = sent.message();
            return start.view() > 0
                    && sent.source().equals(bounds.primary(start.view()))
                    && reaches(replicas.state(sent.source()), start.view(), start.log().size());
        }
    }

    /// The same holds for Commit.
    @Proof(uses = {StatusMatchesViews.class, CommitWithinLog.class})
    record PrimaryReachesCommit(Packet<Commit> sent, Hosts<Replica> replicas, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var commit = sent.message();
            return commit.view() >= 0
                    && sent.source().equals(bounds.primary(commit.view()))
                    && reaches(replicas.state(sent.source()), commit.view(), commit.commit());
        }
    }

    /// Only backups acknowledge operations, and they keep that position.
    @Proof(
            uses = {
                StatusMatchesViews.class,
                PrimaryReachesPrepare.class,
                PrimaryReachesStart.class
            })
    record BackupReachesPrepareOk(Packet<PrepareOk> sent, Hosts<Replica> replicas, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var ok = sent.message();
            return !sent.source().equals(bounds.primary(ok.view()))
                    && reaches(replicas.state(sent.source()), ok.view(), ok.opNumber());
        }
    }

    /// A replica's log for a later view includes the position that it has acknowledged.
    @Proof(
            uses = {
                StatusMatchesViews.class,
                DoViewChangeIsKept.class,
                BackupReachesPrepareOk.class
            })
    record ReportReachesPrepareOk(Packet<DoViewChange> report, Packet<PrepareOk> ok)
            implements Invariant {
        @Override
        public boolean holds() {
            return !report.source().equals(ok.source())
                    || report.message().view() <= ok.message().view()
                    || reaches(report.message(), ok.message().view(), ok.message().opNumber());
        }
    }

    /// A primary's log for a later view includes the position that it has committed.
    @Proof(uses = {StatusMatchesViews.class, DoViewChangeIsKept.class, PrimaryReachesCommit.class})
    record ReportReachesCommit(Packet<DoViewChange> report, Packet<Commit> commit)
            implements Invariant {
        @Override
        public boolean holds() {
            return !report.source().equals(commit.source())
                    || report.message().view() <= commit.message().view()
                    || reaches(
                            report.message(), commit.message().view(), commit.message().commit());
        }
    }
}
