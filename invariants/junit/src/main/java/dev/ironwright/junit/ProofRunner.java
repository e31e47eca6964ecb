package dev.ironwright.junit;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Doubt;
import dev.ironwright.operations.generate.ExportSummary;
import dev.ironwright.operations.prove.ExpectedProofVerdict;
import dev.ironwright.operations.prove.LemmaPolicy;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.text.DocumentTextRenderer;

import org.opentest4j.AssertionFailedError;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Runs a [ProtocolProof]. Only this class uses the module's optional dependencies.
record ProofRunner(
        List<String> propertyNames,
        List<String> keptMaximums,
        Map<String, String> fixedBounds,
        Optional<Network> network,
        int seed,
        Optional<Duration> timeLimit,
        boolean includesLiveness,
        boolean includesHosts,
        Set<Doubt.Kind> acceptedKinds) {

    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

    void assertVerdict(String expectedVerdictText, Loaded loadedModel, boolean searchesLemmas) {
        var expectedVerdict = ExpectedProofVerdict.parse(expectedVerdictText);
        var policy = LemmaPolicy.searchingIf(searchesLemmas && expectedVerdict.allowsLemmaSearch());
        var request = expectedVerdict.restrict(createRequest());
        var document = prove(loadedModel, request, policy);
        assertExpected(document, expectedVerdict, expectedVerdictText);

        request.remainderAfter(document.proofReport())
                .map(it -> prove(loadedModel, it, policy))
                .ifPresent(it -> assertExpected(it, expectedVerdict, expectedVerdictText));
        if (includesHosts) {
            assertHostsProved(loadedModel, ClaimEvidence.NONE.withProof(request, document));
        }
    }

    private ProofDocument prove(Loaded loadedModel, ProofRequest request, LemmaPolicy policy) {
        var log = new SearchLog(loadedModel.name());
        return new ProofAttempt(loadedModel, request)
                .runAndReport(policy, new Control(), log::report, _ -> log.start())
                .accepting(acceptedKinds);
    }

    private static void assertExpected(
            ProofDocument document,
            ExpectedProofVerdict expectedVerdict,
            String expectedVerdictText) {
        var mismatch =
                expectedVerdict
                        .findMismatch(document)
                        .or(() -> describe(expectedVerdict.doubtsLeftIn(document)));
        if (mismatch.isEmpty()) {
            System.err.println(document.loadedModel().name() + ": " + document.verdictSentence());
            if (document.restsOnFoundLemmas()) {
                System.err.println("To skip the search, run ironwright prove with --save-lemmas.");
            }
            document.checkWarnings()
                    .forEach(it -> System.err.println("Warning: " + it.text() + "."));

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
                document.verdictLabel());
    }

    private static Optional<String> describe(List<Doubt> doubts) {
        var labels =
                doubts.stream().map(it -> "Doubt.Kind." + it.kind().name()).distinct().toList();
        return doubts.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "The result is in doubt. To accept it as it is, call accept(%s)."
                                .formatted(String.join(", ", labels)));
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
    private static final class SearchLog {
        private final String modelName;
        private boolean hasStarted;
        private long nextNanos = System.nanoTime();

        SearchLog(String modelName) {
            this.modelName = modelName;
        }

        synchronized void start() {
            hasStarted = true;
        }

        synchronized void report(String progress) {
            long now = System.nanoTime();
            if (hasStarted && now - nextNanos >= 0) {
                nextNanos = now + PROGRESS_INTERVAL.toNanos();
                System.err.println(modelName + ": " + progress);
            }
        }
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
