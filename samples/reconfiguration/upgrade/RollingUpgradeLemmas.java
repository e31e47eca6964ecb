import dev.ironwright.protocols.*;

import java.util.stream.IntStream;

/// The lemmas with which `prove` shows the claims of [RollingUpgrade] for all sizes.
@ProofOnly
@Theorem(
        value = {
            RollingUpgrade.ReplicasAgree.class,
            RollingUpgrade.OneMachinePerEntry.class,
            RollingUpgrade.JarHasTheMachine.class
        },
        guesses = false)
interface RollingUpgradeLemmas {

    /// Whether this is the recorded state at this position.
    static boolean isRecorded(int position, RollingUpgrade.State state, RollingUpgrade.Past past) {
        var states = past.states();
        return 0 <= position && position < states.size() && states.get(position).equals(state);
    }

    /// The log alone determines the recorded states.
    record PastFollowsTheLog(RollingUpgrade.Past past, RollingUpgrade.Log log)
            implements Invariant {
        @Override
        public boolean holds() {
            return isRecorded(0, RollingUpgrade.State.first(), past)
                    && past.states().size() <= log.entries().size() + 1
                    && IntStream.range(0, past.states().size() - 1).allMatch(this::follows);
        }

        private boolean follows(int slot) {
            var next = past.states().get(slot).after(log.entries().get(slot));
            return past.states().get(slot + 1).equals(next);
        }
    }

    record ReplicaIsRecorded(At<RollingUpgrade.Replica> replica, RollingUpgrade.Past past)
            implements Invariant {
        @Override
        public boolean holds() {
            return isRecorded(replica.state().executed(), replica.state().state(), past);
        }
    }

    record SnapshotIsRecorded(Packet<RollingUpgrade.Snapshot> packet, RollingUpgrade.Past past)
            implements Invariant {
        @Override
        public boolean holds() {
            return isRecorded(packet.message().executed(), packet.message().state(), past);
        }
    }
}
