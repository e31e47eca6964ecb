package dev.ironwright.protocols.grading;

/// A property-based test of the actions that a student submits. It generates an input, runs the
/// student's code on it, and states what safety requires of the result. The inputs can be far
/// larger than those that an exhaustive search reaches.
///
/// Declare it as a record without components, and list it under `rules` in `lab.json`.
///
/// ```java
/// record OnlyTheHolderGrants() implements RuleCheck {
///     public void check(Trial trial) {
///         trial.useBounds(new LockLab.Bounds(trial.between(2, 9), 99));
///         var host = trial.pick(trial.hosts(LockLab.Host.class));
///         var step = trial.step(host, new LockLab.Host(false, 0));
///         trial.require(step.sent().isEmpty(), "A host that never held the lock sends nothing.");
///     }
/// }
/// ```
public interface RuleCheck {

    /// Runs one trial. All random choices must come from the argument.
    void check(Trial trial);

    /// Returns the number of trials to run.
    default int trialCount() {
        return 2_000;
    }
}
