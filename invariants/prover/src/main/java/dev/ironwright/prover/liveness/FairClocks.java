package dev.ironwright.prover.liveness;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Value;

/// The fairness of ticks.
///
/// @param areFair the condition that the setup declares it, and no assumed constraint limits it
/// @param stopAtLastTick the condition that the setup declares `assumeLastTick`
record FairClocks(TransitionSystem system, Term areFair, Term stopAtLastTick) {
    static final String NAME = "fair clocks";
    static final String RULE =
            "A clock must tick only with fairClocks and a positive skew. An assumed Constraint may"
                    + " stop it, and assumeLastTick stops it at the last tick.";

    /// Returns true only if fairness forces another tick of a host's clock. A positive skew never
    /// blocks the slowest clock, so it blocks no clock forever.
    Term forceTick(SymbolicState state, Value host) {
        var layout = system.layout();
        if (layout.clocks().isEmpty()) {
            return Terms.FALSE;
        }
        var limits = layout.clocks().get();
        var isBeforeLastTick = Terms.less(system.tickOf(state, host), limits.lastTick());
        return Terms.and(
                areFair,
                layout.hosts().contains(host),
                limits.allowTicks(),
                Terms.implies(stopAtLastTick, isBeforeLastTick));
    }
}
