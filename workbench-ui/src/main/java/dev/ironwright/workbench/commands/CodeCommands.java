package dev.ironwright.workbench.commands;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.source.SourceView;
import dev.ironwright.workbench.state.Page;

import javafx.beans.binding.BooleanBinding;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.Optional;

/// The commands that help with writing a model's code, and manage its files.
record CodeCommands(WorkbenchViewModel workbench, SourceView sourceView) {

    BooleanBinding isEditorShown() {
        return workbench
                .pageProperty()
                .isEqualTo(Page.MODEL)
                .and(workbench.source().displayedFileProperty().isNotEqualTo(Optional.empty()));
    }

    Command newFile() {
        return new Command(
                "New file…",
                Feather.FILE_PLUS,
                List.of(Shortcut.NEW_FILE.keys()),
                sourceView.isEditable(),
                () -> {
                    workbench.pageProperty().set(Page.MODEL);
                    sourceView.actions().promptForNewFile();
                });
    }

    List<Command> assistanceCommands() {
        var actions = sourceView.actions();
        var canEdit = isEditorShown().and(sourceView.isEditable());
        return List.of(
                new Command(
                        "Complete",
                        Feather.ALIGN_LEFT,
                        List.of(Shortcut.COMPLETE.keys()),
                        canEdit,
                        actions::complete),
                new Command(
                        "Quick fix",
                        Feather.TOOL,
                        List.of("Alt+Enter"),
                        canEdit,
                        actions::quickFix),
                new Command(
                        "Show the documentation",
                        Feather.INFO,
                        List.of("Shortcut+I"),
                        isEditorShown(),
                        actions::showDocumentation),
                // Many European keyboards have the slash on Shift+7.
                new Command(
                        "Comment or uncomment",
                        Feather.MESSAGE_SQUARE,
                        List.of("Shortcut+Slash", "Shortcut+Divide", "Shortcut+Shift+7"),
                        canEdit,
                        actions::toggleComment));
    }

    List<Command> fileSwitchCommands() {
        return List.of(
                new Command(
                        "Next file",
                        Feather.ARROW_RIGHT_CIRCLE,
                        List.of("Shortcut+Page Down"),
                        isEditorShown(),
                        () -> sourceView.actions().switchFile(1)),
                new Command(
                        "Previous file",
                        Feather.ARROW_LEFT_CIRCLE,
                        List.of("Shortcut+Page Up"),
                        isEditorShown(),
                        () -> sourceView.actions().switchFile(-1)));
    }
}
