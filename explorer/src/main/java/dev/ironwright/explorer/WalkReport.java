package dev.ironwright.explorer;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/// The result of a random simulation.
///
/// @param verdict the outcome; never [Verdict.Holds], because simulation can miss violations
/// @param shrunkFrom the original number of steps, if the counterexample was shortened
public record WalkReport(
        WalkPlan plan,
        Verdict verdict,
        Lengths lengths,
        Reach reach,
        OptionalInt shrunkFrom,
        Duration elapsed) {

    /// The coverage achieved by a random simulation. Counts of host states and situations above
    /// 100,000 are estimates.
    ///
    /// @param hostStates the number of distinct host states, summed over all hosts
    /// @param localSteps a lower bound on the number of distinct host transitions taken
    /// @param actions how often each action was taken, by type name, including zero counts
    /// @param goals the names of the reached goals
    /// @param situations the number of distinct situations, or 0 if no walk restarted from one
    public record Reach(
            long hostStates,
            long localSteps,
            Map<String, Long> actions,
            List<String> goals,
            long situations) {

        public Reach {
            actions = Collections.unmodifiableMap(new LinkedHashMap<>(actions));
            goals = List.copyOf(goals);
        }
    }

    /// Statistics on the lengths of simulated executions, measured in states.
    ///
    /// @param walks the number of executions
    /// @param states the total number of states in all executions
    /// @param longest includes the states before a restart, which the other figures omit
    public record Lengths(long walks, long states, int shortest, int longest) {

        public static final Lengths NONE = new Lengths(0, 0, 0, 0);

        /// Returns these statistics with one more execution of the given length.
        public Lengths and(int walkLength) {
            return new Lengths(
                    walks + 1,
                    states + walkLength,
                    walks == 0 ? walkLength : Math.min(shortest, walkLength),
                    Math.max(longest, walkLength));
        }

        /// Returns the total number of steps in all executions.
        public long steps() {
            return states - walks;
        }

        public double mean() {
            return walks == 0 ? 0 : (double) states / walks;
        }
    }
}
