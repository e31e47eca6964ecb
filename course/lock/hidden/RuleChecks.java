import dev.ironwright.protocols.*;
import dev.ironwright.protocols.grading.RuleCheck;
import dev.ironwright.protocols.grading.Trial;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/// Checks both rules on rings of up to 70 hosts, for up to 70,000 turns.
public interface RuleChecks {

    /// Passes the lock around, and repeats old grants in between. The states come from the submitted
    /// steps, so a host may record its turn in any way.
    record HandOverRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            int hostCount = trial.oneIn(3) ? 1 + trial.magnitude(69) : trial.between(2, 5);
            passLock(trial, hostCount, trial.pick(List.of(6, 15, 45, 300)));
        }

        static void passLock(Trial trial, int hostCount, int lastTurn) {
            trial.useBounds(new LockLab.Bounds(hostCount, lastTurn));
            var hosts = trial.hosts(LockLab.Host.class);
            var states = new ArrayList<LockLab.Host>();
            for (var host : hosts) {
                states.add(new LockLab.Host(host.index() == 0, host.index() == 0 ? 1 : 0));
            }
            var grants = new ArrayList<Packet<LockLab.Grant>>();
            var distinctGrants = new HashSet<Packet<LockLab.Grant>>();
            int takenCount = 0;
            for (int remaining = lastTurn * 8; remaining > 0; remaining--) {
                boolean isInFlight = takenCount < grants.size();
                var host = trial.oneIn(4) ? trial.pick(hosts) : hosts.get(takenCount % hostCount);
                List<Packet<LockLab.Grant>> inbox = List.of();
                if (!grants.isEmpty() && !trial.oneIn(3)) {
                    int oldest = trial.oneIn(2) ? 0 : Math.max(0, grants.size() - 2 * hostCount);
                    var grant = grants.get(trial.between(oldest, grants.size() - 1));
                    inbox = List.of(isInFlight && trial.oneIn(2) ? grants.getLast() : grant);
                    host = inbox.getFirst().destination();
                }
                var state = states.get(host.index());
                var step = trial.step(host, state, inbox);
                var next = step.next();
                states.set(host.index(), next);
                trial.require(next.turn() >= state.turn(), "A host's turn never decreases.");
                if (next.holds() && !state.holds()) {
                    trial.require(
                            isInFlight && inbox.contains(grants.getLast()),
                            "A host takes the lock only with a Grant that it has not used before.");
                    takenCount++;
                }
                for (var grant : step.sent(LockLab.Grant.class)) {
                    if (!distinctGrants.add(grant)) continue;
                    trial.require(
                            state.holds() && !next.holds() && takenCount == grants.size(),
                            "Only the holder sends a new Grant. It sends one, and gives the lock"
                                    + " up.");
                    grants.add(grant);
                    trial.require(
                            grant.message().turn() == grants.size() + 1
                                    && grant.destination().index() == grants.size() % hostCount,
                            "A Grant moves the lock one host and one turn forward.");
                }
            }
            if (takenCount < grants.size()) {
                var grant = grants.getLast();
                requireAccepted(trial, grant, states.get(grant.destination().index()));
            }
        }

        /// Delivers the newest Grant repeatedly, because several actions may be enabled for it.
        private static void requireAccepted(
                Trial trial, Packet<LockLab.Grant> grant, LockLab.Host state) {
            for (int remaining = 50; remaining > 0; remaining--) {
                if (trial.deliver(grant, state).next().holds()) return;
            }
            trial.require(false, "A host takes the lock when the newest Grant arrives.");
        }

        @Override
        public int trialCount() {
            return 200;
        }
    }

    /// Passes the lock around a small ring until the turn no longer fits in 16 bits.
    record LongHandOverRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            HandOverRule.passLock(trial, 3, 70_000);
        }

        @Override
        public int trialCount() {
            return 1;
        }
    }
}
