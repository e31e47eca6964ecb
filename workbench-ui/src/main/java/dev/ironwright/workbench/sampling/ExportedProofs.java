package dev.ironwright.workbench.sampling;

import dev.ironwright.explorer.Control;
import dev.ironwright.operations.generate.GenerationResult;
import dev.ironwright.operations.generate.Verification;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Values;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.workbench.claims.RepeatableProof;
import dev.ironwright.workbench.run.ConfiguredModel;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// The proofs that the window shows when an export starts.
///
/// @param restored the proofs that the evidence lacks
public record ExportedProofs(ClaimEvidence evidence, List<RepeatableProof> restored) {

    /// Returns the option with which `generate` attempts such proofs.
    public Optional<String> commandLineOption() {
        if (evidence.provesLiveness()
                || restored.stream().anyMatch(RepeatableProof::provesLiveness)) {
            return Optional.of("--liveness");
        }
        return evidence.proofs().isEmpty() && restored.isEmpty()
                ? Optional.empty()
                : Optional.of("--prove");
    }

    /// Repeats the restored proofs, and returns a function that adds their findings.
    Function<ClaimEvidence, ClaimEvidence> repeat(
            ConfiguredModel model, Control control, Consumer<String> onProgress) {
        Function<ClaimEvidence, ClaimEvidence> addFindings = Function.identity();
        for (var proof : restored) {
            addFindings =
                    addFindings.andThen(
                            proof.repeat(
                                    model,
                                    control,
                                    it -> onProgress.accept("Repeating the proof: " + it)));
        }
        return addFindings;
    }

    /// Returns the export's report, with warnings about the proofs that the project lacks.
    ReportDocument reportOf(GenerationResult result) {
        var document = result.document();
        if (result.writtenProject().isEmpty()) {
            return document;
        }
        var proofs = result.evidence().proofs();
        var out = new DocumentBuilder();
        var failed =
                restored.stream()
                        .flatMap(it -> it.provedNames().stream())
                        .filter(it -> !proofs.containsKey(it))
                        .toList();
        if (!failed.isEmpty()) {
            out.addWarning(
                    "the project lacks the proof of "
                            + TextFormat.joinWithAnd(failed)
                            + ", which could not be repeated. Prove again, and then export");
        }
        var listed =
                Values.map(
                        result.verification().orElseThrow().claims(),
                        Verification.VerifiedClaim::name);
        var unlisted =
                proofs.keySet().stream().filter(it -> !listed.contains(it)).sorted().toList();
        out.addItems("Also proved, as lemmas that the project does not list", unlisted);
        var notes = out.build();
        return new ReportDocument(
                Values.concat(document.body(), notes.body()),
                Values.concat(notes.warnings(), document.warnings()),
                document.conclusion());
    }
}
