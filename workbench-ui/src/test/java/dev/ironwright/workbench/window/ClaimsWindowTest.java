package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.workbench.claims.ClaimRow;
import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.fixtures.Payments;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/// Tests the Claims page with mouse and keyboard input, and saves screenshots.
@Tag("integration")
class ClaimsWindowTest {

    private static final String TANK =
            """
            import dev.ironwright.protocols.*;

            /// A tank that is never filled up.
            public class Tank implements Protocol<Tank.Bounds> {
                record Bounds() {}

                record Level(int litres) {}

                @Override
                public Setup setup(Bounds bounds) {
                    return new Setup().shared(new Level(0));
                }

                record Fill() implements SharedAction<Level> {
                    @Override
                    public Outcome<Level> step(Level level) {
                        if (level.litres == 4) return skip("is full");
                        return to(new Level(level.litres + 1));
                    }
                }

                record MayEnd() implements Final {
                    @Override
                    public boolean holds() {
                        return true;
                    }
                }

                record Overflows(Level level) implements Reachable {
                    @Override
                    public boolean holds() {
                        return level.litres > 4;
                    }
                }
            }
            """;

    @Test
    void violatedClaimShowsItsExplanationAndOpensItsTrace() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            window.screenshot("30-claims-empty");
            open(window, "lock:wrong-witness");
            window.click("#page-claims");
            window.screenshot("31-claims-unchecked");
            selectClaim(window, "LockedWasTransferred");
            window.press(KeyCode.SHIFT, KeyCode.F7);
            awaitCheck(window);
            window.until("the reason", () -> explanationText(window).contains("witness"));
            window.screenshot("32-claims-broken");
            assertEquals(ClaimVerdict.VIOLATED, outcome(window, "LockedWasTransferred"));
            assertTrue(
                    explanationText(window).contains("Wrong witness"),
                    () -> explanationText(window));
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("33-claims-broken-dark", 2560, 1440);
            window.click(".open-trace");
            assertEquals(Page.EXPLORE, window.model().pageProperty().get());
            assertTrue(window.notices().notices().isEmpty(), window.notices().notices()::toString);
        }
    }

    @Test
    void everyClaimThatTheCounterexampleViolatesIsMarkedViolated() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            open(window, "two-phase-commit:breaks-its-word");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            assertEquals(ClaimVerdict.VIOLATED, outcome(window, "Consistent"));
            assertEquals(ClaimVerdict.VIOLATED, outcome(window, "RefinesTransactionCommit"));
        }
    }

    @Tag("extended")
    @Test
    void unreachedGoalShowsTheDisabledActionAndClosestTrace(@TempDir Path folder)
            throws IOException {
        var file = Files.writeString(folder.resolve("Tank.java"), TANK);
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            open(window, file.toString());
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.click("#banner-details");
            assertEquals("Fill: is full", window.text(".banner-evidence"));
            window.screenshot("40-goal-missed");
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            selectClaim(window, "Overflows");
            window.until("the reason", () -> explanationText(window).contains("Fill: is full"));
            assertEquals(ClaimVerdict.NOT_REACHED, outcome(window, "Overflows"));
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("41-claims-goal-missed-dark");
            window.click(".open-trace");
            assertEquals(5, window.model().trace().stepRowsProperty().get().size());
            window.screenshot("42-farthest-dark");
        }
    }

    @Test
    void livenessCounterexampleMarksItsCycleAndExplainsFairness() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            open(window, "philosophers");
            set(window, "fair", "WEAK");
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            selectClaim(window, "EverybodyEats");
            window.press(KeyCode.F7);
            awaitCheck(window);
            window.until(
                    "the lasso", () -> explanationText(window).contains("counterexample is fair"));
            window.screenshot("34-claims-lasso");
            assertEquals(ClaimVerdict.VIOLATED, outcome(window, "EverybodyEats"));
            window.click(".open-trace");
            window.screenshot("35-lasso-trace");
            var rows = window.model().trace().stepRowsProperty().get();
            assertTrue(
                    rows.stream().anyMatch(row -> row.messageDetail().contains("↻")),
                    rows::toString);
        }
    }

    @Tag("extended")
    @Test
    void invalidLivenessProofIsMarkedBrokenAndItsStepsAreShown() {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            open(window, "lock:keeps-the-lock");
            set(window, "fair", "true");
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            selectClaim(window, "EveryHostGetsTheLock");
            ProofWindowTest.chooseMore(window, "Check only the highlighted claim (F7)");
            awaitCheck(window);
            awaitExplanation(window);
            window.until(
                    "the links",
                    () -> explanationText(window).contains("by weak fairness of Grant"));
            window.screenshot("36-claims-chain-dark");
            assertEquals(ClaimVerdict.BROKEN_CHAIN, outcome(window, "EveryHostGetsTheLock"));
        }
    }

    @Tag("extended")
    @Test
    void failedInductionCheckShowsItsCounterexample() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            open(window, "lock");
            set(window, "hosts", "2");
            set(window, "lastEpoch", "2");
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            ProofWindowTest.awaitLemmas(window);
            window.click("#prove-HolderIsLast");
            ProofWindowTest.chooseMore(window, "Check induction");
            var result = ProofWindowTest.awaitResult(window);
            assertTrue(
                    Objects.requireNonNull(result.claims().get("MutualExclusion"))
                            .summary()
                            .startsWith("broken by "));
            window.screenshot("37-induction");
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("38-induction-dark", 2560, 1440);
            window.click(".open-trace");
            window.screenshot("39-induction-trace-dark");
            assertTrue(window.text(".banner-headline").endsWith("state after 1 step"));
            assertEquals(
                    "Arbitrary state",
                    window.model().trace().stepRowsProperty().get().getFirst().title());
            window.press(KeyCode.CONTROL, KeyCode.F5);
            assertTrue(window.notices().notices().toString().contains("may be unreachable"));
            assertTrue(window.model().searchRun().stateProperty().get() instanceof RunState.Idle);
        }
    }

    @Tag("extended")
    @Test
    void inferredLemmasAreShownAndCanBeInsertedIntoTheSource(@TempDir Path folder)
            throws IOException {
        var source =
                Path.of(
                        "../samples/src/main/java/dev/ironwright/samples/lockserver/LockServer.java");
        var file = Files.copy(source, folder.resolve("LockServer.java"));
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            open(window, file.toString());
            set(window, "clients", "2");
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            ProofWindowTest.chooseMore(window, "Infer lemmas");
            var lemmas = ProofWindowTest.awaitResult(window).suggestions();
            window.click(".lemma-details");
            assertTrue(lemmas.size() > 1);
            assertTrue(window.text(".lemma .why-code").contains(lemmas.getFirst().name()));
            window.screenshot("41-lemmas");
            window.click(".lemma .open-trace");
            assertEquals(
                    "Arbitrary state",
                    window.model().trace().stepRowsProperty().get().getFirst().title());
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            window.click("#insert-lemmas");
            window.await(
                    window.model().claims().rowsProperty(),
                    all ->
                            all.stream().filter(it -> it.kind() == ClaimKind.INVARIANT).count()
                                    == lemmas.size() + 1);
            assertTrue(Files.readString(file).contains("record " + lemmas.getLast().name() + "("));
        }
    }

    @Tag("extended")
    @Test
    void claimThatHoldsByAssumptionNamesIt(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("Payment.java"), Payments.ASSUMING);
        var sentence = "Assumed for Booked: the bank settles every payment (Settled).";
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            open(window, file.toString());
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.screenshot("42-search-assumptions");
            assertTrue(window.text(".banner-headline").contains("(1 under assumptions)"));
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            selectClaim(window, "Booked");
            window.until("the assumption", () -> explanationText(window).contains(sentence));
            window.screenshot("43-claims-assumptions");
            assertTrue(window.text(".banner-headline").endsWith("(1 under assumptions)"));
        }
    }

    private static void selectClaim(OpenWindow window, String claim) {
        ProofWindowTest.awaitLemmas(window);
        window.clickLine(".claims-table", claim);
        window.await(
                window.model().claims().selectedClaimProperty(),
                selected -> selected.filter(claim::equals).isPresent());
        awaitExplanation(window);
    }

    private static void set(OpenWindow window, String bound, String value) {
        Fx.run(() ->
                window.model().form().bounds().fieldsProperty().get().stream()
                        .filter(field -> field.name().equals(bound))
                        .forEach(field -> field.textProperty().set(value)));
    }

    private static void open(OpenWindow window, String spec) {
        Fx.run(() -> window.model().open(spec));
        window.await(
                window.model().source().compilationStateProperty(),
                CompilationState.Ready.class::isInstance);
    }

    private static void awaitCheck(OpenWindow window) {
        window.await(window.model().claims().isBusy(), working -> !working);
    }

    private static void awaitExplanation(OpenWindow window) {
        window.await(window.model().claims().explanationProperty(), lines -> !lines.isEmpty());
    }

    private static ClaimVerdict outcome(OpenWindow window, String claim) {
        return rows(window).stream()
                .filter(row -> row.name().equals(claim))
                .findFirst()
                .orElseThrow()
                .finding()
                .verdict();
    }

    private static List<ClaimRow> rows(OpenWindow window) {
        return Fx.call(() -> window.model().claims().rowsProperty().get());
    }

    /// Returns the text of the selected claim's explanation. May be called on any thread.
    private static String explanationText(OpenWindow window) {
        var lines = window.model().claims().explanationProperty().get();
        return lines.stream().map(ReportLine::text).toList().toString();
    }
}
