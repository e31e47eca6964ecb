import dev.ironwright.protocols.*;

import java.util.*;
import java.util.stream.IntStream;

/// The lemmas with which `prove` shows the claims of [Handover] for all sizes.
@ProofOnly
@Theorem(
        value = {
            Handover.OneSuccessor.class,
            Handover.OneGroupServes.class,
            Handover.NoAcknowledgedWriteIsLost.class,
            Handover.ExecutedOnce.class
        },
        guesses = false)
@Proof(
        of = Handover.OneSuccessor.class,
        followsFrom = {
            HandoverLemmas.StopsAtFirstSeal.class,
            HandoverLemmas.GroupsFormAChain.class,
            HandoverLemmas.ReplicaFollowsItsGroup.class
        })
@Proof(
        of = Handover.OneGroupServes.class,
        followsFrom = {
            HandoverLemmas.GroupsFormAChain.class,
            HandoverLemmas.ReplicaFollowsItsGroup.class
        })
@Proof(
        of = Handover.NoAcknowledgedWriteIsLost.class,
        followsFrom = {
            HandoverLemmas.GroupsFormAChain.class,
            HandoverLemmas.ReplicaFollowsItsGroup.class,
            HandoverLemmas.ReplicaHasWrites.class,
            HandoverLemmas.ReplyWasExecuted.class,
            HandoverLemmas.ReplicaMatchesSessions.class
        })
@Proof(
        of = Handover.ExecutedOnce.class,
        followsFrom = HandoverLemmas.ReplicaMatchesSessions.class)
interface HandoverLemmas {

    /// Whether the service has every write among the first entries of the log.
    static boolean hasWrites(Handover.Service service, List<Handover.Entry> log, int entries) {
        return IntStream.range(0, Math.min(entries, log.size()))
                .allMatch(
                        slot ->
                                !(log.get(slot) instanceof Handover.Write(int request))
                                        || service.sessions().contains(request));
    }

    /// Whether the service has every write that was executed at a lower site.
    static boolean inherits(
            Handover.Service service, int site, Handover.Logs logs, Handover.Past past) {
        return past.executed().keySet().stream()
                .filter(group -> group.site() < site)
                .allMatch(group -> hasWrites(service, logs.of(group), past.executedBy(group)));
    }

    /// Whether the writes are those of the sessions, each once.
    static boolean matchesSessions(Handover.Service service) {
        var writes = service.writes();
        return service.sessions().containsAll(writes)
                && writes.containsAll(service.sessions())
                && IntStream.range(0, writes.size()).allMatch(i -> isFirst(writes, i));
    }

    static boolean isFirst(List<Integer> writes, int index) {
        return IntStream.range(0, index).noneMatch(i -> writes.get(i).equals(writes.get(index)));
    }

    static boolean succeeds(Handover.Group earlier, Handover.Group later, Handover.Past past) {
        return later.equals(past.successors().get(earlier));
    }

    /// A seal names a higher site.
    @Proof
    record SealsAscend(Handover.Logs logs) implements Invariant {
        @Override
        public boolean holds() {
            return logs.byGroup().keySet().stream().allMatch(this::ascend);
        }

        private boolean ascend(Handover.Group group) {
            return logs.of(group).stream()
                    .allMatch(
                            entry ->
                                    !(entry instanceof Handover.Seal(var successor))
                                            || successor.site() > group.site());
        }
    }

    /// A group executes its log up to the first seal at most, and that seal names its successor.
    @Proof(uses = {SealsAscend.class, ReplicaFollowsItsGroup.class})
    record StopsAtFirstSeal(Handover.Logs logs, Handover.Past past) implements Invariant {
        @Override
        public boolean holds() {
            return past.executed().keySet().containsAll(past.successors().keySet())
                    && past.executed().keySet().stream().allMatch(this::stops);
        }

        private boolean stops(Handover.Group group) {
            var log = logs.of(group);
            int executed = past.executedBy(group);
            var successor = past.successors().get(group);
            int writes = successor == null ? executed : executed - 1;
            return 0 <= writes
                    && executed <= log.size()
                    && IntStream.range(0, writes)
                            .allMatch(i -> log.get(i) instanceof Handover.Write)
                    && (successor == null
                            || (log.get(writes).equals(new Handover.Seal(successor))
                                    && successor.site() > group.site()));
        }
    }

    /// The groups that have started form one chain: each but the last is sealed, and no seal
    /// skips a group or names a rival of one.
    @Proof(uses = {StopsAtFirstSeal.class, ReplicaFollowsItsGroup.class, SnapshotIsFinal.class})
    record GroupsFormAChain(Handover.Past past) implements Invariant {
        @Override
        public boolean holds() {
            var started = past.executed().keySet();
            return started.stream().allMatch(a -> started.stream().allMatch(b -> ordered(a, b)));
        }

        private boolean ordered(Handover.Group a, Handover.Group b) {
            if (a.site() == b.site()) return a.equals(b);
            if (a.site() > b.site()) return true;
            var next = past.successors().get(a);
            return next != null
                    && past.executed().containsKey(next)
                    && next.site() <= b.site();
        }
    }

    /// A replica is sealed exactly if it has reached its group's seal.
    @Proof(uses = {StopsAtFirstSeal.class, SnapshotIsFinal.class})
    record ReplicaFollowsItsGroup(At<Handover.Replica> replica, Handover.Past past)
            implements Invariant {
        @Override
        public boolean holds() {
            var it = replica.state();
            var group = it.group();
            if (it.waiting()) {
                return it.executed() == 0 && it.predecessor().isEmpty() && it.successor().isEmpty();
            }
            boolean atSeal =
                    past.successors().containsKey(group) && it.executed() == past.executedBy(group);
            return past.executed().containsKey(group)
                    && 0 <= it.executed()
                    && it.executed() <= past.executedBy(group)
                    && it.successor().isPresent() == atSeal
                    && (!atSeal || succeeds(group, it.successor().get(), past))
                    && (it.predecessor().isEmpty()
                            || succeeds(it.predecessor().get(), group, past));
        }
    }

    /// A replica has the writes of all earlier groups, and those that it has executed.
    @Proof(
            uses = {
                StopsAtFirstSeal.class,
                GroupsFormAChain.class,
                ReplicaFollowsItsGroup.class,
                SnapshotIsFinal.class
            })
    record ReplicaHasWrites(At<Handover.Replica> replica, Handover.Logs logs, Handover.Past past)
            implements Invariant {
        @Override
        public boolean holds() {
            var it = replica.state();
            return it.waiting()
                    || (inherits(it.service(), it.group().site(), logs, past)
                            && hasWrites(it.service(), logs.of(it.group()), it.executed()));
        }
    }

    /// A snapshot carries its group's seal, and all writes up to that seal.
    @Proof(
            uses = {
                StopsAtFirstSeal.class,
                GroupsFormAChain.class,
                ReplicaFollowsItsGroup.class,
                ReplicaHasWrites.class
            })
    record SnapshotIsFinal(Packet<Handover.Snapshot> packet, Handover.Logs logs, Handover.Past past)
            implements Invariant {
        @Override
        public boolean holds() {
            var it = packet.message();
            return succeeds(it.from(), it.successor(), past)
                    && inherits(it.service(), it.from().site() + 1, logs, past);
        }
    }

    /// A reply is for a write that its group has executed.
    @Proof(uses = ReplicaFollowsItsGroup.class)
    record ReplyWasExecuted(Packet<Handover.Reply> packet, Handover.Logs logs, Handover.Past past)
            implements Invariant {
        @Override
        public boolean holds() {
            var it = packet.message();
            var log = logs.of(it.group());
            return 0 <= it.slot()
                    && it.slot() < Math.min(log.size(), past.executedBy(it.group()))
                    && log.get(it.slot()).equals(new Handover.Write(it.request()));
        }
    }

    @Proof(uses = SnapshotMatchesSessions.class)
    record ReplicaMatchesSessions(At<Handover.Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            return matchesSessions(replica.state().service());
        }
    }

    @Proof(uses = ReplicaMatchesSessions.class)
    record SnapshotMatchesSessions(Packet<Handover.Snapshot> packet) implements Invariant {
        @Override
        public boolean holds() {
            return matchesSessions(packet.message().service());
        }
    }
}
