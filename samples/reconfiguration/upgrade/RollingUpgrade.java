import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.*;

/// A replicated service replaces its state machine while its servers restart one at a time.
///
/// Consensus is abstract: the group has one append-only log, which its replicas execute in order
/// and with any lag. A replica's jar has the old machine, the new one, or both, and the replica may
/// restart with another jar at any time. The example is a balance, which the old machine counts in
/// euros and the new one in cents.
///
/// **Why it is safe.** The state names its machine, and only an `Upgrade` entry changes that name.
/// The next state therefore depends on the state and the entry, but never on the jar. A jar decides
/// only whether its replica can take a step: a replica that lacks a machine stops, and waits for
/// another jar. The rule includes an empty disk, whose state is the first one of the *old* machine,
/// whichever jar finds it.
public final class RollingUpgrade implements Protocol<RollingUpgrade.Bounds> {

    /// @param slots the capacity of the log
    record Bounds(
            @Default("2") @Range(min = 1) int replicas, @Default("3") @Range(min = 1) int slots) {}

    // State

    enum Machine {
        OLD,
        NEW
    }

    enum Jar {
        OLD,
        BOTH,
        NEW;

        boolean has(Machine machine) {
            return this == BOTH || (this == OLD) == (machine == Machine.OLD);
        }
    }

    sealed interface Entry {}

    /// A command that deposits one euro. It fails unless its version is the state's.
    record Deposit(Machine version) implements Entry {}

    record Upgrade() implements Entry {}

    record Log(List<Entry> entries) {}

    record State(Machine machine, int balance) {
        static State first() {
            return new State(Machine.OLD, 0);
        }

        State after(Entry entry) {
            return switch (entry) {
                case Deposit(var version) when version != machine -> this;
                case Deposit _ -> new State(machine, balance + (machine == Machine.OLD ? 1 : 100));
                case Upgrade _ -> migrated();
            };
        }

        State migrated() {
            if (machine == Machine.NEW) return this;
            return new State(Machine.NEW, 100 * balance);
        }
    }

    /// @param executed the number of entries whose effect the state has
    record Replica(Jar jar, int executed, State state) {}

    // Messages

    record Snapshot(int executed, State state) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        var start = new Replica(Jar.OLD, 0, State.first());
        return new Setup()
                .hosts(Replica.class, bounds.replicas, _ -> Outcome.to(start))
                .shared(new Log(List.of()))
                .ghost(new Past(List.of(State.first())))
                .mayStop();
    }

    // Actions

    /// A client of either version submits a command, before or after the upgrade.
    record Submit(Machine version, Bounds bounds) implements HostSharedAction<Replica, Log> {
        @Override
        public Outcome<Replica> step(Replica self, Log log, Local at) {
            if (log.entries.size() >= bounds.slots) return skip("the log is full");
            return to(self).write(new Log(append(log.entries, new Deposit(version))));
        }
    }

    /// An operator submits the upgrade, perhaps repeatedly, and whichever jars are installed.
    record SubmitUpgrade(Bounds bounds) implements HostSharedAction<Replica, Log> {
        @Override
        public Outcome<Replica> step(Replica self, Log log, Local at) {
            if (log.entries.size() >= bounds.slots) return skip("the log is full");
            return to(self).write(new Log(append(log.entries, new Upgrade())));
        }
    }

    record Execute() implements HostSharedAction<Replica, Log> {
        @Override
        public Outcome<Replica> step(Replica self, Log log, Local at) {
            if (self.executed >= log.entries.size()) return skip("has executed the whole log");
            if (!self.jar.has(self.state.machine)) return skip("waits for a transferred state");
            var next = self.state.after(log.entries.get(self.executed));
            if (!self.jar.has(next.machine)) return skip("stops before the upgrade");
            return to(new Replica(self.jar, self.executed + 1, next));
        }
    }

    record Restart(Jar jar) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (!jar.has(self.state.machine)) return skip("the jar lacks the stored machine");
            return to(new Replica(jar, self.executed, self.state));
        }
    }

    /// A server with an empty disk and any jar takes the place of a replica.
    @Fault
    record Replace(Jar jar) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            return to(new Replica(jar, 0, State.first()));
        }
    }

    record Offer() implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (self.executed == 0) return skip("has executed nothing");
            return to(self).broadcast(at.peers(), new Snapshot(self.executed, self.state));
        }
    }

    record Install() implements Receive<Replica, Snapshot> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Snapshot> in, Local at) {
            if (in.message().executed <= self.executed) return skip("is not behind");
            var state = in.message().state;
            if (!self.jar.has(state.machine)) return skip("the jar lacks the transferred machine");
            return to(new Replica(self.jar, in.message().executed, state));
        }
    }

    // Claims

    /// For each position of the log, the state of the first replica that reached it.
    record Past(List<State> states) implements HostGhost<Past, Replica> {
        @Override
        public Past after(HostStep step, Change<Replica> change) {
            var it = change.after();
            return it.executed == states.size() ? new Past(append(states, it.state)) : this;
        }
    }

    /// Replicas at the same position of the log have the same state.
    record ReplicasAgree(At<Replica> one, At<Replica> other) implements Invariant {
        @Override
        public boolean holds() {
            Replica a = one.state(), b = other.state();
            return a.executed != b.executed || a.state.equals(b.state);
        }
    }

    /// A replica that is ready to execute an entry does so with the same machine as the first
    /// replica that reached this entry.
    record OneMachinePerEntry(At<Replica> replica, Past past) implements Invariant {
        @Override
        public boolean holds() {
            var it = replica.state();
            return it.state.machine == past.states.get(it.executed).machine;
        }
    }

    /// A replica has the machine of its state, unless its disk is still empty.
    record JarHasTheMachine(At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            var it = replica.state();
            return it.executed == 0 || it.jar.has(it.state.machine);
        }
    }

    // Goals

    /// All replicas have only the new machine, and deposits of both versions have taken effect.
    record UpgradeCompletes(Hosts<Replica> all) implements Reachable {
        @Override
        public boolean holds() {
            return all.states().allMatch(it -> it.jar == Jar.NEW && it.state.balance == 200);
        }
    }

    /// A replica with the old jar waits before the upgrade, while another has passed it.
    record OldJarWaits(At<Replica> old, At<Replica> ahead, Log log) implements Reachable {
        @Override
        public boolean holds() {
            var it = old.state();
            return it.jar == Jar.OLD
                    && it.executed < ahead.state().executed
                    && log.entries.get(it.executed) instanceof Upgrade;
        }
    }

    /// A command of the old version follows the upgrade, and has no effect.
    record OldCommandFails(At<Replica> replica, Log log) implements Reachable {
        @Override
        public boolean holds() {
            var it = replica.state();
            return log.entries.equals(List.of(new Upgrade(), new Deposit(Machine.OLD)))
                    && it.executed == 2
                    && it.state.balance == 0;
        }
    }
}
