package dev.ironwright.workbench;

import dev.ironwright.workbench.claims.ClaimCommands;
import dev.ironwright.workbench.claims.ClaimsPage;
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
        var actions = viewModel.claimActions();
        var pageCommands =
                new ClaimCommands(
                        actions::startProof,
                        actions.canCheck(),
                        actions::insertLemmas,
                        actions::saveFoundLemmas,
                        actions.isSourceEditable(),
                        viewModel::openTraces,
                        location -> {
                            viewModel.pageProperty().set(Page.MODEL);
                            sourceView.jumpTo(location.fileName(), location.line(), 1);
                        },
                        () -> viewModel.traceFiles().save(choosers));
        return new ClaimsPage(
                viewModel.claims(),
                pageCommands,
                commands.runCommands().checkAllClaims(),
                commands.runCommands().checkSelectedClaim());
    }
}
