import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.*;

/// A running service moves from one group of servers to another, any number of times.
///
/// Consensus is abstract: each group has one append-only log, which its replicas execute in order
/// and with any lag. An operator appends a *seal*, which names a candidate group. A replica that
/// has executed a seal executes nothing more, and hands out its state. A waiting replica adopts
/// that state if the seal names its own group, and only then serves.
///
/// **Why it is safe.** All replicas of a group stop at the first seal in their log, so they agree
/// on the successor and on the final state, however many operators compete. The successor starts
/// from that state, which has every write that the group can ever acknowledge, and the sessions
/// that recognize a retry. A group that loses its disks forgets what it has acknowledged, but it
/// also loses the identity that the seal names, so it cannot adopt the old state a second time.
///
/// The price is availability: a seal is final, so the service stops for good if the group that it
/// names is lost. The goal `Stranded` shows such a state.
public final class Handover implements Protocol<Handover.Bounds> {

    /// @param sites the site of each replica; the service starts at site 0
    /// @param slots the capacity of a log
    /// @param losses how often each replica of a candidate may lose its disk
    record Bounds(
            @Default("0,0,1,2") List<Integer> sites,
            @Default("1") List<Integer> requests,
            @Default("2") @Range(min = 1) int slots,
            @Default("1") @Range(min = 0) int losses) {

        List<Integer> generations() {
            return range(0, losses + 1);
        }
    }

    // State

    /// The identity of a group's data directories. The site stands for the servers' addresses,
    /// which survive the loss of the disks, whereas the generation does not.
    record Group(int site, int generation) {}

    sealed interface Entry {}

    record Write(int request) implements Entry {}

    record Seal(Group successor) implements Entry {}

    /// The outcome of consensus in each group.
    record Logs(Map<Group, List<Entry>> byGroup) {
        List<Entry> of(Group group) {
            return byGroup.getOrDefault(group, List.of());
        }

        Logs add(Group group, Entry entry) {
            return new Logs(put(byGroup, group, append(of(group), entry)));
        }
    }

    /// The replicated state: the writes that took effect, and the requests that were answered.
    record Service(List<Integer> writes, Set<Integer> sessions) {
        static Service empty() {
            return new Service(List.of(), Set.of());
        }

        Service execute(int request) {
            if (sessions.contains(request)) return this;
            return new Service(append(writes, request), plus(sessions, request));
        }
    }

    /// @param executed the number of entries of the group's log that the replica has executed
    /// @param predecessor the group whose state it has adopted
    /// @param successor the group that is named by the seal that it has executed
    record Replica(
            Group group,
            boolean waiting,
            int executed,
            Service service,
            Optional<Group> predecessor,
            Optional<Group> successor)
            implements Copyable<Replica> {

        static Replica empty(Group group, boolean waiting) {
            return new Replica(
                    group, waiting, 0, Service.empty(), Optional.empty(), Optional.empty());
        }

        boolean runs() {
            return !waiting && successor.isEmpty();
        }
    }

    /// A client only collects replies. `Submit` stands for its requests.
    record Client() {}

    // Messages

    record Reply(int request, Group group, int slot) implements Message {}

    record Snapshot(Group from, Group successor, Service service) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Replica.class, bounds.sites.size(), at -> start(bounds, at))
                .hosts(Client.class, 1, _ -> Outcome.to(new Client()))
                .shared(new Logs(Map.of()))
                .ghost(new Past(Map.of(new Group(0, 0), 0), Map.of()))
                .mayStop();
    }

    private static Outcome<Replica> start(Bounds bounds, Local at) {
        int site = bounds.sites.get(at.index());
        return Outcome.to(Replica.empty(new Group(site, 0), site != 0));
    }

    // Actions

    /// A client sends a request to any group, any number of times. Even a sealed group may log it.
    record Submit(int request, Bounds bounds) implements HostSharedAction<Replica, Logs> {
        @Override
        public Outcome<Replica> step(Replica self, Logs logs, Local at) {
            if (self.waiting) return skip("is waiting");
            if (logs.of(self.group).size() >= bounds.slots) return skip("the log is full");
            return to(self).write(logs.add(self.group, new Write(request)));
        }
    }

    /// An operator names any candidate. Operators have no state, so they may crash, repeat
    /// themselves and compete. Sites are numbered so that the service only moves to higher ones:
    /// the candidate must not be this group, or one that had the service before.
    record SubmitSeal(int site, int generation, Bounds bounds)
            implements HostSharedAction<Replica, Logs> {
        @Override
        public Outcome<Replica> step(Replica self, Logs logs, Local at) {
            if (self.waiting) return skip("is waiting");
            if (logs.of(self.group).size() >= bounds.slots) return skip("the log is full");
            if (site <= self.group.site) return skip("the candidate is not a new group");
            return to(self).write(logs.add(self.group, new Seal(new Group(site, generation))));
        }
    }

    record Execute() implements HostSharedAction<Replica, Logs> {
        @Override
        public Outcome<Replica> step(Replica self, Logs logs, Local at) {
            if (!self.runs()) return skip("is waiting or sealed");
            var log = logs.of(self.group);
            if (self.executed >= log.size()) return skip("has executed the whole log");
            var next = self.with(Replica::executed, self.executed + 1);
            return switch (log.get(self.executed)) {
                case Seal(var successor) ->
                        to(next.with(Replica::successor, Optional.of(successor)));
                case Write(int request) ->
                        to(next.with(Replica::service, self.service.execute(request)))
                                .send(
                                        at.host(Client.class),
                                        new Reply(request, self.group, self.executed));
            };
        }
    }

    /// A sealed replica answers the fetch of any other replica.
    record Offer() implements HostSharedAction<Replica, Logs> {
        @Override
        public Outcome<Replica> step(Replica self, Logs logs, Local at) {
            var successor = self.successor;
            if (successor.isEmpty()) return skip("is not sealed");
            var snapshot = new Snapshot(self.group, successor.get(), self.service);
            return to(self).broadcast(at.peers(), snapshot);
        }
    }

    record Adopt() implements Receive<Replica, Snapshot> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Snapshot> in, Local at) {
            var snapshot = in.message();
            if (!self.waiting) return skip("is not waiting");
            if (!snapshot.successor.equals(self.group)) return skip("the seal names another group");
            return to(
                    self.with(Replica::waiting, false)
                            .with(Replica::service, snapshot.service)
                            .with(Replica::predecessor, Optional.of(snapshot.from)));
        }
    }

    /// A replica of a candidate restarts with an empty disk, before or after its adoption.
    @Fault
    record LoseDisk(Bounds bounds) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (self.group.site == 0) return skip("is not a candidate");
            if (self.group.generation >= bounds.losses) return skip("bounds: no further loss");
            return to(Replica.empty(new Group(self.group.site, self.group.generation + 1), true));
        }
    }

    // Claims

    /// What the replicas have done, including those that have since lost their disks.
    ///
    /// @param executed for each group that has started, the most entries that a replica executed
    /// @param successors for each group, the seal that a replica has executed
    record Past(Map<Group, Integer> executed, Map<Group, Group> successors)
            implements HostGhost<Past, Replica> {
        @Override
        public Past after(HostStep step, Change<Replica> change) {
            var it = change.after();
            if (it.waiting) return this;
            return new Past(
                    put(executed, it.group, Math.max(it.executed, executedBy(it.group))),
                    it.successor.isEmpty()
                            ? successors
                            : put(successors, it.group, it.successor.get()));
        }

        int executedBy(Group group) {
            return executed.getOrDefault(group, 0);
        }

        /// Whether the replica can execute and acknowledge an entry that none has executed yet.
        boolean serves(At<Replica> replica) {
            var it = replica.state();
            return it.runs() && it.executed == executedBy(it.group);
        }
    }

    /// A group has at most one successor, and at most one predecessor.
    record OneSuccessor(At<Replica> one, At<Replica> other) implements Invariant {
        @Override
        public boolean holds() {
            Replica a = one.state(), b = other.state();
            if (a.predecessor.isEmpty() || b.predecessor.isEmpty()) return true;
            return a.predecessor.equals(b.predecessor) == a.group.equals(b.group);
        }
    }

    /// At most one group can execute a new entry.
    record OneGroupServes(At<Replica> one, At<Replica> other, Past past) implements Invariant {
        @Override
        public boolean holds() {
            return !(past.serves(one) && past.serves(other))
                    || one.state().group.equals(other.state().group);
        }
    }

    /// The state that executes the next entry has every acknowledged write.
    record NoAcknowledgedWriteIsLost(Packet<Reply> reply, At<Replica> replica, Past past)
            implements Invariant {
        @Override
        public boolean holds() {
            return !past.serves(replica)
                    || replica.state().service.writes.contains(reply.message().request);
        }
    }

    /// A request takes effect once, even if several groups have it in their logs.
    record ExecutedOnce(At<Replica> replica, int request) implements Invariant {
        @Override
        public boolean holds() {
            var writes = replica.state().service.writes;
            return writes.indexOf(request) == writes.lastIndexOf(request);
        }
    }

    // Goals

    /// Two groups acknowledge the same request.
    record RetryAcrossTheMove(Packet<Reply> first, Packet<Reply> retry) implements Reachable {
        @Override
        public boolean holds() {
            return first.message().request == retry.message().request
                    && !first.message().group.equals(retry.message().group);
        }
    }

    /// The successor of a successor serves, and has a write.
    record MovesTwice(At<Replica> replica, Past past) implements Reachable {
        @Override
        public boolean holds() {
            var it = replica.state();
            return past.serves(replica)
                    && it.predecessor.filter(group -> group.site != 0).isPresent()
                    && !it.service.writes.isEmpty();
        }
    }

    /// A group has started although a later seal in its predecessor's log names another.
    record OperatorsCompete(At<Replica> replica, Logs logs) implements Reachable {
        @Override
        public boolean holds() {
            var it = replica.state();
            return it.predecessor.isPresent()
                    && logs.of(it.predecessor.get()).stream()
                            .anyMatch(e -> e instanceof Seal(var named) && !named.equals(it.group));
        }
    }

    /// A seal names a group whose disks are all lost, so no group will ever serve again.
    record Stranded(Packet<Snapshot> snapshot, Hosts<Replica> all, Past past) implements Reachable {
        @Override
        public boolean holds() {
            var named = snapshot.message().successor;
            return !past.executed.containsKey(named)
                    && all.states()
                            .filter(it -> it.group.site == named.site)
                            .allMatch(it -> it.group.generation > named.generation);
        }
    }
}
