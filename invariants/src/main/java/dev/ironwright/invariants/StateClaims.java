package dev.ironwright.invariants;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.BrokenClaim.FailingTuple;
import dev.ironwright.invariants.claims.FailingBinding;
import dev.ironwright.invariants.claims.SlowClaimException;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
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

    private final Tables transitionTables;
    private final StateVectorCodec stateCodec;
    private final ClaimMonitor claims;

    /// The name of a violated claim, and an instance of its record that evaluates to false.
    public record Violation(String property, Claim tuple) {}

    /// Creates an evaluator for the claims of an instance.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if a claim is malformed
    public StateClaims(Instance instance) {
        transitionTables = new Tables(instance);
        stateCodec = new StateVectorCodec(transitionTables);
        claims = new ClaimMonitor(transitionTables);
    }

    /// Returns the first invariant, in name order, that the state violates.
    public Optional<Violation> violation(GlobalState state) {
        var stateVector = stateCodec.encode(state);
        return asViolation(
                claims.firstViolatedInvariant(Arrival.at(stateVector)), stateVector, stateVector);
    }

    /// Returns the first violated invariant, with a time limit for evaluating all of them.
    ///
    /// @throws SlowClaimException if the limit is exceeded
    public Optional<Violation> violation(GlobalState state, Duration timeout) {
        var stateVector = stateCodec.encode(state);
        return asViolation(
                claims.firstViolatedInvariant(Arrival.at(stateVector), timeout),
                stateVector,
                stateVector);
    }

    /// Returns the first invariant or refinement that an initial state violates.
    public Optional<Violation> initialViolation(GlobalState state) {
        var stateVector = stateCodec.encode(state);
        return asViolation(claims.violation(Arrival.at(stateVector)), stateVector, stateVector);
    }

    /// Returns the first step invariant or refinement, in name order, that the step violates.
    public Optional<Violation> stepViolation(GlobalState stateBefore, GlobalState stateAfter) {
        var vectorBefore = stateCodec.encode(stateBefore);
        var vectorAfter = stateCodec.encode(stateAfter);
        return asViolation(
                claims.stepViolation(Arrival.of(vectorBefore, vectorAfter)),
                vectorBefore,
                vectorAfter);
    }

    /// Returns all claims violated by the last state of a trace, then those violated by its
    /// last step. For a trace without steps, the initial conditions of refinements are checked
    /// instead.
    public List<Violation> violations(Trace trace) {
        var lastStateVector = stateCodec.encode(trace.last());
        if (trace.transitions().isEmpty()) {
            return asViolations(
                    IntStream.concat(
                            claims.violatedInvariants(lastStateVector),
                            claims.initialRefinementViolations(lastStateVector)),
                    lastStateVector,
                    lastStateVector);
        }
        var vectorBefore = stateCodec.encode(trace.states().get(trace.length() - 2));
        var violatedClaims = claims.violatedStepClaims(Arrival.of(vectorBefore, lastStateVector));
        return asViolations(
                IntStream.concat(claims.violatedInvariants(lastStateVector), violatedClaims),
                vectorBefore,
                lastStateVector);
    }

    /// Returns the same claims as [#violations], each with its failing tuples and their
    /// diagnoses.
    public List<BrokenClaim> broken(Trace trace) {
        var lastStateVector = stateCodec.encode(trace.last());
        boolean hasNoSteps = trace.transitions().isEmpty();
        var vectorBefore =
                hasNoSteps
                        ? lastStateVector
                        : stateCodec.encode(trace.states().get(trace.length() - 2));
        var stepViolations =
                hasNoSteps
                        ? claims.initialRefinementViolations(lastStateVector)
                        : claims.violatedStepClaims(Arrival.of(vectorBefore, lastStateVector));
        return IntStream.concat(claims.violatedInvariants(lastStateVector), stepViolations)
                .mapToObj(claimIndex ->
                        diagnoseClaim(
                                claimIndex,
                                claims.failingBindings(claimIndex, vectorBefore, lastStateVector)))
                .toList();
    }

    private BrokenClaim diagnoseClaim(int claimIndex, List<FailingBinding> failingBindings) {
        var listedBindings =
                failingBindings.stream()
                        .limit(BrokenClaim.LISTED)
                        .map(failingBinding ->
                                new FailingTuple(
                                        failingBinding.claim(),
                                        diagnoseBinding(claimIndex, failingBinding)))
                        .toList();
        return new BrokenClaim(claimName(claimIndex), listedBindings, failingBindings.size());
    }

    private Why diagnoseBinding(int claimIndex, FailingBinding failingBinding) {
        return claims.invokeClaimMethod(
                claimIndex,
                failingBinding.claim(),
                "why",
                () ->
                        ViolationDiagnosis.diagnose(
                                failingBinding.claim(), failingBinding.witnessCandidates()));
    }

    private String claimName(int claimIndex) {
        return transitionTables.instance().model().claims().get(claimIndex).name();
    }

    private List<Violation> asViolations(
            IntStream violatedClaims, int[] vectorBefore, int[] vectorAfter) {
        return violatedClaims
                .mapToObj(claimIndex -> asViolation(claimIndex, vectorBefore, vectorAfter))
                .flatMap(Optional::stream)
                .toList();
    }

    /// Returns the names of all reachability goals.
    public List<String> goals() {
        return claims.goalNames();
    }

    /// Returns the names of the goals that the state satisfies.
    public List<String> goalsMet(GlobalState state) {
        return claims.goalsReachedIn(stateCodec.encode(state));
    }

    private Optional<Violation> asViolation(int claimIndex, int[] vectorBefore, int[] vectorAfter) {
        if (claimIndex == Monitor.NONE) {
            return Optional.empty();
        }
        return Optional.of(
                new Violation(
                        claimName(claimIndex),
                        claims.failure(claimIndex, vectorBefore, vectorAfter)));
    }

    /// Maps a trace whose last step violates the named refinement to the specification's states
    /// and steps. Returns empty if the claim is not a refinement.
    public Optional<AbstractRun> beside(String claimName, Trace trace) {
        var model = transitionTables.instance().model();
        int claimIndex = model.claims().indexOf(model.claim(claimName).orElseThrow());
        return claims.specificationTrace(
                claimIndex, trace.states().stream().map(stateCodec::encode).toList());
    }

    /// Returns true if the state satisfies every constraint.
    public boolean admits(GlobalState state) {
        return claims.admits(Arrival.at(stateCodec.encode(state)));
    }

    /// Returns the names of the constraints that prune the state.
    public List<String> leavingOut(GlobalState state) {
        var encodedState = Arrival.at(stateCodec.encode(state));
        return claims.constraints().stream()
                .filter(constraintIndex -> claims.breaks(constraintIndex, encodedState))
                .map(this::claimName)
                .toList();
    }

    /// Returns true if the model declares the state final, so that it is not a deadlock.
    public boolean isFinal(GlobalState state) {
        return claims.isFinal(stateCodec.encode(state));
    }
}
