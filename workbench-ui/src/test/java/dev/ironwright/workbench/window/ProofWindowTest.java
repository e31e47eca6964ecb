package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.Network;
import dev.ironwright.workbench.claims.ProofResult;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.application.Platform;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// Tests proofs on the Claims page.
@Tag("integration")
class ProofWindowTest {

    /// `WithinCapacity` holds only up to the maximum of `limit`.
    private static final String TURNSTILE =
            """
            import dev.ironwright.protocols.*;

            public final class Turnstile implements Protocol<Turnstile.Bounds> {
                record Bounds(@Default("2") @Range(min = 0, max = 3) int limit) {}

                record Gate(int visitors) {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Gate.class, 1, _ -> Outcome.to(new Gate(0)));
                }

                record Enter(Bounds bounds) implements HostAction<Gate> {
                    public Outcome<Gate> step(Gate self, Local at) {
                        if (self.visitors >= bounds.limit) return skip("is full");
                        return to(new Gate(self.visitors + 1));
                    }
                }

                record NeverNegative(At<Gate> gate) implements Invariant {
                    public boolean holds() {
                        return gate.state().visitors >= 0;
                    }
                }

                record WithinCapacity(At<Gate> gate) implements Invariant {
                    public boolean holds() {
                        return gate.state().visitors <= 3;
                    }
                }
            }
            """;

    @TempDir private Path folder;

    @Tag("extended")
    @Test
    void proofUsesTheSelectedMaximumAndCanBeCancelled() throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            openClaims(window, TURNSTILE);
            window.click("#proof-options");
            window.click("#keep-maximum-limit");
            var cancelButton = Fx.call(() -> (Button) window.node("#cancel-proof"));
            var cancelOnStart =
                    Fx.call(() ->
                            cancelButton
                                    .disabledProperty()
                                    .subscribe(_ -> Platform.runLater(cancelButton::fire)));
            window.click("#prove-claims");
            assertTrue(awaitVerdict(window).contains("cancelled"));
            Fx.run(cancelOnStart::unsubscribe);
            MenuBarWindowTest.choose(window, "_Run", "Prove");
            awaitResult(window, ProofResult::isProved);
            awaitProver(window);
            window.until("the proof", () -> window.shows(".banner-good"));
            assertTrue(
                    awaitVerdict(window).startsWith("Proved: NeverNegative and WithinCapacity."));
            assertTrue(window.text("#proof-result .why-code").endsWith("--keep-maximum limit"));
            window.screenshot("proof-proved");
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("proof-proved-dark");

            assertFalse(Fx.call(() -> window.shows("#proof-outdated")));
            window.setBound("limit", "3");
            assertFalse(Fx.call(() -> window.shows("#proof-outdated")), "it covers all bounds");
            assertEquals(List.of(ClaimVerdict.PROVED, ClaimVerdict.PROVED), verdicts(window));
            Fx.run(() ->
                    window.model()
                            .form()
                            .options()
                            .networkProperty()
                            .set(Optional.of(Network.UNORDERED)));
            assertTrue(Fx.call(() -> window.shows("#proof-outdated")));
            assertFalse(verdicts(window).contains(ClaimVerdict.PROVED));
            assertEquals(
                    ClaimEvidence.NONE, Fx.call(window.model().claims().evidenceProperty()::get));
        }
    }

    @Test
    void falseAndVacuousClaimsQualifyTheVerdict() throws IOException {
        var source =
                TURNSTILE.replace(
                        "record NeverNegative(",
                        "record Alarm() implements Message {} record NeverNegative(Packet<Alarm>"
                                + " alarm, ");
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            openClaims(window, source);
            window.click("#prove-WithinCapacity");
            window.click("#prove-claims");

            var verdict = awaitResult(window).verdict().toString();
            assertTrue(verdict.contains("A sampled state violates WithinCapacity"), verdict);
            assertTrue(verdict.contains("NeverNegative held only vacuously"), verdict);
            assertFalse(Fx.call(() -> window.shows(".banner-good")));
            assertEquals(verdict, window.text("#banner-warnings"));
            assertTrue(window.text(".banner-headline").startsWith("Proof in doubt"));
            window.screenshot("proof-caveats");
        }
    }

    @Tag("extended")
    @Test
    void selectedLivenessClaimIsProvedWithItsArgument() throws IOException {
        var claim =
                """
                record Fills(At<Gate> gate, Bounds bounds) implements Eventually {
                    public boolean holds() { return gate.state().visitors >= bounds.limit; }
                }
                """;
        var fair = TURNSTILE.replace("new Gate(0)));", "new Gate(0))).roundRobin().mayStop();");
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            openClaims(
                    window, fair.replace("record WithinCapacity", claim + "record WithinCapacity"));
            window.click("#prove-WithinCapacity");
            window.click("#prove-Fills");
            window.click("#prove-claims");

            var verdict = awaitVerdict(window);
            assertTrue(
                    verdict.startsWith("Proved with caveats: Fills and NeverNegative."), verdict);
            assertTrue(window.text("#banner-warnings").contains("bound as rank"));
            assertEquals(2, Collections.frequency(verdicts(window), ClaimVerdict.PROVED));
            window.screenshot("proof-liveness");
        }
    }

    @Tag("extended")
    @Test
    void violationAtLargerBoundsOpensAsATraceAtThoseBounds() throws IOException {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            openClaims(window, TURNSTILE);
            window.click("#prove-claims");
            assertTrue(awaitVerdict(window).startsWith("Violated: WithinCapacity"));
            window.screenshot("proof-violated-dark");

            window.click(".open-trace");
            window.await(window.model().pageProperty(), Page.EXPLORE::equals);
            var trace = window.model().trace().displayedTraceProperty().get().orElseThrow();
            assertEquals("violates WithinCapacity", trace.title());
            assertTrue(trace.configuredModel().describeBounds().endsWith("(default 2)"));
        }
    }

    private static List<ClaimVerdict> verdicts(OpenWindow window) {
        return Fx.call(() ->
                window.model().claims().rowsProperty().get().stream()
                        .map(row -> row.status().verdict())
                        .toList());
    }

    @Test
    void refutedClaimStaysViolatedInSearchesAndExportsUntilAnEdit() throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            openClaims(window, TURNSTILE.replace("new Gate(0)));", "new Gate(0))).mayStop();"));
            window.click("#prove-claims");
            assertTrue(awaitVerdict(window).startsWith("Violated"));
            Fx.run(window.model()::startSearch);
            window.await(
                    window.model().pageBanner(), it -> it.toString().contains("Known failure"));
            assertEquals(List.of(ClaimVerdict.HOLDS, ClaimVerdict.VIOLATED), verdicts(window));

            Fx.run(() -> window.model().runActions().generateCode(folder));
            var export =
                    window.await(
                            window.model().analyses().codeExport().followUpProperty(),
                            it -> it.writtenProject().isPresent());
            window.until("a red banner", () -> window.shows(".banner-bad"));
            window.screenshot("export-refuted");
            var readme =
                    Files.readString(
                            export.writtenProject().orElseThrow().folder().resolve("README.md"));
            assertTrue(readme.contains("**violated** at limit="), readme);
            assertFalse(readme.contains(folder.toString()), readme);

            Fx.run(() ->
                    window.model()
                            .source()
                            .openFilesProperty()
                            .get()
                            .getFirst()
                            .textProperty()
                            .set(TURNSTILE));
            assertEquals(
                    List.of(ClaimVerdict.NOT_CHECKED, ClaimVerdict.NOT_CHECKED), verdicts(window));
        }
    }

    @Tag("extended")
    @Test
    void unsupportedJavaLinksToItsLine() throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            openClaims(
                    window,
                    TURNSTILE.replace(
                            "gate.state().visitors >= 0", "Math.sqrt(gate.state().visitors) >= 0"));
            window.click("#prove-claims");
            assertTrue(awaitVerdict(window).startsWith("Unsupported: "));
            window.screenshot("proof-unsupported");

            window.click("#show-unsupported-line");
            window.await(window.model().pageProperty(), Page.MODEL::equals);
            window.until(
                    "the caret in the unsupported line",
                    () ->
                            window.all(".code-area").stream()
                                    .map(CodeArea.class::cast)
                                    .anyMatch(editor ->
                                            editor.getText(editor.getCurrentParagraph())
                                                    .contains("Math.sqrt")));
        }
    }

    @Tag("extended")
    @Test
    void foundLemmasAreExportedSavedAndReplaced(@TempDir Path output) throws IOException {
        var source =
                TURNSTILE
                        .replace(
                                "Gate(int visitors)",
                                "Gate(int visitors, boolean open, boolean lit, boolean paid)")
                        .replace("Gate(0)", "Gate(0, false, false, false)")
                        .replace(
                                "self.visitors + 1",
                                "self.open == self.lit && self.lit == self.paid ? self.visitors + 1"
                                        + " : -1, !self.open, !self.lit, !self.paid");
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            openClaims(window, source.replace("\n", "\r\n"));
            window.click("#prove-WithinCapacity");
            window.click("#prove-claims");
            var verdict = awaitVerdict(window);
            assertTrue(verdict.startsWith("Proved: NeverNegative. For all executions"), verdict);
            window.screenshot("proof-inferred");
            var name = awaitResult(window).foundLemmas().getFirst().name();
            assertTrue(FailedProofWindowTest.text(window, "#proof-result").contains(name));
            assertFalse(FailedProofWindowTest.text(window, ".claims-table").contains(name));
            Fx.run(() -> window.model().runActions().generateCode(output));
            var export =
                    window.await(
                            window.model().analyses().codeExport().followUpProperty(),
                            it -> it.writtenProject().isPresent());
            var project = export.writtenProject().orElseThrow().folder();
            assertTrue(Files.readString(project.resolve("README.md")).contains("**proved**"));

            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            saveLemmas(window);
            var file = folder.resolve("Turnstile.java");
            var saved = Files.readString(file);
            assertTrue(saved.contains("record " + name + "("), saved);
            assertEquals(Files.readString(project.resolve("model-sources/Turnstile.java")), saved);

            // The saved lemmas become false, but the claim stays true.
            var changed =
                    saved.replace("0, false, false,", "0, false, true,")
                            .replace(" == self.", " != self.");
            Files.writeString(file, changed);
            chooseMore(window, "Infer and prove");
            awaitResult(window, it -> it.found().isPresent());
            assertEquals(
                    Set.of("NeverNegative"),
                    Fx.call(window.model().claims().evidenceProperty()::get).proofs().keySet());
            window.screenshot("proof-replacing");
            saveLemmas(window);
            assertEquals(changed, Files.readString(folder.resolve("Turnstile.java.bak")));
        }
    }

    @Tag("extended")
    @Test
    void firstOpenObligationIsShownDuringTheLemmaSearchAndSurvivesItsCancellation(
            @TempDir Path settings) throws IOException {
        try (var window =
                FailedProofWindowTest.open(folder, settings, FailedProofWindowTest.MODEL, "")) {
            var proof = window.model().claims().proof();
            var duringSearch = new CompletableFuture<String>();
            Fx.run(() ->
                    proof.openObligationProperty()
                            .subscribe((_, _) -> {
                                proof.cancel();
                                var labels =
                                        window.all("#proof-result .label").stream()
                                                .map(it -> ((Labeled) it).getText());
                                duringSearch.complete(
                                        ((Labeled) window.node(".banner-detail")).getText()
                                                + labels.toList());
                            }));
            var result = FailedProofWindowTest.run(window, "#prove-claims");
            window.screenshot("proof-search-cancelled");
            assertTrue(
                    duringSearch.join().matches("(?s)\\d+ s · .*breaks Safe.*state to exclude.*"),
                    duringSearch::join);
            assertTrue(result.verdict().text().contains("cancelled"), result::toString);
            assertTrue(
                    FailedProofWindowTest.text(window, "#claim-details")
                            .contains("state to exclude"));
        }
    }

    /// Chooses one of the less common kinds of verification.
    static void chooseMore(OpenWindow window, String item) {
        window.await(window.model().claimActions().canCheck(), it -> it);
        window.click("#more-verification");
        MenuBarWindowTest.chooseInShownMenu(item);
    }

    /// Saves the found lemmas, and waits for the proof that needs no search.
    static void saveLemmas(OpenWindow window) {
        window.clickEnabled("#save-lemmas");
        assertTrue(awaitResult(window, it -> it.found().isEmpty()).isProved());
    }

    static void disableLemmaSearch(OpenWindow window) {
        window.click("#proof-options");
        window.click("#search-lemmas");
    }

    @Tag("extended")
    @Test
    void failedLemmaShowsItsStepAndCanBeAssumed() throws IOException {
        var source =
                TURNSTILE
                        .replace("visitors + 1", "visitors + 2")
                        .replace("record WithinCapacity", "@ProofOnly record NeverThree")
                        .replace("<= 3", "!= 3");
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            openClaims(window, source);
            disableLemmaSearch(window);
            window.click("#prove-claims");
            assertTrue(awaitVerdict(window).startsWith("Not inductive: "));
            assertTrue(awaitResult(window).commandLine().endsWith("--no-lemma-search"));
            window.screenshot("proof-not-inductive");

            window.click("#claim-details .open-trace");
            window.await(window.model().pageProperty(), Page.EXPLORE::equals);
            var trace = window.model().trace().displayedTraceProperty().get().orElseThrow();
            assertEquals(
                    "breaks NeverThree in Enter from a state that may be unreachable",
                    trace.title());
            window.screenshot("proof-solver-step");

            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            window.click("#prove-NeverThree");
            window.click("#assume-lemmas");
            window.click("#prove-claims");
            awaitResult(window, it -> it.verdict().toString().startsWith("Conditional: "));
            assertFalse(Fx.call(() -> window.shows(".banner-good")));
            window.screenshot("proof-conditional");
        }
    }

    private void openClaims(OpenWindow window, String source) throws IOException {
        window.open(Files.writeString(folder.resolve("Turnstile.java"), source).toString());
        window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
    }

    /// Waits until the table also lists the lemmas, which replaces its cells.
    static void awaitLemmas(OpenWindow window) {
        var areListed = new SimpleBooleanProperty();
        Fx.run(() -> window.model().claims().withLemmas(_ -> areListed.set(true)));
        window.await(areListed, it -> it);
        Fx.awaitPulses(2);
    }

    /// Waits for as long as a started proof runs.
    static void awaitProver(OpenWindow window) {
        Fx.awaitUntimed(window.model().claims().proof().isBusy(), isBusy -> !isBusy);
    }

    static ProofResult awaitResult(OpenWindow window) {
        return awaitResult(window, _ -> true);
    }

    static ProofResult awaitResult(OpenWindow window, Predicate<ProofResult> condition) {
        var proof = window.model().claims().proof();
        window.until(
                "the start of the proof",
                () ->
                        proof.isBusy().get()
                                || proof.resultProperty().get().filter(condition).isPresent());
        awaitProver(window);
        return window.await(proof.resultProperty(), it -> it.filter(condition).isPresent())
                .orElseThrow();
    }

    private static String awaitVerdict(OpenWindow window) {
        if (awaitResult(window).isProved()) {
            return window.text(".banner-headline") + ". " + window.text(".banner-detail");
        }
        return window.text("#proof-result .why-text");
    }
}
