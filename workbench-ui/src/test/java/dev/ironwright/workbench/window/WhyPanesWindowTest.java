package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.workbench.claims.ClaimRow;
import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the explanation shown for each kind of failed claim.
@Tag("extended")
class WhyPanesWindowTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    tuple      | lock:forgets-the-epoch           | | |
                    witness    | lock:wrong-witness               | | LockedWasTransferred | Wrong witness
                    refinement | two-phase-commit:commits-early   | | RefinesTransactionCommit | not allowed
                    history    | abd-register:reads-the-future    | | ActsAsOneRegister | No sequential order
                    lasso      | alternating-bit:unlucky          | | SentIsTaken | counterexample is fair
                    link       | lock:keeps-the-lock | fair=true  | EveryHostGetsTheLock | waits for Grant
                    truncated  | alternating-bit | fair=true      | SentIsTaken | truncated by
                    vacuous    | lock | lastEpoch=1               | EpochGrows | The claim was never evaluated
                    """)
    void eachKindOfFailedClaimShowsAnExplanation(
            String kind, String spec, String bound, String claim, String expected) {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open(spec);
            if (bound != null) {
                window.setBound(
                        bound.substring(0, bound.indexOf('=')), bound.replaceFirst(".*=", ""));
            }
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            var claimName = claim == null ? firstViolatedClaim(window) : claim;
            ProofWindowTest.awaitLemmas(window);
            window.clickLine(".claims-table", claimName);
            window.await(
                    window.model().claims().selectedClaimProperty(),
                    selected -> selected.filter(claimName::equals).isPresent());
            window.press(KeyCode.F7);
            window.await(window.model().claims().isBusy(), working -> !working);
            var expectedText = expected == null ? claimName + " is false for" : expected;
            window.until(
                    "the reason, " + expectedText,
                    () -> explanationText(window).contains(expectedText));
            assertTrue(outcome(window, claimName) != ClaimVerdict.HOLDS);
            window.screenshot("60-" + kind);
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("60-" + kind + "-dark");
            if (explanationText(window).contains("steps")
                    && outcome(window, claimName).isFailure()) {
                window.click(".open-trace");
                window.await(window.model().pageProperty(), Page.EXPLORE::equals);
                window.screenshot("61-" + kind + "-trace-dark");
            }
        }
    }

    @Test
    void verdictBannerListsTheModelsAssumptions() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("leader-lease:in-time");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            assertTrue(window.text(".banner-detail").contains("Assumed: only leases"));
            window.screenshot("60-assumed");
        }
    }

    @Test
    void typedSearchOptionsAreValidatedAndAppliedToTheRun() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("two-phase-commit");
            assertFalse(Fx.call(() -> window.shows("#max-states")));
            window.click("#fold-options");
            window.clickInto("#max-states");
            window.type("100");
            window.clickInto("#max-time");
            window.type("60x");
            window.until(
                    "a problem", () -> !window.model().form().validationError().get().isEmpty());
            window.screenshot("62-options-wrong");
            window.press(KeyCode.BACK_SPACE);
            window.type("s");
            for (int i = 0; i < 8 && !window.holdsFocus("#exact"); i++) {
                window.press(KeyCode.TAB);
            }
            window.press(KeyCode.SPACE);
            var command = window.model().form().commandLine().get();
            assertTrue(command.contains("--max-states 100 --max-time 60s --exact"), command);
            window.screenshot("63-options");
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("63-options-dark");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            assertTrue(window.text(".banner-headline").contains("--max-states 100"));
            window.screenshot("64-limited-dark");
        }
    }

    private static String firstViolatedClaim(OpenWindow window) {
        window.press(KeyCode.SHIFT, KeyCode.F7);
        window.await(window.model().claims().isBusy(), working -> !working);
        return Fx.call(() ->
                window.model().claims().rowsProperty().get().stream()
                        .filter(row -> row.finding().verdict() == ClaimVerdict.VIOLATED)
                        .map(ClaimRow::name)
                        .findFirst()
                        .orElseThrow());
    }

    private static ClaimVerdict outcome(OpenWindow window, String claim) {
        return Fx.call(() ->
                window.model().claims().rowsProperty().get().stream()
                        .filter(row -> row.name().equals(claim))
                        .findFirst()
                        .orElseThrow()
                        .finding()
                        .verdict());
    }

    private static String explanationText(OpenWindow window) {
        var lines = window.model().claims().explanationProperty().get();
        return lines.stream().map(ReportLine::text).toList().toString();
    }
}
