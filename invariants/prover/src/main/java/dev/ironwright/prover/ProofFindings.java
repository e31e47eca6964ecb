package dev.ironwright.prover;

import dev.ironwright.explorer.Report;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.liveness.LivenessResult;
import dev.ironwright.prover.solver.Answer;
import dev.ironwright.prover.system.AssumedSkew;
import dev.ironwright.prover.validation.CounterexampleReader;
import dev.ironwright.prover.validation.SolverCounterexample;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a proof found besides its outcome.
///
/// @param shortCheck the search that preceded the proof
/// @param failures the open obligations, in the order in which they were attempted
/// @param unsupported the constructs outside the supported subset
/// @param theorem the proved claims that the model's `@Theorem` names
/// @param livenessProofs the arguments, each after those of its lemmas
/// @param livenessFailures the open liveness claims, in the same order
/// @param safetyProof the proof of the safety claims, if only a liveness claim then failed
/// @param contracts the contracts on which the proved claims rest, or those of a failed proof
/// @param fixedBounds the bounds that the request or the model's annotations fix
/// @param requestedClaims the claims that were to be proved, without the lemmas that they name
/// @param sampledClaims the claims of the theorem that were evaluated in a sampled state
/// @param tautologies the requested claims that hold without any invariant or step
/// @param sufficesForExport whether the whole theorem is proved, and an export needs no more
/// @param skew the limit on the difference between clocks, if the proof assumes one
/// @param opaqueCode present if the proof assumes that some code is well behaved
public record ProofFindings(
        Optional<Report> shortCheck,
        List<Failure> failures,
        List<ProofOutcome.Unsupported> unsupported,
        List<ClaimType> theorem,
        List<LivenessResult.Proved> livenessProofs,
        List<LivenessFailure> livenessFailures,
        Optional<ProofReport> safetyProof,
        List<ContractUse> contracts,
        Map<String, String> fixedBounds,
        List<String> requestedClaims,
        List<String> sampledClaims,
        List<String> tautologies,
        boolean sufficesForExport,
        Optional<AssumedSkew> skew,
        Optional<OpaqueAssumption> opaqueCode) {

    /// The assumption that opaque code does not throw, and that its results have the usual forms.
    ///
    /// @param objections for each reason to doubt that, sentences that end with a remedy
    public record OpaqueAssumption(List<String> objections) {}

    /// Why a liveness claim is not proved.
    ///
    /// @param problem a clause that says what was not excluded
    /// @param state a state, perhaps unreachable, that shows the problem
    public record LivenessFailure(
            String claim,
            String problem,
            String advice,
            Optional<CounterexampleReader.ShownState> state) {}

    /// An open obligation, with the solver's answer.
    ///
    /// @param failedCheck a clause that states the loop invariant or the conjunct that is to blame
    /// @param loops the locations of the loops that the solver knows only by their invariants
    public record Failure(
            OpenObligation obligation,
            Answer answer,
            Optional<SolverCounterexample> counterexample,
            boolean dependsOnOpaqueCode,
            Optional<String> failedCheck,
            List<String> loops) {

        public Failure(
                OpenObligation obligation,
                Answer answer,
                Optional<SolverCounterexample> counterexample) {
            this(obligation, answer, counterexample, false, Optional.empty(), List.of());
        }

        Failure withCounterexample(Optional<SolverCounterexample> found) {
            return new Failure(
                    obligation, Answer.SAT, found, dependsOnOpaqueCode, failedCheck, loops);
        }

        Failure withFailedCheck(Optional<String> check) {
            return new Failure(
                    obligation, answer, counterexample, dependsOnOpaqueCode, check, loops);
        }

        /// Returns true if the compiled model fails as the solver predicts.
        public boolean isConfirmed() {
            return counterexample.filter(SolverCounterexample::isConfirmed).isPresent();
        }

        /// Returns true if a step of the compiled model breaks the claim, or a state refutes its implication.
        public boolean breaksClaim() {
            return counterexample
                    .filter(it ->
                            !it.trace().transitions().isEmpty()
                                    || (obligation.isImplication() && it.isConfirmed()))
                    .isPresent();
        }
    }

    public ProofFindings {
        failures = List.copyOf(failures);
        unsupported = List.copyOf(unsupported);
    }

    public ProofFindings(
            Optional<Report> shortCheck,
            List<Failure> failures,
            List<ProofOutcome.Unsupported> unsupported,
            List<ClaimType> theorem,
            List<LivenessResult.Proved> livenessProofs,
            Optional<LivenessFailure> livenessFailure) {
        this(
                shortCheck,
                failures,
                unsupported,
                theorem,
                livenessProofs,
                livenessFailure.stream().toList(),
                Optional.empty(),
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                false,
                Optional.empty(),
                Optional.empty());
    }

    /// Returns the reasons to doubt what the proof assumes about opaque code.
    public List<String> objections() {
        return opaqueCode.map(OpaqueAssumption::objections).orElse(List.of());
    }

    /// Returns the first open liveness claim.
    public Optional<LivenessFailure> livenessFailure() {
        return livenessFailures.stream().findFirst();
    }
}
