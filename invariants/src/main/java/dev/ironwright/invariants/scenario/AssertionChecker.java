package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.StateClaims.Violation;
import dev.ironwright.protocols.internal.Spaces;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Labels;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Evaluates a scenario's assertions during replay, and detects unexpected claim violations.
final class AssertionChecker {

    private final Instance modelInstance;
    private final SuccessorGenerator stepper;
    private final StepPatternResolver stepResolver;
    private final StateClaims claimEvaluator;
    private final Set<String> expectedViolatedClaims;

    /// @param expectedViolatedClaims the claims that may be violated; this object adds to the set
    AssertionChecker(
            Instance modelInstance,
            SuccessorGenerator stepper,
            StepPatternResolver stepResolver,
            Set<String> expectedViolatedClaims) {
        this.expectedViolatedClaims = expectedViolatedClaims;
        this.modelInstance = modelInstance;
        this.stepper = stepper;
        this.stepResolver = stepResolver;
        claimEvaluator = new StateClaims(modelInstance);
    }

    /// Returns the failure message of an assertion, or empty if it holds.
    Optional<String> failureMessage(Assertion assertion, Trace trace) {
        var state = trace.last();
        return switch (assertion) {
            case Assertion.StateAssertion condition ->
                    stepResolver
                            .conditions()
                            .findProblem(condition, state)
                            .or(() -> condition.failureMessage(state));
            case Assertion.StepEnabled(var stepPattern) -> checkEnabled(state, stepPattern);
            case Assertion.StepDisabled(var stepPattern, var expectedReason) ->
                    checkDisabled(state, stepPattern, expectedReason);
            case Assertion.ReachesGoal(var goalName) -> checkGoal(state, goalName);
            case Assertion.ViolatesClaim(var claimName) -> checkViolated(trace, claimName);
            case Assertion.ClaimHolds(var claimName) ->
                    checkClaimExists(claimName)
                            .or(() -> findViolation(claimName, trace).map(this::describeViolation));
            case Assertion.Deadlocked() -> checkDeadlock(state);
            case Assertion.InFinalState() ->
                    claimEvaluator.isFinal(state)
                            ? Optional.empty()
                            : Optional.of("the state is not final");
        };
    }

    private Optional<String> checkEnabled(GlobalState state, StepPattern stepPattern) {
        return switch (stepResolver.resolve(state, stepPattern)) {
            case StepPatternResolver.StepResolution.UniqueMatch _ -> Optional.empty();
            case StepPatternResolver.StepResolution.NoUniqueMatch(var failureReason, var _) ->
                    stepResolver.isAnyMatchEnabled(state, stepPattern)
                            ? stepResolver.conditions().findProblem(stepPattern, state)
                            : Optional.of(failureReason);
        };
    }

    private Optional<String> checkDisabled(
            GlobalState state, StepPattern stepPattern, Optional<String> expectedReason) {
        var unknownNameError = stepResolver.unknownNameError(stepPattern);
        if (unknownNameError.isPresent()) {
            return unknownNameError;
        }
        if (stepResolver.isAnyMatchEnabled(state, stepPattern)) {
            return Optional.of("the step is enabled");
        }
        var problem = stepResolver.conditions().findProblem(stepPattern, state);
        if (problem.isPresent()) {
            return problem;
        }
        var disabledReasons = stepResolver.disabledReasons(state, stepPattern);
        var normalizedReasons = disabledReasons.stream().map(Spaces::normalize).toList();
        return expectedReason.isEmpty()
                        || normalizedReasons.contains(Spaces.normalize(expectedReason.get()))
                        || RenamedReasons.currentWordings(
                                        modelInstance.model().type(),
                                        Spaces.normalize(expectedReason.get()))
                                .anyMatch(normalizedReasons::contains)
                ? Optional.empty()
                : Optional.of(
                        "the step is disabled for a different reason: "
                                + String.join("; ", disabledReasons));
    }

    private Optional<String> checkGoal(GlobalState state, String goalName) {
        if (!claimEvaluator.goals().contains(goalName)) {
            return Optional.of(
                    "unknown goal %s; use one of %s".formatted(goalName, claimEvaluator.goals()));
        }
        var satisfiedGoals = claimEvaluator.goalsMet(state);
        return satisfiedGoals.contains(goalName)
                ? Optional.empty()
                : Optional.of("the goals satisfied in this state are " + satisfiedGoals);
    }

    /// Checks a scenario's assertion that the named claim is violated, and returns a failure
    /// message if it is not. Later violations of the claim are treated as expected.
    private Optional<String> checkViolated(Trace trace, String claimName) {
        expectedViolatedClaims.add(claimName);
        return checkClaimExists(claimName)
                .or(() ->
                        findViolation(claimName, trace).isPresent()
                                ? Optional.empty()
                                : Optional.of("the claim holds"));
    }

    private Optional<Violation> findViolation(String claimName, Trace trace) {
        return claimEvaluator.violations(trace).stream()
                .filter(violation -> violation.property().equals(claimName))
                .findFirst();
    }

    private Optional<String> checkClaimExists(String claimName) {
        return modelInstance.model().claim(claimName).isPresent()
                ? Optional.empty()
                : Optional.of(
                        "unknown claim %s; use one of %s"
                                .formatted(
                                        claimName,
                                        modelInstance.model().claims().stream()
                                                .map(ClaimType::name)
                                                .toList()));
    }

    private Optional<String> checkDeadlock(GlobalState state) {
        if (claimEvaluator.isFinal(state)) {
            return Optional.of("the state is final, so it is not a deadlock");
        }
        long enabledStepCount =
                stepper.successors(state).stream().filter(it -> !it.step().isFault()).count();
        return enabledStepCount == 0
                ? Optional.empty()
                : Optional.of(enabledStepCount + " steps are enabled");
    }

    /// Returns the unexpected violations at the end of the trace. Each claim is reported only
    /// once.
    List<Violation> newViolations(Trace trace) {
        return claimEvaluator.violations(trace).stream()
                .filter(violation -> expectedViolatedClaims.add(violation.property()))
                .toList();
    }

    /// Formats a violated claim with its arguments.
    String describeViolation(Violation violation) {
        return new Labels(modelInstance.bounds().getClass()).of(violation.tuple());
    }
}
