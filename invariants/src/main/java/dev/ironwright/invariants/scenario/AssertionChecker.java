package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.StateClaims.Violation;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Labels;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Evaluates a scenario's assertions during replay, and detects unexpected claim violations.
final class AssertionChecker {

    private final Instance instance;
    private final Stepper stepper;
    private final StepResolver resolver;
    private final StateClaims claims;
    private final Set<String> expectedViolations;

    /// @param expectedViolations the claims that may be violated; this object adds to the set
    AssertionChecker(
            Instance instance,
            Stepper stepper,
            StepResolver resolver,
            Set<String> expectedViolations) {
        this.expectedViolations = expectedViolations;
        this.instance = instance;
        this.stepper = stepper;
        this.resolver = resolver;
        claims = new StateClaims(instance);
    }

    /// Returns the failure message of an assertion, or empty if it holds.
    Optional<String> failure(Assertion assertion, Trace trace) {
        var state = trace.last();
        return switch (assertion) {
            case Assertion.OfState stateAssertion -> stateAssertion.failure(state);
            case Assertion.Enabled(var stepPattern) -> checkEnabled(state, stepPattern);
            case Assertion.NotEnabled(var stepPattern, var reason) ->
                    checkDisabled(state, stepPattern, reason);
            case Assertion.Reaches(var goal) -> checkGoal(state, goal);
            case Assertion.Violates(var claim) -> checkViolated(trace, claim);
            case Assertion.Holds(var claim) ->
                    checkClaimExists(claim).or(() -> violation(claim, trace).map(this::text));
            case Assertion.Stuck() -> checkDeadlock(state);
            case Assertion.Finished() ->
                    claims.isFinal(state)
                            ? Optional.empty()
                            : Optional.of("the state is not final");
        };
    }

    private Optional<String> checkEnabled(GlobalState state, StepPattern stepPattern) {
        return switch (resolver.choose(state, stepPattern)) {
            case StepResolver.Choice.One _ -> Optional.empty();
            case StepResolver.Choice.None(var failureReason, var _) ->
                    resolver.enabled(state, stepPattern)
                            ? Optional.empty()
                            : Optional.of(failureReason);
        };
    }

    private Optional<String> checkDisabled(
            GlobalState state, StepPattern stepPattern, Optional<String> reason) {
        var nameError = resolver.findUnknownName(stepPattern);
        if (nameError.isPresent()) {
            return nameError;
        }
        if (resolver.enabled(state, stepPattern)) {
            return Optional.of("the step is enabled");
        }
        var reasons = resolver.reasons(state, stepPattern);
        return reason.isEmpty() || reasons.contains(reason.get())
                ? Optional.empty()
                : Optional.of(
                        "the step is disabled for a different reason: "
                                + String.join("; ", reasons));
    }

    private Optional<String> checkGoal(GlobalState state, String goal) {
        if (!claims.goals().contains(goal)) {
            return Optional.of("unknown goal %s; use one of %s".formatted(goal, claims.goals()));
        }
        var satisfiedGoals = claims.goalsMet(state);
        return satisfiedGoals.contains(goal)
                ? Optional.empty()
                : Optional.of("the goals satisfied in this state are " + satisfiedGoals);
    }

    /// Checks a `violates` assertion, and allows the claim to be violated from then on.
    private Optional<String> checkViolated(Trace trace, String claim) {
        expectedViolations.add(claim);
        return checkClaimExists(claim)
                .or(() ->
                        violation(claim, trace).isPresent()
                                ? Optional.empty()
                                : Optional.of("the claim holds"));
    }

    private Optional<Violation> violation(String claim, Trace trace) {
        return claims.violations(trace).stream()
                .filter(each -> each.property().equals(claim))
                .findFirst();
    }

    private Optional<String> checkClaimExists(String claim) {
        return instance.model().claim(claim).isPresent()
                ? Optional.empty()
                : Optional.of(
                        "unknown claim %s; use one of %s"
                                .formatted(
                                        claim,
                                        instance.model().claims().stream()
                                                .map(ClaimType::name)
                                                .toList()));
    }

    private Optional<String> checkDeadlock(GlobalState state) {
        if (claims.isFinal(state)) {
            return Optional.of("the state is final, so it is not a deadlock");
        }
        long enabled =
                stepper.successors(state).stream().filter(it -> !it.step().isFault()).count();
        return enabled == 0 ? Optional.empty() : Optional.of(enabled + " steps are enabled");
    }

    /// Returns the unexpected violations at the end of the trace. Each claim is reported only
    /// once.
    List<Violation> newViolations(Trace trace) {
        return claims.violations(trace).stream()
                .filter(each -> expectedViolations.add(each.property()))
                .toList();
    }

    /// Formats a violated claim with its arguments.
    String text(Violation violation) {
        return new Labels(instance.bounds().getClass()).of(violation.tuple());
    }
}
