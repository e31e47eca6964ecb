package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.ProofChainPosition;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;
import dev.ironwright.workbench.trace.detail.ProofChainsViewModel;
import dev.ironwright.workbench.trace.detail.ProofChainsViewModel.ChainState;
import dev.ironwright.workbench.trace.detail.ProofChainsViewModel.EvaluationStatus;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/// Tests searching from a selected state, and the display of its position in a proof chain.
@Tag("integration")
class SearchFromStateWindowTest {

    @Tag("extended")
    @Test
    void chainsTabShowsWhichLivenessProofStepAppliesToTheSelectedState() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("lock");
            window.setBound("fair", "true");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT3);
            window.awaitFocus(".explore:checked");
            window.press(KeyCode.UP);
            window.clickTab("Chains");
            var chainStates = awaitChainStates(window, window.model().trace().proofChains());
            window.screenshot("50-chains");
            assertTrue(
                    chainStates.stream().anyMatch(SearchFromStateWindowTest::isInLink),
                    chainStates::toString);
            window.press(KeyCode.HOME);
            var before = awaitChainStates(window, window.model().trace().proofChains());
            assertFalse(before.equals(chainStates), before::toString);

            window.chooseMore("Restart");
            window.until(
                    "the exploration",
                    () ->
                            window.model()
                                    .explore()
                                    .explorationTree()
                                    .filter(it -> it.nodeCount() == 1)
                                    .isPresent());
            window.chooseMore("Chains");
            assertEquals(before, awaitChainStates(window, window.model().trace().proofChains()));
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("51-chains-explore-dark");
        }
    }

    @Tag("extended")
    @Test
    void searchFromASelectedTraceStateFindsTheViolation() {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            window.open("paxos:forgets-vote");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.awaitFocus(".explore:checked");
            for (int i = 0; i < 4; i++) {
                window.press(KeyCode.UP);
            }
            window.contextMenu(".sequence", "#trace-menu");
            window.screenshot("52-trace-menu-dark");
            window.press(KeyCode.ESCAPE);
            window.chooseMore("Check from here");
            var found =
                    window.await(
                            window.model().searchRun().stateProperty(),
                            SearchFromStateWindowTest::isFinishedContinuation);
            assertInstanceOf(
                    Verdict.Violated.class, ((RunState.Finished) found).report().verdict());
            assertEquals(Page.EXPLORE, window.model().pageProperty().get());
            assertEquals(9, window.model().trace().stepRowsProperty().get().size() - 1);
            window.screenshot("53-searched-on-dark");
        }
    }

    @Test
    void passingSearchFromOneStateDoesNotMarkClaimsAsHolding() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("lock");
            window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
            window.until(
                    "the explorer", () -> window.model().explore().explorationTree().isPresent());
            window.clickAction("Grant");
            window.until(
                    "the step",
                    () ->
                            window.model()
                                            .explore()
                                            .explorationTree()
                                            .orElseThrow()
                                            .currentNode()
                                            .depth()
                                    == 1);
            window.chooseMore("Check from here");
            window.await(
                    window.model().searchRun().stateProperty(),
                    SearchFromStateWindowTest::isFinishedContinuation);
            window.screenshot("54-holds-from-here");
            assertTrue(
                    window.text(".banner-headline").contains("reachable from the given trace"),
                    window.text(".banner-headline"));
            var rows = window.model().claims().rowsProperty().get();
            assertTrue(
                    rows.stream()
                            .allMatch(row -> row.finding().verdict() == ClaimVerdict.NOT_CHECKED),
                    rows::toString);
        }
    }

    private static boolean isFinishedContinuation(RunState state) {
        return state instanceof RunState.Finished(var subject, _, _)
                && subject.prefixTrace().isPresent();
    }

    private static boolean isInLink(ChainState chainState) {
        return chainState.position() instanceof ProofChainPosition.InLink;
    }

    private static List<ChainState> awaitChainStates(
            OpenWindow window, ProofChainsViewModel chains) {
        var status =
                window.await(chains.statusProperty(), EvaluationStatus.Evaluated.class::isInstance);
        return ((EvaluationStatus.Evaluated) status).chainStates();
    }
}
