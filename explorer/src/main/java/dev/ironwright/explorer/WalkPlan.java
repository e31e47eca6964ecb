package dev.ironwright.explorer;

/// The options of a random simulation.
///
/// @param seed the random seed
/// @param walks the number of executions to simulate
/// @param maxDepth the maximum number of states per execution
/// @param deadlock whether to report deadlocks
/// @param choice the strategy for choosing among enabled steps
public record WalkPlan(long seed, int walks, int maxDepth, boolean deadlock, Choice choice) {

    /// The strategy by which a random simulation chooses among enabled steps.
    public enum Choice {
        /// Every second walk favours the steps taken least often so far. The others use
        /// [#UNIFORM], because a rare execution may consist of common steps.
        GUIDED,
        /// All enabled steps are equally likely.
        UNIFORM
    }

    public WalkPlan {
        requireAtLeastOne("walks", walks);
        requireAtLeastOne("max-depth", maxDepth);
    }

    private static void requireAtLeastOne(String optionName, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(optionName + " must be at least 1, but is " + value);
        }
    }
}
