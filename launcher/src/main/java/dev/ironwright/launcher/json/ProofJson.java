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
        double seconds) {

    /// The keys that explain a failed proof. Each is null unless it applies to the verdict.
    record FailureDetails(
            @Nullable ObligationJson openObligation,
            @Nullable CounterexampleJson violation,
            @Nullable InductionJson induction,
            @Nullable UndecidedJson undecided,
            @Nullable UnsupportedJson unsupported)
            implements Json.InlinedSection {}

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

    record ObligationJson(@Nullable String claim, @Nullable String action) {
        static ObligationJson of(OpenObligation obligation) {
            return new ObligationJson(
                    obligation.claimName().orElse(null), obligation.actionName().orElse(null));
        }
    }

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

    record UndecidedJson(String cause, List<JsonObject> searchedBounds) {
        static UndecidedJson of(ProofOutcome.Undecided undecided) {
            return new UndecidedJson(
                    Json.kebabCaseName(undecided.cause()),
                    Json.mapToList(undecided.searchedInstances(), ModelJsonEncoder::encodeBounds));
        }
    }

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

    public static ProofJson of(String modelName, ProofDocument document) {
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
                Json.toSeconds(statistics.elapsed()));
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
