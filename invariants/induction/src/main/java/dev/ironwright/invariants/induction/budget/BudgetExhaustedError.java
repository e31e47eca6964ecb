package dev.ironwright.invariants.induction.budget;

/// Aborts an induction check at a limit or on cancellation. It extends `Error` so that it is
/// not mistaken for an exception thrown by the model.
final class BudgetExhaustedError extends Error {

    private static final long serialVersionUID = 1;

    BudgetExhaustedError() {
        super("the budget is exhausted", null, false, false);
    }
}
