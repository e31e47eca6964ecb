package dev.ironwright.operations.simulate;

import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.simulation.ModelUse;
import dev.ironwright.invariants.liveness.StallReport;

/// The result of the random walks of a simulation, and of its search for stalls.
public record SimulationResult(WalkReport walks, StallReport stalls, ModelUse modelUse) {
    public SimulationResult(WalkReport walks, StallReport stalls) {
        this(walks, stalls, ModelUse.NONE);
    }
}
