package dev.ironwright.invariants;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.explorer.tables.Values;
import dev.ironwright.invariants.BrokenClaim.FailingTuple;
import dev.ironwright.invariants.claims.FalseTuple;
import dev.ironwright.invariants.claims.SlowClaimException;
import dev.ironwright.invariants.claims.monitor.Claims;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Evaluates a protocol's claims on individual states and steps, for replay and simulation. Use
/// [Checker] for an exhaustive search. This class is not thread-safe.
///
/// ```java
/// var claims = new StateClaims(instance);
/// Optional<String> violated = claims.violation(trace.last()).map(Violation::property);
/// ```
public final class StateClaims {

    private final Tables tables;
    private final Values values;
    private final Claims claims;

    /// The name of a violated claim, and an instance of its record that evaluates to false.
    public record Violation(String property, Claim tuple) {}

    /// Creates an evaluator for the claims of an instance.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if a claim is malformed
    public StateClaims(Instance instance) {
        tables = new Tables(instance);
        values = new Values(tables);
        claims = new Claims(tables);
    }

    /// Returns the first invariant, in name order, that the state violates.
    public Optional<Violation> violation(GlobalState state) {
        var stateVector = values.idsOf(state);
        return asViolation(
                claims.stateViolation(Arrival.at(stateVector)), stateVector, stateVector);
    }

    /// Returns the first violated invariant, with a time limit for evaluating all of them.
    ///
    /// @throws SlowClaimException if the limit is exceeded
    public Optional<Violation> violation(GlobalState state, Duration timeout) {
        var stateVector = values.idsOf(state);
        return asViolation(
                claims.stateViolation(Arrival.at(stateVector), timeout), stateVector, stateVector);
    }

    /// Returns the first invariant or refinement that an initial state violates.
    public Optional<Violation> initialViolation(GlobalState state) {
        var stateVector = values.idsOf(state);
        return asViolation(claims.violation(Arrival.at(stateVector)), stateVector, stateVector);
    }

    /// Returns the first step invariant or refinement, in name order, that the step violates.
    public Optional<Violation> stepViolation(GlobalState before, GlobalState after) {
        var from = values.idsOf(before);
        var to = values.idsOf(after);
        return asViolation(claims.stepViolation(Arrival.of(from, to)), from, to);
    }

    /// Returns all claims violated by the last state of a trace, then those violated by its
    /// last step. For a trace without steps, the initial conditions of refinements are checked
    /// instead.
    public List<Violation> violations(Trace trace) {
        var lastState = values.idsOf(trace.last());
        if (trace.transitions().isEmpty()) {
            return asViolations(
                    IntStream.concat(
                            claims.violatedInvariants(lastState),
                            claims.initialRefinementViolations(lastState)),
                    lastState,
                    lastState);
        }
        var before = values.idsOf(trace.states().get(trace.length() - 2));
        var violatedClaims = claims.violatedStepClaims(Arrival.of(before, lastState));
        return asViolations(
                IntStream.concat(claims.violatedInvariants(lastState), violatedClaims),
                before,
                lastState);
    }

    /// Returns the same claims as [#violations], each with its failing tuples and their
    /// diagnoses.
    public List<BrokenClaim> broken(Trace trace) {
        var lastState = values.idsOf(trace.last());
        boolean hasNoSteps = trace.transitions().isEmpty();
        var before = hasNoSteps ? lastState : values.idsOf(trace.states().get(trace.length() - 2));
        var stepViolations =
                hasNoSteps
                        ? claims.initialRefinementViolations(lastState)
                        : claims.violatedStepClaims(Arrival.of(before, lastState));
        return IntStream.concat(claims.violatedInvariants(lastState), stepViolations)
                .mapToObj(claim -> diagnose(claim, claims.failures(claim, before, lastState)))
                .toList();
    }

    private BrokenClaim diagnose(int claim, List<FalseTuple> failingTuples) {
        var listedTuples =
                failingTuples.stream()
                        .limit(BrokenClaim.LISTED)
                        .map(each -> new FailingTuple(each.claim(), diagnoseTuple(claim, each)))
                        .toList();
        return new BrokenClaim(claimName(claim), listedTuples, failingTuples.size());
    }

    private Why diagnoseTuple(int claim, FalseTuple tuple) {
        return claims.invoke(
                claim,
                tuple.claim(),
                "why",
                () -> Explanation.of(tuple.claim(), tuple.candidates()));
    }

    private String claimName(int claim) {
        return tables.instance().model().claims().get(claim).name();
    }

    private List<Violation> asViolations(IntStream violatedClaims, int[] before, int[] after) {
        return violatedClaims
                .mapToObj(claim -> asViolation(claim, before, after))
                .flatMap(Optional::stream)
                .toList();
    }

    /// Returns the names of all reachability goals.
    public List<String> goals() {
        return claims.goalNames();
    }

    /// Returns the names of the goals that the state satisfies.
    public List<String> goalsMet(GlobalState state) {
        return claims.goalsReachedIn(values.idsOf(state));
    }

    private Optional<Violation> asViolation(int claim, int[] before, int[] after) {
        if (claim == Monitor.NONE) {
            return Optional.empty();
        }
        return Optional.of(new Violation(claimName(claim), claims.failure(claim, before, after)));
    }

    /// Maps a trace whose last step violates the named refinement to the specification's states
    /// and steps. Returns empty if the claim is not a refinement.
    public Optional<AbstractRun> beside(String property, Trace trace) {
        var model = tables.instance().model();
        int index = model.claims().indexOf(model.claim(property).orElseThrow());
        return claims.specificationRun(index, trace.states().stream().map(values::idsOf).toList());
    }

    /// Returns true if the state satisfies every constraint.
    public boolean admits(GlobalState state) {
        return claims.admits(Arrival.at(values.idsOf(state)));
    }

    /// Returns the names of the constraints that prune the state.
    public List<String> leavingOut(GlobalState state) {
        var arrival = Arrival.at(values.idsOf(state));
        return claims.constraints().stream()
                .filter(constraint -> claims.breaks(constraint, arrival))
                .map(this::claimName)
                .toList();
    }

    /// Returns true if the model declares the state final, so that it is not a deadlock.
    public boolean isFinal(GlobalState state) {
        return claims.isFinal(values.idsOf(state));
    }
}
