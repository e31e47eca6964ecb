package dev.ironwright.junit;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.prover.ProofRequest;
import dev.ironwright.invariants.report.document.ReportDocument;
import dev.ironwright.invariants.report.text.DocumentTextRenderer;
import dev.ironwright.operations.generate.ExportSummary;
import dev.ironwright.operations.prove.ExpectedProofVerdict;
import dev.ironwright.operations.prove.LemmaPolicy;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.loader.Loaded;

import org.opentest4j.AssertionFailedError;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Runs a [ProtocolProof]. Only this class uses the module's optional dependencies.
record ProofRunner(
        List<String> propertyNames,
        List<String> keptMaximums,
        Map<String, String> fixedBounds,
        Optional<Network> network,
        int seed,
        Optional<Duration> timeLimit,
        boolean includesLiveness,
        boolean includesHosts) {

    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

    void assertVerdict(String expectedVerdictText, Loaded loadedModel, boolean searchesLemmas) {
        var expectedVerdict = ExpectedProofVerdict.parse(expectedVerdictText);
        var policy = LemmaPolicy.searchingIf(searchesLemmas && expectedVerdict.allowsLemmaSearch());
        var request = expectedVerdict.restrict(createRequest());
        var document =
                new ProofAttempt(loadedModel, request)
                        .runAndReport(policy, new Control(), searchProgress(loadedModel.name()));
        var report = document.proofReport();
        var mismatch = expectedVerdict.findMismatch(report);
        if (mismatch.isEmpty()) {
            System.err.println(loadedModel.name() + ": " + document.verdictSentence());
            if (document.restsOnFoundLemmas()) {
                System.err.println("To skip the search, run ironwright prove with --save-lemmas.");
            }
            document.checkWarnings()
                    .forEach(it -> System.err.println("Warning: " + it.text() + "."));
            if (includesHosts) {
                assertHostsProved(loadedModel, ClaimEvidence.NONE.withProof(request, document));
            }
            return;
        }
        // The verdict comes first, because test reports often show only one line.
        var lines = new ArrayList<String>();
        lines.add(document.verdictSentence().toString());
        lines.add(mismatch.get());
        lines.add("");
        var fullReport = document.fullReport();
        lines.addAll(
                DocumentTextRenderer.UNCOLOURED.renderLines(
                        new ReportDocument(fullReport.body(), fullReport.warnings(), List.of())));
        throw new AssertionFailedError(
                String.join("\n", lines).stripTrailing(),
                expectedVerdictText,
                report.outcome().label());
    }

    private static void assertHostsProved(Loaded loadedModel, ClaimEvidence evidence) {
        var code = ExportSummary.proveHosts(loadedModel);
        var summary = ExportSummary.ofProofs(loadedModel.model(), evidence, code);
        if (!code.isComplete()) {
            throw new AssertionFailedError(summary + "\n" + String.join("\n", code.shortfalls()));
        }
        System.err.println(loadedModel.name() + ": " + summary);
    }

    /// Logs the start of a search for lemmas, and then its progress at intervals.
    private static Consumer<String> searchProgress(String modelName) {
        var nextNanos = new AtomicLong(System.nanoTime());
        return text -> {
            long now = System.nanoTime();
            if (text.startsWith("searching for lemmas") && now - nextNanos.get() >= 0) {
                nextNanos.set(now + PROGRESS_INTERVAL.toNanos());
                System.err.println(modelName + ": " + text);
            }
        };
    }

    private ProofRequest createRequest() {
        var request =
                ProofRequest.DEFAULT
                        .withLiveness(includesLiveness)
                        .withProperties(propertyNames)
                        .withKeptMaximums(keptMaximums)
                        .withFixedBounds(fixedBounds)
                        .withSeed(seed)
                        .withTimeLimit(timeLimit.orElse(ProofRequest.DEFAULT.timeLimit()));
        return network.map(request::withNetwork).orElse(request);
    }
}
