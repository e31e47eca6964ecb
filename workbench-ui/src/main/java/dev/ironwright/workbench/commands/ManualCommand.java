package dev.ironwright.workbench.commands;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.state.Page;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// The F1 command, which opens the manual's section on the current page.
final class ManualCommand {

    private ManualCommand() {}

    static Command of(WorkbenchViewModel workbench, FileChoosers choosers) {
        return new Command(
                "Manual",
                Feather.HELP_CIRCLE,
                List.of("F1"),
                () -> choosers.showManual(manualSectionFor(workbench.pageProperty().get())));
    }

    static String manualSectionFor(Page page) {
        return switch (page) {
            case START -> "getting-started.html";
            case MODEL -> "language.html";
            case SEARCH -> "window.html#searching";

            case EXPLORE -> "window.html#the-explore-page";
            case CLAIMS -> "window.html#claims";
            case CLUSTER -> "window.html#a-running-cluster";
        };
    }
}
