package dev.ironwright.samples.viewstampedreplication.lemmas;

import static dev.ironwright.samples.viewstampedreplication.lemmas.CommitLemmas.isJustified;
import static dev.ironwright.samples.viewstampedreplication.lemmas.LogLemmas.areEntries;
import static dev.ironwright.samples.viewstampedreplication.lemmas.LogLemmas.hasStarted;
import static dev.ironwright.samples.viewstampedreplication.lemmas.ViewLemmas.reaches;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.Bounds;
import dev.ironwright.samples.viewstampedreplication.CrashRecovery.*;
import dev.ironwright.samples.viewstampedreplication.NormalOperation;
import dev.ironwright.samples.viewstampedreplication.Replica;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;
import dev.ironwright.samples.viewstampedreplication.ViewChanges;
import dev.ironwright.samples.viewstampedreplication.lemmas.CommitLemmas.*;
import dev.ironwright.samples.viewstampedreplication.lemmas.LogLemmas.*;
import dev.ironwright.samples.viewstampedreplication.lemmas.ViewLemmas.*;

import java.util.stream.IntStream;

/// Extends the [proof][CommitLemmas] to crashes. Only the variant `durable-view` uses this
/// part.
///
/// In that variant, a crashed replica keeps its view number, and recovers from the primary of
/// that view or a later one. It thereby regains every position that it has acknowledged. A
/// crashed primary cannot respond to itself, so it recovers only into a later view.
@ProofOnly
interface RecoveryLemmas {

    /// A replica sends its nonce only to others.
    @Proof
    record RecoveryIsNotEarly(Packet<Recovery> sent, Hosts<Replica> replicas) implements Invariant {
        @Override
        public boolean holds() {
            return !sent.source().equals(sent.destination())
                    && sent.message().nonce() <= replicas.state(sent.source()).nonce();
        }
    }

    /// A response follows the crash that its nonce names, and only a primary includes a log.
    @Proof(uses = RecoveryIsNotEarly.class)
    record ResponseIsNotEarly(Packet<RecoveryResponse> sent, Hosts<Replica> replicas, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var response = sent.message();
            return !sent.source().equals(sent.destination())
                    && response.nonce() <= replicas.state(sent.destination()).nonce()
                    && (response.known().isEmpty()
                            || sent.source().equals(bounds.primary(response.view())));
        }
    }

    /// No log of a view is longer than that of its primary.
    @Proof(
            followsFrom = {
                StatusMatchesViews.class,
                ReplicaHasEntries.class,
                PrimaryReachesPrepare.class,
                PrimaryReachesStart.class
            })
    record PrimaryReachesBackup(At<Replica> primary, At<Replica> backup, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            int view = backup.state().lastNormal();
            return !primary.id().equals(bounds.primary(view))
                    || IntStream.range(0, backup.state().opNumber())
                            .allMatch(i -> reaches(primary.state(), view, i + 1));
        }
    }

    /// A primary therefore has every operation that is acknowledged to it.
    @Proof(uses = StatusMatchesViews.class)
    @Proof(
            during = NormalOperation.ReceivePrepare.class,
            uses = {PrimaryReachesPrepare.class, PrimaryReachesBackup.class})
    @Proof(during = ViewChanges.ReceiveStartView.class, uses = PrimaryReachesStart.class)
    @Proof(during = Recover.class, uses = ResponseIsNotEarly.class)
    record PrimaryReachesPrepareOk(Packet<PrepareOk> sent, Hosts<Replica> replicas, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var ok = sent.message();
            return sent.destination().equals(bounds.primary(ok.view()))
                    && reaches(replicas.state(sent.destination()), ok.view(), ok.opNumber());
        }
    }

    /// A response to the latest crash has all that the replica acknowledged in its view.
    @Proof(uses = ResponseIsNotEarly.class)
    @Proof(
            during = ReceiveRecovery.class,
            uses = {StatusMatchesViews.class, PrimaryReachesPrepareOk.class})
    record ResponseReachesPrepareOk(
            Packet<RecoveryResponse> sent, Packet<PrepareOk> ok, Hosts<Replica> replicas)
            implements Invariant {
        @Override
        public boolean holds() {
            var response = sent.message();
            var state = replicas.state(sent.destination());
            return !ok.source().equals(sent.destination())
                    || !state.isRecovering()
                    || response.nonce() != state.nonce()
                    || response.view() != ok.message().view()
                    || response.known().stream()
                            .allMatch(it -> it.log().size() >= ok.message().opNumber());
        }
    }

    /// The log in a response has the initial length of its view, like every copy.
    @Proof(uses = {StatusMatchesViews.class, ReplicaFollowsStart.class})
    record ResponseFollowsStart(Packet<RecoveryResponse> sent, Packets<StartView> starts)
            implements Invariant {
        @Override
        public boolean holds() {
            int view = sent.message().view();
            return sent.message().known().stream()
                    .allMatch(it -> hasStarted(view, it.log().size(), starts));
        }
    }

    /// It is a prefix of the log of its view.
    @Proof(uses = {StatusMatchesViews.class, ReplicaHasEntries.class})
    record ResponseHasEntries(
            Packet<RecoveryResponse> sent, Packets<StartView> starts, Packets<Prepare> prepares)
            implements Invariant {
        @Override
        public boolean holds() {
            int view = sent.message().view();
            return sent.message().known().stream()
                    .allMatch(it -> areEntries(view, 0, it.log(), starts, prepares));
        }
    }

    /// Its commit number goes back to a Commit message.
    @Proof(uses = {StatusMatchesViews.class, ReplicaCommitIsJustified.class})
    record ResponseCommitIsJustified(Packet<RecoveryResponse> sent, Packets<Commit> commits)
            implements Invariant {
        @Override
        public boolean holds() {
            int view = sent.message().view();
            return sent.message().known().stream()
                    .allMatch(it -> isJustified(it.commit(), view, it.log().size(), commits));
        }
    }
}
