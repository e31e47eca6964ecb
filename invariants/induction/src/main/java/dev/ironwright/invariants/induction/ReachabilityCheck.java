package dev.ironwright.invariants.induction;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.moves.Moves;
import dev.ironwright.protocols.model.MistakeException;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Confirms that a reachable state reproduces a counterexample to induction, by executing the
/// action from it. Thread-safe.
///
/// Matching the counterexample's pattern is not sufficient: the required packet may not be at
/// the head of its queue, or may lack a second copy.
final class ReachabilityCheck {

    private final StateSpace space;
    private final List<String> invariants;
    private final Stepper stepper;
    private final StateClaims claims;

    ReachabilityCheck(StateSpace space, InductionRequest question) {
        this.space = space;
        invariants = question.invariants();
        stepper = new Stepper(space.instance());
        claims = new StateClaims(space.instance());
    }

    /// True when one of the invariants is false of this reached state, or after the step from it.
    synchronized boolean shows(GlobalState state, ClaimQuery ask) {
        try {
            return isFalse(state, invariants::contains)
                    || ask.action().isEmpty() && isFalse(state, ask.claim()::equals)
                    || step(state, ask).isPresent();
        } catch (MistakeException _) {
            // A claim or a step of the model fails in a reached state: no good state, either.
            return true;
        }
    }

    /// A trace to such a state, and on by the step where that is what shows it.
    synchronized Trace on(Trace trace, ClaimQuery ask) {
        try {
            return step(trace.last(), ask).map(trace::then).orElse(trace);
        } catch (MistakeException _) {
            return trace;
        }
    }

    private Optional<Trace.Transition> step(GlobalState state, ClaimQuery ask) {
        if (ask.action().isEmpty()) {
            return Optional.empty();
        }
        return stepper.successors(state).stream()
                .filter(next -> isOf(next.step(), ask.action().orElseThrow()))
                .filter(next -> isBroken(next.after(), ask.claim()))
                .findFirst();
    }

    private boolean isBroken(GlobalState after, String claim) {
        return claim.equals(InductionReport.TYPES)
                ? !space.contains(after)
                : isFalse(after, claim::equals);
    }

    private boolean isFalse(GlobalState state, Predicate<String> which) {
        return claims.violations(new Trace(state, List.of())).stream()
                .anyMatch(violation -> which.test(violation.property()));
    }

    private static boolean isOf(Step step, String action) {
        return switch (step) {
            case Step.Taken taken -> taken.action().getClass().getSimpleName().equals(action);
            case Step.Shared(var shared) -> shared.getClass().getSimpleName().equals(action);
            case Step.Drop _ -> action.equals(Moves.LOSS);
            case Step.Environmental _ -> false;
        };
    }
}
