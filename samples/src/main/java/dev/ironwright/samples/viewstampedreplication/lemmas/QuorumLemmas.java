package dev.ironwright.samples.viewstampedreplication.lemmas;

import static dev.ironwright.samples.viewstampedreplication.lemmas.LogLemmas.agreeUpTo;
import static dev.ironwright.samples.viewstampedreplication.lemmas.LogLemmas.isEntry;
import static dev.ironwright.samples.viewstampedreplication.lemmas.ViewLemmas.reaches;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.Bounds;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;
import dev.ironwright.samples.viewstampedreplication.lemmas.LogLemmas.*;
import dev.ironwright.samples.viewstampedreplication.lemmas.ViewLemmas.*;

import java.util.stream.IntStream;

/// Part 3 of the [proof][CommitLemmas]: the quorum of a view change intersects that of every
/// earlier commit, so the selected log has the committed entries.
@ProofOnly
interface QuorumLemmas {

    /// Returns whether f+1 replicas have sent logs for this view, none with a higher
    /// position.
    private static boolean isLatestOfQuorum(
            DoViewChange report, Packets<DoViewChange> reports, Bounds bounds) {
        var members =
                reports.sources(it ->
                        it.view() == report.view()
                                && reaches(report, it.lastNormal(), it.log().size()));
        return members.size() > bounds.f();
    }

    /// Returns whether a view starts with the entries that a Commit message covers.
    static boolean hasCommitted(
            StartView start, Commit commit, Packets<StartView> starts, Packets<Prepare> prepares) {
        return commit.commit() <= start.log().size()
                && IntStream.range(0, commit.commit())
                        .allMatch(i ->
                                isEntry(commit.view(), i, start.log().get(i), starts, prepares));
    }

    /// A view starts with the most recent log of a quorum.
    @Proof
    record StartHasQuorum(Packet<StartView> sent, Packets<DoViewChange> reports, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var start = sent.message();
            return reports.messages()
                    .anyMatch(it ->
                            it.view() == start.view()
                                    && it.log().equals(start.log())
                                    && isLatestOfQuorum(it, reports, bounds));
        }
    }

    /// A primary commits an operation only if f backups have acknowledged it.
    @Proof
    record CommitHasQuorum(Packet<Commit> sent, Packets<PrepareOk> oks, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var commit = sent.message();
            return oks.sources(it -> it.view() == commit.view() && it.opNumber() >= commit.commit())
                            .size()
                    >= bounds.f();
        }
    }

    /// The primary is not one of those backups, so together they are f+1 replicas.
    @Proof(followsFrom = {BackupReachesPrepareOk.class, PrimaryReachesCommit.class})
    record PrimaryDoesNotAcknowledge(Packet<Commit> commit, Packet<PrepareOk> ok)
            implements Invariant {
        @Override
        public boolean holds() {
            return commit.message().view() != ok.message().view()
                    || !commit.source().equals(ok.source());
        }
    }

    /// One of them is in every later quorum, whose most recent log therefore reaches the
    /// commit.
    @Proof(
            followsFrom = {
                CommitHasQuorum.class,
                PrimaryDoesNotAcknowledge.class,
                ReportReachesPrepareOk.class,
                ReportReachesCommit.class
            })
    record LatestReachesCommit(
            Packet<Commit> sent,
            Packet<DoViewChange> report,
            Packets<DoViewChange> reports,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var commit = sent.message();
            return report.message().view() <= commit.view()
                    || !isLatestOfQuorum(report.message(), reports, bounds)
                    || reaches(report.message(), commit.view(), commit.commit());
        }
    }

    /// Every later view therefore starts with a log that reaches the commit.
    @Proof(followsFrom = {StartHasQuorum.class, LatestReachesCommit.class})
    record SelectedReachesCommit(
            Packet<Commit> sent, Packet<StartView> start, Packets<DoViewChange> reports)
            implements Invariant {
        @Override
        public boolean holds() {
            var commit = sent.message();
            int view = start.message().view();
            return view <= commit.view()
                    || reports.messages()
                            .anyMatch(it ->
                                    it.view() == view
                                            && it.log().equals(start.message().log())
                                            && reaches(it, commit.view(), commit.commit()));
        }
    }

    /// That log is from the commit's own view, or extends the initial log of a view in
    /// between.
    @Proof(
            followsFrom = {
                SelectedReachesCommit.class,
                ReportHasEntries.class,
                ReportFollowsStart.class,
                ReportExtendsStart.class
            })
    record CommittedOrInherited(
            Packet<Commit> sent,
            Packet<StartView> later,
            Packets<StartView> starts,
            Packets<Prepare> prepares)
            implements Invariant {
        @Override
        public boolean holds() {
            var commit = sent.message();
            var start = later.message();
            return start.view() <= commit.view()
                    || hasCommitted(start, commit, starts, prepares)
                    || starts.messages()
                            .anyMatch(it ->
                                    commit.view() < it.view()
                                            && it.view() < start.view()
                                            && agreeUpTo(it.log().size(), it.log(), start.log()));
        }
    }

    /// By induction on the views, all later views start with the committed entries.
    @Proof(followsFrom = CommittedOrInherited.class, byInduction = true)
    record CommittedUpToEachView(
            Packets<Commit> commits, Packets<StartView> starts, Packets<Prepare> prepares)
            implements Invariant {
        @Override
        public boolean holds() {
            int highest = starts.messages().mapToInt(StartView::view).max().orElse(0);
            return IntStream.rangeClosed(0, highest)
                    .allMatch(
                            view -> commits.messages().allMatch(commit -> holdsUpTo(view, commit)));
        }

        private boolean holdsUpTo(int view, Commit commit) {
            return starts.messages()
                    .filter(it -> commit.view() < it.view() && it.view() <= view)
                    .allMatch(it -> hasCommitted(it, commit, starts, prepares));
        }
    }

    /// This restates the result without the variable of the induction.
    @Proof(followsFrom = CommittedUpToEachView.class)
    record StartHasCommitted(
            Packet<Commit> commit,
            Packet<StartView> start,
            Packets<StartView> starts,
            Packets<Prepare> prepares)
            implements Invariant {
        @Override
        public boolean holds() {
            return start.message().view() <= commit.message().view()
                    || hasCommitted(start.message(), commit.message(), starts, prepares);
        }
    }
}
