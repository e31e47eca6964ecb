package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Report;
import dev.ironwright.operations.prove.LivenessSection;
import dev.ironwright.operations.prove.ProofCaveats;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.prove.ProofInference;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.prover.OpenObligation;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.validation.SolverCounterexample;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The output of `prove --format json`.
///
/// @param model This is the name of the model, as it was given on the command line.
/// @param verdict The verdict is one that `--expect` accepts, or `solver-unavailable`.
/// @param message This text states the verdict.
/// @param doubts These are the known reasons why the proof may be false. Unless it is
///     accepted, a doubt other than `tested-contract` makes the verdict `unknown`, and removes
///     its claims from `proved`.
/// @param proved These claims are proved without a contract that is only tested.
/// @param provedAssumingContracts These claims are proved, but rest on a tested contract.
/// @param contracts The proof uses these contracts.
/// @param brokenContract If the verdict is `broken-contract`, this describes the contract.
/// @param unprovedContract This is present if the verdict is `unknown` because a contract with
///     `@Proof` is not proved.
/// @param omitted The keys are the claims that the proof does not cover, and the values are
///     the reasons.
/// @param falseInSamples These claims were not requested, and a sampled state violates them.
/// @param vacuousInCheck These proved claims held only vacuously in the short check.
/// @param parameters These texts state the values of the bounds that the proof covers.
/// @param assumptions These texts state what the proof assumes.
/// @param generatedInvariants These invariants were guessed and proved.
/// @param trusted The proof trusts these parts.
/// @param inference After a lemma search, or with `--infer`, this is the search's result.
/// @param openObligations The solver left these obligations open.
/// @param unsupportedConstructs The prover rejected these constructs.
/// @param liveness This is present if the solver attempted a liveness claim.
/// @param assumedLemmas The verdict `conditional` assumes these invariants.
/// @param livenessAssumptions A proved or `conditional` verdict rests on these `@Assumed`
///     records.
/// @param warnings These are the warnings of the short check and about the sources.
/// @param validatedAt The translation was compared with the compiled model at these bounds.
/// @param comparisons This is the number of those comparisons.
/// @param obligations This number of obligations were proved.
/// @param solverCalls This is the number of solver queries.
/// @param seconds The work took this number of seconds.
/// @param safetyProof If the liveness claims need other bounds than the safety claims, the other
///     keys describe their separate proof. This is then the proof of the safety claims, which has
///     succeeded.
public record ProofJson(
        String model,
        String verdict,
        String message,
        List<DoubtJson> doubts,
        List<String> proved,
        List<String> provedAssumingContracts,
        List<ContractJson> contracts,
        Optional<FailedContractJson> brokenContract,
        Optional<FailedContractJson> unprovedContract,
        Map<String, String> omitted,
        List<String> falseInSamples,
        List<String> vacuousInCheck,
        List<String> parameters,
        List<String> assumptions,
        List<String> generatedInvariants,
        List<String> trusted,
        @Nullable InferredLemmasJson inference,
        FailureDetails failureDetails,
        List<OpenObligationJson> openObligations,
        List<UnsupportedJson> unsupportedConstructs,
        Optional<LivenessProofJson> liveness,
        List<String> assumedLemmas,
        List<LivenessJson.AssumptionJson> livenessAssumptions,
        List<WarningJson> warnings,
        List<String> validatedAt,
        int comparisons,
        int obligations,
        int solverCalls,
        double seconds,
        Optional<ProofJson> safetyProof) {

    /// The keys that explain a failed proof. Each is null unless it applies to the verdict.
    ///
    /// @param openObligation If the proof failed, this obligation was not proved.
    /// @param violation If the verdict is `violated`, this is the counterexample.
    /// @param induction If the verdict is `not-inductive`, this is the output of `induct` at
    ///     the bounds of the counterexample. It is null if only the solver found one.
    /// @param undecided If the proof is undecided, this gives the cause.
    /// @param unsupported This is the first construct that the prover rejected, if there is
    ///     one.
    record FailureDetails(
            @Nullable ObligationJson openObligation,
            @Nullable CounterexampleJson violation,
            @Nullable InductionJson induction,
            @Nullable UndecidedJson undecided,
            @Nullable UnsupportedJson unsupported)
            implements Json.InlinedSection {}

    /// The result of a search for lemmas.
    ///
    /// @param lemmas These lemmas were found and proved.
    /// @param attempts The proof was attempted with this number of different sets of lemmas.
    /// @param why If the search failed, this is the reason.
    /// @param failsAt This list is always empty.
    /// @param obstacle If the search failed, no lemma closes this obligation.
    record InferredLemmasJson(
            List<InferenceJson.LemmaJson> lemmas,
            int attempts,
            @Nullable String why,
            List<InferenceJson.FailureJson> failsAt,
            @Nullable OpenObligationJson obstacle) {
        static InferredLemmasJson of(String modelName, ProofInference inference) {
            return new InferredLemmasJson(
                    Json.mapToList(
                            inference.lemmas(), it -> InferenceJson.lemmaJson(modelName, it)),
                    inference.search().attemptCount(),
                    inference.search().failureReason().orElse(null),
                    List.of(),
                    inference
                            .search()
                            .obstacle()
                            .map(it -> OpenObligationJson.of(modelName, it))
                            .orElse(null));
        }
    }

    /// An obligation of a proof.
    ///
    /// @param claim This is the claim to prove. It is null for the absence of errors.
    /// @param action This is the action. It is null for the initial states, `(implication)`
    ///     for `followsFrom`, and `(liveness)` for a liveness claim.
    record ObligationJson(@Nullable String claim, @Nullable String action) {
        static ObligationJson of(OpenObligation obligation) {
            return new ObligationJson(
                    obligation.claimName().orElse(null), obligation.actionName().orElse(null));
        }
    }

    /// An obligation that the solver left open.
    ///
    /// @param claim This is the claim to prove. It is null for the absence of errors.
    /// @param action This is the action. It is null for the initial states, `(implication)`
    ///     for `followsFrom`, and `(liveness)` for a liveness claim.
    /// @param answer The solver's answer is `sat`, `resource-limit` or `unknown`.
    /// @param counterexample This is the solver's counterexample, if it has one.
    /// @param failedCheck This text states the conjunct or loop invariant that is to blame, if
    ///     that is known.
    /// @param loops The solver knows the loops at these locations only by their invariants.
    record OpenObligationJson(
            @Nullable String claim,
            @Nullable String action,
            String answer,
            @Nullable SolverCounterexampleJson counterexample,
            @Nullable String failedCheck,
            List<String> loops) {
        static OpenObligationJson of(String modelName, ProofFindings.Failure failure) {
            var claim = failure.obligation().claimName();
            return new OpenObligationJson(
                    claim.orElse(null),
                    failure.obligation().actionName().orElse(null),
                    failure.answer().label(),
                    failure.counterexample()
                            .map(it -> SolverCounterexampleJson.of(modelName, claim.orElse(""), it))
                            .orElse(null),
                    failure.failedCheck().orElse(null),
                    failure.loops());
        }
    }

    /// A counterexample of the solver, which may be unreachable.
    ///
    /// @param confirmed This is true if the compiled model reproduces the failure.
    /// @param bounds The keys are the model's bounds, and each has its typed value.
    /// @param tuple These are the components for which the claim is false, by name. Hosts
    ///     appear as their names, and bounds and ghost variables are omitted.
    /// @param error If the step or the claim fails in the compiled model, this is the error's
    ///     message.
    /// @param trace This trace, in the Informal Trace Format, has the state and any step from
    ///     it.
    record SolverCounterexampleJson(
            boolean confirmed,
            JsonObject bounds,
            @Nullable Map<String, JsonElement> tuple,
            @Nullable String error,
            JsonObject trace) {
        static SolverCounterexampleJson of(
                String modelName, String claimName, SolverCounterexample counterexample) {
            var instance = counterexample.size().instance();
            return new SolverCounterexampleJson(
                    counterexample.isConfirmed(),
                    ModelJsonEncoder.encodeBounds(instance),
                    counterexample
                            .violatedClaim()
                            .map(it -> ModelJsonEncoder.encodeBinding(it, instance))
                            .orElse(null),
                    counterexample.error().map(Mistake::what).orElse(null),
                    ModelJsonEncoder.encodeTrace(
                            modelName,
                            instance,
                            "not-inductive",
                            counterexample.trace(),
                            claimName));
        }
    }

    /// A reachable violation.
    ///
    /// @param bounds The keys are the model's bounds, and each has its typed value.
    /// @param trace This is the counterexample, in the Informal Trace Format.
    /// @param error If the model failed, this describes the error.
    record CounterexampleJson(
            JsonObject bounds,
            VerdictJson.ClaimSubject subject,
            @Nullable JsonObject trace,
            Optional<ErrorJson> error) {

        static CounterexampleJson of(String modelName, Report search, Sources sources) {
            var verdict = search.verdict();
            var instance = search.instance();
            var subject = VerdictJson.ClaimSubject.of(verdict, instance);
            var claimName = Objects.requireNonNullElse(subject.property(), "");
            return new CounterexampleJson(
                    ModelJsonEncoder.encodeBounds(instance),
                    subject,
                    verdict.counterexample()
                            .map(trace ->
                                    ModelJsonEncoder.encodeTrace(
                                            modelName, instance, verdict.label(), trace, claimName))
                            .orElse(null),
                    ErrorJson.of(verdict, sources));
        }
    }

    /// A contract that is broken or not proved.
    ///
    /// @param name This is the name of the contract.
    /// @param problem This text states the problem.
    /// @param file The problem is in this file.
    /// @param line The problem is at this line.
    record FailedContractJson(String name, String problem, String file, int line) {
        static Optional<FailedContractJson> of(
                ProofDocument document, Class<?> contract, String problem) {
            return document.unsupportedLocation()
                    .map(it ->
                            new FailedContractJson(
                                    contract.getSimpleName(),
                                    problem,
                                    it.file().name(),
                                    it.firstLine()));
        }
    }

    /// Why a proof is undecided.
    ///
    /// @param cause The cause is `solver`, `time-limit`, `cancelled` or `doubt`.
    /// @param searchedBounds No counterexample was found at these bounds.
    record UndecidedJson(String cause, List<JsonObject> searchedBounds) {
        static UndecidedJson of(ProofOutcome.Undecided undecided) {
            return new UndecidedJson(
                    Json.kebabCaseName(undecided.cause()),
                    Json.mapToList(undecided.searchedInstances(), ModelJsonEncoder::encodeBounds));
        }
    }

    /// A construct that the prover does not support.
    ///
    /// @param construct This text names the construct.
    /// @param file The construct is in this file.
    /// @param line This is its line, or null if that is unknown.
    /// @param remedy This text suggests a replacement, if there is one.
    record UnsupportedJson(
            String construct, String file, @Nullable Integer line, @Nullable String remedy) {

        static UnsupportedJson of(ProofOutcome.Unsupported unsupported, ProofDocument document) {
            return new UnsupportedJson(
                    unsupported.construct(),
                    document.locationOf(unsupported)
                            .map(span -> span.file().name())
                            .orElse(unsupported.file()),
                    unsupported.line() > 0 ? unsupported.line() : null,
                    unsupported.remedy().orElse(null));
        }
    }

    public static ProofJson of(
            String modelName, ProofDocument document, Optional<ProofDocument> safetyProof) {
        var report = document.proofReport();
        var statistics = report.statistics();
        var findings = report.findings();
        var caveats = ProofCaveats.of(report);
        var voiding = document.voidingDoubts();
        var proved =
                Values.filter(
                        report.provedClaims(),
                        name ->
                                voiding.stream()
                                        .noneMatch(it ->
                                                it.claims().isEmpty()
                                                        || it.claims().contains(name)));
        return new ProofJson(
                modelName,
                document.verdictLabel(),
                document.verdictSentence().toString(),
                DoubtJson.of(document.doubts(), document.acceptedKinds()),
                Values.filter(proved, it -> report.testedContractsOf(it).isEmpty()),
                Values.filter(proved, it -> !report.testedContractsOf(it).isEmpty()),
                Json.mapToList(findings.contracts(), ContractJson::of),
                report.outcome() instanceof ProofOutcome.BrokenContract it
                        ? FailedContractJson.of(document, it.contract(), it.problem())
                        : Optional.empty(),
                report.outcome() instanceof ProofOutcome.UnprovedContract it
                        ? FailedContractJson.of(document, it.contract(), it.reason())
                        : Optional.empty(),
                report.omittedClaims(),
                caveats.falseClaims(),
                vacuousClaims(document),
                report.parameters(),
                report.assumptions(),
                report.generatedInvariants(),
                report.trustedParts(),
                document.inference().map(it -> InferredLemmasJson.of(modelName, it)).orElse(null),
                failureDetails(modelName, document),
                Json.mapToList(findings.failures(), it -> OpenObligationJson.of(modelName, it)),
                Json.mapToList(findings.unsupported(), it -> UnsupportedJson.of(it, document)),
                LivenessProofJson.of(modelName, report),
                report.outcome() instanceof ProofOutcome.Conditional it
                        ? it.assumedNames()
                        : List.of(),
                LivenessProofJson.assumptionsJson(LivenessSection.assumptionsOf(report)),
                WarningJson.of(document.checkWarnings(), document.loadedModel().warnings()),
                statistics.validatedBounds(),
                statistics.comparisonCount(),
                statistics.obligationCount(),
                statistics.solverCallCount(),
                Json.toSeconds(statistics.elapsed()),
                safetyProof.map(it -> of(modelName, it, Optional.empty())));
    }

    /// Includes the claims that only an incomplete check suggests to be vacuous.
    private static List<String> vacuousClaims(ProofDocument document) {
        return Stream.concat(
                        ProofCaveats.of(document.proofReport()).unexercisedClaims().stream(),
                        document.doubts().stream()
                                .filter(it -> it.kind() == Doubt.Kind.VACUOUS)
                                .flatMap(it -> it.claims().stream()))
                .distinct()
                .toList();
    }

    private static FailureDetails failureDetails(String modelName, ProofDocument document) {
        var outcome = document.proofReport().outcome();
        Optional<OpenObligation> openObligation =
                switch (outcome) {
                    case ProofOutcome.Violated it -> Optional.of(it.obligation());
                    case ProofOutcome.NotInductive it -> Optional.of(it.obligation());
                    case ProofOutcome.Undecided it -> it.obligation();
                    default -> Optional.empty();
                };
        return new FailureDetails(
                openObligation.map(ObligationJson::of).orElse(null),
                outcome instanceof ProofOutcome.Violated it
                        ? CounterexampleJson.of(
                                modelName, it.search(), document.loadedModel().sources())
                        : null,
                outcome instanceof ProofOutcome.NotInductive it
                        ? it.induction()
                                .map(report -> InductionJson.of(modelName, report))
                                .orElse(null)
                        : null,
                switch (outcome) {
                    case ProofOutcome.Undecided it -> UndecidedJson.of(it);
                    case ProofOutcome.UnprovedContract _ -> new UndecidedJson("solver", List.of());
                    case ProofOutcome.Proved _ when !document.voidingDoubts().isEmpty() ->
                            new UndecidedJson("doubt", List.of());
                    default -> null;
                },
                outcome instanceof ProofOutcome.Unsupported it
                        ? UnsupportedJson.of(it, document)
                        : null);
    }
}
