package dev.ironwright.grader;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.operations.simulate.SimulationOptions;
import dev.ironwright.operations.simulate.SimulationRequest;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// Guided random walks that check a level's safety claims with bounds too large to search.
///
/// @param maxDepth the maximum number of states per walk
record LevelWalks(Map<String, String> bounds, int walkCount, int maxDepth) {

    static final int DEFAULT_COUNT = 200;
    static final int DEFAULT_DEPTH = 100;

    /// Every submission gets the same seed, so a grade is reproducible.
    private static final long SEED = 1;

    LevelWalks {
        bounds = ImmutableMap.copyOf(bounds);
    }

    WalkReport run(Instance instance, Duration timeLimit) {
        var plan = new WalkPlan(SEED, walkCount, maxDepth, true, WalkPlan.Choice.GUIDED);
        return new SimulationRequest(
                        instance, SimulationOptions.of(plan, timeLimit), Optional.empty())
                .run(new Control(), _ -> {});
    }
}
