package dev.ironwright.launcher.json;

import dev.ironwright.invariants.internal.generate.GenerationResult;
import dev.ironwright.invariants.internal.generate.Verification;
import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.protocols.generator.internal.ServerTrial;

import java.util.List;
import java.util.Optional;

/// The output of `generate --format json`.
public record GenerationJson(
        String model,
        String result,
        String message,
        List<String> warnings,
        List<String> files,
        List<String> upgrade,
        Optional<SimulationJson> simulation,
        Optional<VerificationJson> verification) {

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
            List<String> doubts,
            List<String> uncheckedSettings,
            List<String> searchLimits,
            List<String> tested,
            List<String> trusted)
            implements Json.InlinedSection {

        static VerificationJson of(Verification it) {
            return new VerificationJson(
                    Json.mapToList(it.claims(), ClaimJson::of),
                    Json.mapToList(it.contracts(), ContractJson::of),
                    it.failures(),
                    it.doubts(),
                    it.uncheckedSettings(),
                    it.searchLimits(),
                    Verification.TESTED,
                    it.trusted());
        }
    }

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
                    claim.gap(),
                    claim.condition());
        }
    }

    public static GenerationJson of(String modelName, GenerationResult result) {
        var document = result.document();
        return new GenerationJson(
                modelName,
                Json.kebabCaseName(result.status()),
                String.join(" ", Json.mapToList(document.conclusion(), Sentence::toString)),
                Json.mapToList(document.warnings(), Sentence::toString),
                result.writtenProject()
                        .map(GenerationResult.WrittenProject::filePaths)
                        .orElse(List.of()),
                result.upgrade(),
                result.trial().flatMap(SimulationJson::of),
                result.verification().map(VerificationJson::of));
    }
}
