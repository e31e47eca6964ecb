package dev.ironwright.invariants.induction.budget;

/// Unwinds a computation because its time is over, or somebody interrupted it.
///
/// No exception, since code that asks the model takes these for answers of the model.
final class TimeOver extends Error {

    private static final long serialVersionUID = 1;

    TimeOver() {
        super("the time is over", null, false, false);
    }
}
