package dev.ironwright.workbench.commands;

import dev.ironwright.workbench.code.EditSourceEvent;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.TextOperation;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.source.SourceView;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.trace.detail.StepCodeLocation;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.Scene;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// The commands of the Edit menu that act on the focused text, or lead to the editor. Undo and
/// Redo otherwise act on the exploration.
public final class EditCommands {

    private final WorkbenchViewModel workbench;
    private final SourceView sourceView;
    private final ObservableValue<Node> focusOwner;
    private final List<Command> historyCommands;
    private final List<Command> clipboardCommands;
    private final CodeCommands codeCommands;

    /// @param windowRoot the root of the window's nodes
    public EditCommands(WorkbenchViewModel workbench, SourceView sourceView, Node windowRoot) {
        this.workbench = workbench;
        this.sourceView = sourceView;
        focusOwner = windowRoot.sceneProperty().flatMap(Scene::focusOwnerProperty);
        historyCommands =
                List.of(
                        orInExplore(
                                textCommand(
                                        "Undo",
                                        Feather.CORNER_UP_LEFT,
                                        TextOperation.UNDO,
                                        Shortcut.UNDO.keys()),
                                workbench.explore()::undo),
                        orInExplore(
                                textCommand(
                                        "Redo",
                                        Feather.CORNER_UP_RIGHT,
                                        TextOperation.REDO,
                                        Shortcut.REDO.keys(),
                                        "Shortcut+Y"),
                                workbench.explore()::redo));
        clipboardCommands =
                List.of(
                        textCommand("Cut", Feather.SCISSORS, TextOperation.CUT, "Shortcut+X"),
                        textCommand("Copy", Feather.COPY, TextOperation.COPY, "Shortcut+C"),
                        textCommand("Paste", Feather.CLIPBOARD, TextOperation.PASTE, "Shortcut+V"),
                        textCommand(
                                "Select all",
                                Feather.ALIGN_JUSTIFY,
                                TextOperation.SELECT_ALL,
                                "Shortcut+A"));
        codeCommands = new CodeCommands(workbench, sourceView);
        windowRoot.addEventHandler(EditSourceEvent.TYPE, this::showInEditor);
    }

    /// Returns the sections of the editor's context menu.
    ///
    /// @param sourceCommands the commands that find, replace and rename
    public List<List<Command>> contextMenuSections(List<Command> sourceCommands) {
        return List.of(
                historyCommands,
                clipboardCommands,
                sourceCommands,
                List.of(createDefinitionCommand(), createBackCommand()),
                codeCommands.assistanceCommands());
    }

    List<List<Command>> menuSections(ViewCommands viewCommands) {
        return List.of(
                historyCommands,
                clipboardCommands,
                viewCommands.editCommands(),
                List.of(createDefinitionCommand(), createBackCommand()),
                viewCommands.findCommands());
    }

    CodeCommands codeCommands() {
        return codeCommands;
    }

    /// Creates the command that shows the declaration of the name at the caret, or the code of
    /// the trace's selected step.
    private Command createDefinitionCommand() {
        var codeLocation = workbench.trace().codeViewModel().modelCodeLocationProperty();
        var hasStepCode =
                Bindings.createBooleanBinding(
                        () -> codeLocation.get() instanceof StepCodeLocation.Available,
                        codeLocation);
        var isEditorShown = codeCommands.isEditorShown();
        return new Command(
                "Go to the definition",
                Feather.CORNER_DOWN_RIGHT,
                List.of("F12"),
                isOnPage(Page.EXPLORE).and(hasStepCode).or(isEditorShown),
                () -> {
                    if (isEditorShown.get()) {
                        sourceView.actions().goToDefinition();
                    } else if (codeLocation.get() instanceof StepCodeLocation.Available code) {
                        showInEditor(
                                new EditSourceEvent(
                                        code.sourceSpan().file(), code.sourceSpan().firstLine()));
                    }
                });
    }

    private Command createBackCommand() {
        var history = sourceView.jumpHistory();
        return new Command(
                "Go back",
                Feather.CORNER_DOWN_LEFT,
                List.of("Shift+F12"),
                codeCommands.isEditorShown().and(history.canGoBack()),
                history::goBack);
    }

    private void showInEditor(EditSourceEvent request) {
        workbench
                .source()
                .findOpenFile(request.file().name())
                .ifPresentOrElse(
                        openFile -> {
                            var origin = workbench.pageProperty().get();
                            sourceView
                                    .jumpHistory()
                                    .add(() -> workbench.pageProperty().set(origin));
                            workbench.pageProperty().set(Page.MODEL);
                            sourceView.jumpToMovedLine(openFile, request.file(), request.line());
                        },
                        () ->
                                workbench
                                        .notices()
                                        .showInformation(
                                                "%s is not open in the editor. Open its model or folder to edit it."
                                                        .formatted(request.file().simpleName())));
    }

    private Command textCommand(
            String name, Feather icon, TextOperation operation, String... shortcuts) {
        return new Command(
                name,
                icon,
                List.of(shortcuts),
                BooleanExpression.booleanExpression(
                        focusOwner.flatMap(operation::isAvailableIn).orElse(false)),
                () -> operation.applyTo(focusOwner.getValue()));
    }

    /// Extends a text command, so that it acts on the exploration if it has no text to act on.
    private Command orInExplore(Command textCommand, Runnable exploreAction) {
        return new Command(
                textCommand.name(),
                textCommand.icon(),
                textCommand.shortcuts(),
                isOnPage(Page.EXPLORE).or(textCommand.enabled()),
                () -> (textCommand.enabled().get() ? textCommand.action() : exploreAction).run());
    }

    private BooleanExpression isOnPage(Page page) {
        return workbench.pageProperty().isEqualTo(page);
    }
}
