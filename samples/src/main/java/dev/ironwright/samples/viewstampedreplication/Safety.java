package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;

import java.util.Optional;
import java.util.stream.StreamSupport;

/// The safety properties of Viewstamped Replication.
public interface Safety {

    /// Replicas agree on what they have executed, and in which order.
    record CommittedPrefixAgrees(At<Replica> one, At<Replica> other) implements Invariant {
        @Override
        public boolean holds() {
            int minCommit = Math.min(one.state().commit(), other.state().commit());
            return one.state().logAgreesUpTo(other.state(), minCommit);
        }
    }

    /// An operation acknowledged to a client keeps its op-number in every later view.
    record CommittedSurvives(Packet<Reply> reply, Packet<StartView> start) implements Invariant {
        @Override
        public boolean holds() {
            var response = reply.message();
            var log = start.message().log();
            return start.message().view() <= response.view()
                    || response.result() <= log.size()
                            && log.get(response.result() - 1).equals(response.operation());
        }
    }

    /// A view begins once, with one log, and one replica leads it.
    record OnePrimaryPerView(Packet<StartView> one, Packet<StartView> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.message().view() != other.message().view()
                    || one.source().equals(other.source()) && one.message().equals(other.message());
        }
    }

    /// A viewstamp, which is a view and an op-number, names one operation.
    record ViewstampIsUnique(Packet<Prepare> one, Packet<Prepare> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.message().view() != other.message().view()
                    || one.message().opNumber() != other.message().opNumber()
                    || one.message().operation().equals(other.message().operation());
        }
    }

    /// Replicas with the same last normal view agree on the common prefix of their logs.
    record LogsOfAViewAgree(At<Replica> one, At<Replica> other) implements Invariant {
        @Override
        public boolean holds() {
            var first = one.state();
            var second = other.state();
            return first.isRecovering()
                    || second.isRecovering()
                    || first.lastNormal() != second.lastNormal()
                    || first.logAgreesUpTo(second, Math.min(first.opNumber(), second.opNumber()));
        }
    }

    /// The log of a replica starts with the one with which its view began.
    record KeepsTheLogOfItsView(At<Replica> replica, Packet<StartView> start) implements Invariant {
        @Override
        public boolean holds() {
            var startViewLog = start.message().log();
            var state = replica.state();
            return state.isRecovering()
                    || state.lastNormal() != start.message().view()
                    || startViewLog.size() <= state.opNumber()
                            && state.log().subList(0, startViewLog.size()).equals(startViewLog);
        }
    }

    /// A replica's commit number never exceeds the length of its log.
    record CommitWithinLog(At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            return replica.state().commit() <= replica.state().opNumber();
        }
    }

    /// Two replies report the same log position if and only if they are for the same operation.
    record RepliesAgree(Packet<Reply> one, Packet<Reply> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.message().operation().equals(other.message().operation())
                    == (one.message().result() == other.message().result());
        }
    }

    /// Every reply has a matching request.
    record ReplyWasAskedFor(Packet<Reply> reply) implements Witnessed<Packet<Request>> {
        @Override
        public Optional<Packet<Request>> witness(Iterable<Packet<Request>> requests) {
            return StreamSupport.stream(requests.spliterator(), false)
                    .filter(it -> it.source().equals(reply.destination()))
                    .filter(it -> it.message().operation().equals(reply.message().operation()))
                    .findFirst();
        }
    }

    /// An acknowledged operation was prepared by f backups in the reply's view or an earlier
    /// one.
    record ReplyIsJustified(Packet<Reply> reply, Bounds bounds)
            implements Witnessed<Packet<PrepareOk>> {
        @Override
        public Optional<Packet<PrepareOk>> witness(Iterable<Packet<PrepareOk>> prepareOks) {
            return StreamSupport.stream(prepareOks.spliterator(), false)
                    .filter(prepareOk -> prepareOk.message().view() <= reply.message().view())
                    .filter(prepareOk ->
                            countPreparedBackups(prepareOk.message().view(), prepareOks)
                                    >= bounds.f())
                    .findFirst();
        }

        private long countPreparedBackups(int view, Iterable<Packet<PrepareOk>> prepareOks) {
            return StreamSupport.stream(prepareOks.spliterator(), false)
                    .filter(prepareOk -> prepareOk.message().view() == view)
                    .filter(prepareOk -> prepareOk.message().opNumber() >= reply.message().result())
                    .map(Packet::source)
                    .distinct()
                    .count();
        }
    }

    /// A replica that sent PrepareOk still has the operation, is in a later view, or is
    /// recovering.
    record PrepareOkIsKept(Packet<PrepareOk> ok, At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            var state = replica.state();
            return !ok.source().equals(replica.id())
                    || state.isRecovering()
                    || state.view() > ok.message().view()
                    || state.view() == ok.message().view()
                            && state.opNumber() >= ok.message().opNumber();
        }
    }

    /// A replica that sent DoViewChange never rejoins an earlier view, even after a crash.
    record DoViewChangeIsKept(Packet<DoViewChange> sent, At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            var state = replica.state();
            return !sent.source().equals(replica.id())
                    || state.isRecovering()
                    || state.view() >= sent.message().view();
        }
    }

    /// A recovering replica does not participate in the protocol until its status is normal.
    record RecoveringTakesNoPart(Change<Replica> replica) implements StepInvariant {
        @Override
        public boolean holds() {
            var after = replica.after();
            return !replica.before().isRecovering()
                    || after.isNormal()
                    || after.equals(replica.before())
                    || after.nonce() > replica.before().nonce();
        }
    }

    /// A replica goes back to an earlier view, or forgets what it has executed, only in a crash.
    record OnlyCrashesForget(Change<Replica> replica) implements StepInvariant {
        @Override
        public boolean holds() {
            var before = replica.before();
            var after = replica.after();
            return after.nonce() > before.nonce()
                    || after.view() >= before.view() && after.commit() >= before.commit();
        }
    }
}
