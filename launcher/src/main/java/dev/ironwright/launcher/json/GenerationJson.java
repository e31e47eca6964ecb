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

/// The output of `generate --format json`. The keys from `claims` on are absent if the search
/// failed or was cancelled.
///
/// @param model This is the name of the model, as it was given on the command line.
/// @param result The result is `written`, `different`, `unverified` if a requirement is not
///     met, `model-failed`, `servers-failed` or `cancelled`.
/// @param verdict This is the model's verdict, as `--expect` names it, or `in-doubt` if the
///     model has no failure but a doubt is not accepted. A project can be written with any
///     verdict.
/// @param message This text states the conclusion.
/// @param warnings These are the warnings, which include the changes that servers would
///     reject.
/// @param files These files were written.
/// @param upgrade These texts state what the servers will do with the data and clients of the
///     earlier export in the folder.
/// @param simulation If the servers were simulated, this is the result.
/// @param comparison If the code matches the model, this shows how much of it was compared.
/// @param sampledDifference If the code differs from the model in a sample, this shows where.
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

    /// The comparison of code and model beyond the checked bounds.
    ///
    /// @param samples The code was compared with the model in these samples.
    /// @param notEnlarged No sample exceeds the checked values of these bounds.
    /// @param branches The compared code has this number of branches.
    /// @param unreachedBranches The comparison did not reach this number of them.
    /// @param unreachedLines These lines have branches that the comparison did not reach.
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

    /// One sample of the comparison.
    ///
    /// @param name This is the name of the sample.
    /// @param settings These are its bounds, in the syntax of `--set`. They are empty if the
    ///     sample was not taken.
    /// @param hostSteps The sample compared this number of host steps.
    /// @param problem If the sample is incomplete or was not taken, this is the reason.
    record SampleJson(
            String name, Map<String, String> settings, long hostSteps, Optional<String> problem) {}

    /// A line of generated code with a branch that was not reached.
    ///
    /// @param file The line is in this file.
    /// @param line This is the number of the line.
    /// @param source This is the text of the line.
    /// @param branches The line has this number of branches.
    /// @param unreached This number of them were not reached.
    record LineJson(String file, int line, String source, int branches, int unreached) {}

    /// A step in which the code differs from the model.
    ///
    /// @param settings These are the bounds of the sample, in the syntax of `--set`.
    /// @param step This text describes the step.
    /// @param model This is the step's outcome in the model.
    /// @param code This is the step's outcome in the code.
    /// @param trace This trace, in the Informal Trace Format, leads to the step. The key is
    ///     absent if an initial state differs.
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

    /// The simulation of the servers before they are exported.
    ///
    /// @param servers This number of servers were simulated.
    /// @param simulatedMillis The simulation covered this number of simulated milliseconds.
    /// @param steps The servers took this number of steps.
    /// @param requests These are the texts of the client's requests.
    /// @param answered This number of requests got a reply.
    /// @param reachedLimit This is true if the simulation ended at its limit on work.
    /// @param failure If a server failed, this text describes the failure.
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

    /// @param claims Each element gives the status of one claim.
    /// @param contracts The proofs rest on these contracts.
    /// @param failures These are the known violations and errors, at any bounds.
    /// @param doubts These are the known reasons why a claim may be false, or why the code may
    ///     differ from the model.
    /// @param uncheckedSettings These settings of the servers differ from those of the search.
    /// @param searchLimits These constraints limited the search, but do not limit the servers.
    /// @param tested These parts are tested, but not proved.
    /// @param trusted These parts are neither proved nor tested by this export.
    /// @param summary This is the report's `Overall` sentence, or the reason why nothing was
    ///     written.
    /// @param codeProof This is the result of the proof that the code equals the model.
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

    /// The proof that the exported code equals the model.
    ///
    /// @param result The result is `proved`, `only-tested` or `refuted`.
    /// @param obligations These are the obligations of the proof.
    /// @param testedEdits The proof does not cover these edits, which are only tested.
    /// @param mayWrap Arithmetic can wrap around at these places in the code.
    /// @param assumptions The proof makes these assumptions.
    /// @param counterexample This difference is present if only the search for a refutation
    ///     found one.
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

    /// One obligation of the proof of the code.
    ///
    /// @param kind The kind is `action`, `initial-state`, `rollback`, `encapsulation`, `type`
    ///     or `codec`.
    /// @param name This names the subject of the obligation.
    /// @param proved This is true if the obligation is proved.
    /// @param reason If the obligation is not proved, this is the reason.
    record ObligationJson(String kind, String name, boolean proved, Optional<String> reason) {}

    /// A step that refutes the equality of code and model.
    ///
    /// @param step This text describes the step.
    /// @param model This is the step's outcome in the model.
    /// @param code This is the step's outcome in the code.
    record CounterexampleJson(String step, String model, String code) {}

    /// The status of one claim in an export.
    ///
    /// @param name This is the name of the claim.
    /// @param kind This is the kind of the claim, such as `invariant`, `refinement` or `goal`.
    /// @param comment This text comes from the claim's doc comment.
    /// @param status The status is `proved`, `proved-assuming-contracts`, `holds`, `reached`,
    ///     `violated`, `broken-chain`, `not-reached`, `vacuous`, `unknown` or `not-checked`.
    /// @param scope The status applies at these bounds, or under these conditions.
    /// @param explanation This text explains the status.
    /// @param coversServers This is true if the result also applies to the exported servers.
    /// @param gap If the result does not apply to the servers, this is the reason.
    /// @param condition If the result applies to the servers only under a condition, this
    ///     states it.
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
