package dev.ironwright.workbench;

import dev.ironwright.workbench.claims.ClaimsPage;
import dev.ironwright.workbench.claims.InductionView;
import dev.ironwright.workbench.claims.InferenceView;
import dev.ironwright.workbench.claims.ProofView;
import dev.ironwright.workbench.commands.WorkbenchCommands;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.source.SourceView;
import dev.ironwright.workbench.state.Page;

/// Creates the Claims page, and connects it to the window's commands and the editor.
record ClaimsPageFactory(
        WorkbenchViewModel viewModel,
        WorkbenchCommands commands,
        SourceView sourceView,
        FileChoosers choosers) {
    ClaimsPage create() {
        var inductionView =
                new InductionView(
                        viewModel.claims().induction(),
                        viewModel.claimActions()::checkInduction,
                        viewModel::openTrace);
        var claimActions = viewModel.claimActions();
        var inferenceView =
                new InferenceView(
                        viewModel.claims().inference(),
                        claimActions::inferLemmas,
                        () -> claimActions.insertLemmas(viewModel.notices()),
                        claimActions.isSourceEditable(),
                        viewModel::openTrace);
        var proofView =
                new ProofView(
                        viewModel.claims().proof(),
                        claimActions::proveClaims,
                        () -> claimActions.insertProofLemmas(viewModel.notices()),
                        claimActions.isSourceEditable(),
                        viewModel::openTrace,
                        span -> {
                            viewModel.pageProperty().set(Page.MODEL);
                            sourceView.jumpTo(span.file().name(), span.firstLine(), 1);
                        });
        var checkSelectedButton = commands.runCommands().checkSelectedClaim().createButton();
        checkSelectedButton.setId("check-claim");
        var checkAllButton = commands.runCommands().checkAllClaims().createButton();
        checkAllButton.setId("check-claims");
        return new ClaimsPage(
                viewModel.claims(),
                viewModel::openTrace,
                inductionView,
                inferenceView,
                proofView,
                checkSelectedButton,
                checkAllButton);
    }
}
