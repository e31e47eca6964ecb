package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.operations.prove.ContractsSection;
import dev.ironwright.operations.prove.LemmaSearchSection;
import dev.ironwright.operations.prove.LivenessSection;
import dev.ironwright.operations.prove.ProofCaveats;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.prove.ProvedSection;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.text.DocumentTextRenderer;

import java.util.ArrayList;
import java.util.List;

/// Fits the report of a proof to a terminal.
///
/// @param areLemmasSaved whether the source of a successful search's lemmas is in the model
record TerminalProofReport(ProofDocument document, boolean areLemmasSaved) {
    private static final int SCREEN_LINES = 40;
    private static final int MAX_SHOWN_WARNINGS = 3;

    /// Returns the report. A long one is shortened, unless details are requested.
    ReportDocument build(boolean hasDetails) {
        var full =
                areLemmasSaved && document.restsOnFoundLemmas()
                        ? document.reportWithoutSource()
                        : document.fullReport();
        boolean fits =
                full.warnings().size() <= MAX_SHOWN_WARNINGS
                        && DocumentTextRenderer.UNCOLOURED.renderLines(full).size() <= SCREEN_LINES;
        var report = hasDetails || fits ? full : shortened(full);
        return new ReportDocument(report.body(), report.warnings(), conclusion());
    }

    /// A status that names contracts goes last, on a line of its own.
    private List<Sentence> conclusion() {
        var verdict = document.verdictSentence();
        return document.proofReport().outcome() instanceof ProofOutcome.Proved(var tested)
                        && !tested.isEmpty()
                        && document.voidingDoubts().isEmpty()
                ? List.of(
                        new Sentence(Severity.NEUTRAL, "", verdict.text()),
                        Sentence.caution(
                                "Proved" + ContractsSection.qualifier(tested.size()) + ".", ""))
                : List.of(verdict);
    }

    private ReportDocument shortened(ReportDocument full) {
        var proof = document.proofReport();
        var out = new DocumentBuilder();
        var omitted = new ArrayList<String>();
        boolean hasLivenessLemmas = new LivenessSection(proof.findings()).hasLemmas();
        if (proof.isProved()
                && (proof.findings().livenessProofs().isEmpty() || hasLivenessLemmas)) {
            var lemmas = new LemmaSearchSection(document);
            if (!areLemmasSaved) {
                lemmas.addSource(out);
            }
            lemmas.addStatements(out);
            new ProvedSection(proof, document.loadedModel().sources())
                    .addBriefly(document.inferredLemmaNames(), out);
            omitted.addAll(
                    List.of(
                            hasLivenessLemmas ? "all claims, their arguments" : "all claims",
                            "the trusted parts"));
        } else {
            full.body().forEach(out::add);
        }
        // An incomplete check warns of everything that it did not reach.
        var ofCheck = document.checkWarningSentences();
        int count = ofCheck.size();
        var warnings = full.warnings();
        if (count > MAX_SHOWN_WARNINGS && !ProofCaveats.of(proof).isCheckComplete()) {
            warnings = Values.filter(warnings, it -> !ofCheck.contains(it));
            omitted.add(count + " warnings of an incomplete check");
        }
        if (!omitted.isEmpty()) {
            out.addGap();
            out.addText("--details lists " + TextFormat.joinWithAnd(omitted) + ".");
        }
        return new ReportDocument(out.build().body(), warnings, full.conclusion());
    }
}
