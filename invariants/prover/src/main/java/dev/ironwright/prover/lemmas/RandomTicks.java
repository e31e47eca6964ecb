package dev.ironwright.prover.lemmas;

import dev.ironwright.explorer.environment.ActionTicks;
import dev.ironwright.invariants.induction.learner.Sort;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.Records;

import java.util.Arrays;
import java.util.SplittableRandom;

/// Advances the clocks of a random walk. As in a proof, they pass the last tick.
///
/// @param limitsSkew whether the proof assumes the skew of the setup
record RandomTicks(StateTable table, SplittableRandom random, boolean limitsSkew) {
    /// One of so many advances is a pause, in which all clocks move, so that timers expire.
    private static final int ADVANCES_PER_PAUSE = 6;

    /// An advance has at most a random power of two ticks, whose exponent is below this one.
    private static final int EXPONENT_LIMIT = 5;

    /// Returns true for one of the instances of an action that differ only in their readings.
    static boolean isRepresentative(BoundAction action) {
        int tick = ActionTicks.requiredTickOf(action);
        return tick == 0 || tick == ActionTicks.ANY_TICK;
    }

    /// Returns a copy of an action that reads this tick.
    static BoundAction withReading(BoundAction bound, int tick) {
        if (ActionTicks.requiredTickOf(bound) == ActionTicks.ANY_TICK) {
            return bound;
        }
        var components = Records.components(bound.type().record());
        var values = new Object[components.size()];
        for (int i = 0; i < values.length; i++) {
            var component = components.get(i);
            boolean isReading =
                    bound.type().parameters().stream()
                            .anyMatch(it ->
                                    it.type() == Clock.class
                                            && it.name().equals(component.getName()));
            Object reading = component.getType() == Clock.class ? new Clock(tick) : tick;
            values[i] = isReading ? reading : Records.get(component, bound.action());
        }
        return new BoundAction(bound.type(), Records.construct(bound.type().record(), values));
    }

    /// Returns the state after some ticks, or the same state if the skew forbids the chosen ones.
    State advance(State state) {
        var limits = table.sizeOf(state).instance().setup().faults().clocks().orElseThrow();
        int skew = limitsSkew ? limits.skew() : Integer.MAX_VALUE;
        var roles = Values.filter(table.sorts(), Sort::isHost);
        var hosts = roles.stream().flatMap(it -> Arrays.stream(state.membersOf(it))).toList();
        if (hosts.isEmpty() || skew == 0) {
            return state;
        }
        boolean isPause = random.nextInt(ADVANCES_PER_PAUSE) == 0;
        var chosen = hosts.get(random.nextInt(hosts.size()));
        int lead =
                table.tickOf(chosen) - hosts.stream().mapToInt(table::tickOf).min().orElseThrow();
        int wanted = 1 + random.nextInt(1 << random.nextInt(EXPONENT_LIMIT));
        int tickCount = isPause ? wanted : Math.clamp(skew - lead, 0, wanted);
        var members = state.copyMembers();
        for (var role : roles) {
            var before = state.membersOf(role);
            for (int i = 0; i < before.length; i++) {
                if (isPause || before[i].equals(chosen)) {
                    var after = table.withTick(before[i], table.tickOf(before[i]) + tickCount);
                    StateTable.replace(members, role, i, after);
                }
            }
        }
        return state.then(members);
    }
}
