package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.operations.generate.CodeVerdict;
import dev.ironwright.operations.generate.ComparisonCoverage;
import dev.ironwright.operations.generate.Gap;
import dev.ironwright.operations.generate.GenerationResult;
import dev.ironwright.operations.generate.Verification;
import dev.ironwright.protocols.generator.internal.ServerTrial;
import dev.ironwright.protocols.generator.internal.equivalence.CodeProof;
import dev.ironwright.reports.Sentence;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The output of `generate --format json`.
public record GenerationJson(
        String model,
        String result,
        String verdict,
        String message,
        List<String> warnings,
        List<String> files,
        List<String> upgrade,
        Optional<SimulationJson> simulation,
        Optional<ComparisonJson> comparison,
        Optional<DifferenceJson> sampledDifference,
        Optional<VerificationJson> verification) {

    record ComparisonJson(
            List<SampleJson> samples,
            List<String> notEnlarged,
            int branches,
            int unreachedBranches,
            List<LineJson> unreachedLines) {
        static ComparisonJson of(ComparisonCoverage coverage) {
            return new ComparisonJson(
                    Json.mapToList(
                            coverage.samples(),
                            it ->
                                    new SampleJson(
                                            it.name(), it.bounds(), it.hostSteps(), it.problem())),
                    coverage.notEnlarged(),
                    coverage.branches(),
                    coverage.unreachedBranches(),
                    Json.mapToList(
                            coverage.unreachedLines(),
                            it ->
                                    new LineJson(
                                            it.file(),
                                            it.line(),
                                            it.source(),
                                            it.branches(),
                                            it.unreached())));
        }
    }

    record SampleJson(
            String name, Map<String, String> settings, long hostSteps, Optional<String> problem) {}

    record LineJson(String file, int line, String source, int branches, int unreached) {}

    record DifferenceJson(
            Map<String, String> settings,
            String step,
            String model,
            String code,
            Optional<JsonObject> trace) {
        static DifferenceJson of(String modelName, GenerationResult.SampledDifference it) {
            var trace =
                    it.trace()
                            .map(walk ->
                                    ModelJsonEncoder.encodeTrace(
                                            modelName,
                                            it.instance(),
                                            "reached",
                                            walk,
                                            Optional.empty()));
            return new DifferenceJson(it.bounds(), it.step(), it.model(), it.code(), trace);
        }
    }

    record SimulationJson(
            int servers,
            long simulatedMillis,
            long steps,
            List<String> requests,
            int answered,
            boolean reachedLimit,
            Optional<String> failure) {

        static Optional<SimulationJson> of(ServerTrial trial) {
            return trial.result()
                    .map(it ->
                            new SimulationJson(
                                    trial.plan().servers().size(),
                                    it.millis(),
                                    it.steps(),
                                    trial.plan().requests(),
                                    it.answered(),
                                    it.reachedLimit(),
                                    it.failure()));
        }
    }

    record VerificationJson(
            List<ClaimJson> claims,
            List<ContractJson> contracts,
            List<String> failures,
            List<DoubtJson> doubts,
            List<String> uncheckedSettings,
            List<String> searchLimits,
            List<String> tested,
            List<String> trusted,
            String summary,
            CodeProofJson codeProof)
            implements Json.InlinedSection {

        static VerificationJson of(
                Verification it, GenerationResult result, List<DoubtJson> doubts) {
            return new VerificationJson(
                    Json.mapToList(it.claims(), ClaimJson::of),
                    Json.mapToList(it.contracts(), ContractJson::of),
                    it.failures(),
                    doubts,
                    it.uncheckedSettings(),
                    it.searchLimits(),
                    it.tested(),
                    it.trusted(),
                    result.summary(),
                    CodeProofJson.of(it.code(), result));
        }
    }

    record CodeProofJson(
            String result,
            List<ObligationJson> obligations,
            List<String> testedEdits,
            List<String> mayWrap,
            List<String> assumptions,
            Optional<CounterexampleJson> counterexample) {
        static CodeProofJson of(CodeVerdict code, GenerationResult result) {
            boolean isRefuted = result.status() == GenerationResult.Status.DIFFERENT;
            return new CodeProofJson(
                    isRefuted ? "refuted" : code.isComplete() ? "proved" : "only-tested",
                    Json.mapToList(
                            code.proof().obligations(),
                            it ->
                                    new ObligationJson(
                                            Json.kebabCaseName(it.kind()),
                                            it.name(),
                                            it.isProved(),
                                            it.gap().map(CodeProof.Gap::reason))),
                    code.testedEdits(),
                    code.proof().wrappingOperations(),
                    code.proof().assumptions(),
                    result.refutation()
                            .map(it ->
                                    new CounterexampleJson(it.where(), it.expected(), it.got())));
        }
    }

    record ObligationJson(String kind, String name, boolean proved, Optional<String> reason) {}

    record CounterexampleJson(String step, String model, String code) {}

    record ClaimJson(
            String name,
            String kind,
            String comment,
            String status,
            String scope,
            String explanation,
            boolean coversServers,
            Optional<String> gap,
            Optional<String> condition) {

        static ClaimJson of(Verification.VerifiedClaim claim) {
            var status = claim.status();
            return new ClaimJson(
                    claim.name(),
                    Json.kebabCaseName(claim.kind()),
                    claim.comment(),
                    Json.kebabCaseName(status.verdict()),
                    status.scope(),
                    status.explanation(),
                    claim.coversServers(),
                    claim.gap().map(Gap::reason),
                    claim.condition());
        }
    }

    public static GenerationJson of(
            String modelName, GenerationResult result, Set<Doubt.Kind> accepted) {
        var document = result.document();
        var doubts = DoubtJson.of(result.doubts(), accepted);
        boolean isInDoubt = !result.hasKnownFailure() && !DoubtJson.areAccepted(doubts);
        return new GenerationJson(
                modelName,
                Json.kebabCaseName(result.status()),
                isInDoubt ? DoubtJson.VERDICT : result.verdict().label(),
                String.join(" ", Json.mapToList(document.conclusion(), Sentence::toString)),
                Json.mapToList(document.warnings(), Sentence::toString),
                result.writtenProject()
                        .map(GenerationResult.WrittenProject::filePaths)
                        .orElse(List.of()),
                result.upgrade(),
                result.trial().flatMap(SimulationJson::of),
                result.coverage().map(ComparisonJson::of),
                result.sampledDifference().map(it -> DifferenceJson.of(modelName, it)),
                result.verification().map(it -> VerificationJson.of(it, result, doubts)));
    }
}
