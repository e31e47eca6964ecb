package dev.ironwright.workbench.commands;

import dev.ironwright.workbench.code.EditSourceEvent;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.TextOperation;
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
    private final Command importClass;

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
                                        "Shortcut+Z"),
                                workbench.explore()::undo),
                        orInExplore(
                                textCommand(
                                        "Redo",
                                        Feather.CORNER_UP_RIGHT,
                                        TextOperation.REDO,
                                        "Shortcut+Shift+Z",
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
        var saveLocation = workbench.source().saveLocationProperty();
        importClass =
                new Command(
                        "Import the missing class",
                        Feather.DOWNLOAD,
                        List.of("Alt+Enter"),
                        isOnPage(Page.MODEL)
                                .and(
                                        Bindings.createBooleanBinding(
                                                () -> saveLocation.get().isPresent(),
                                                saveLocation)),
                        sourceView::importMissingClass);
        windowRoot.addEventHandler(EditSourceEvent.TYPE, this::showInEditor);
    }

    /// Returns the sections that the Edit menu and the editor's context menu share.
    ///
    /// @param sourceCommands the commands that find, replace and rename
    public List<List<Command>> editorSections(List<Command> sourceCommands) {
        return List.of(historyCommands, clipboardCommands, sourceCommands, List.of(importClass));
    }

    /// Creates the command that shows the code of the trace's selected step in the editor.
    Command createEditStepCommand() {
        var codeLocation = workbench.trace().codeViewModel().modelCodeLocationProperty();
        return new Command(
                "Edit the step's code",
                Feather.EDIT,
                List.of("F12"),
                isOnPage(Page.TRACE)
                        .and(
                                Bindings.createBooleanBinding(
                                        () ->
                                                codeLocation.get()
                                                        instanceof StepCodeLocation.Available,
                                        codeLocation)),
                () -> {
                    if (codeLocation.get() instanceof StepCodeLocation.Available(_, var span)) {
                        showInEditor(new EditSourceEvent(span.file(), span.firstLine()));
                    }
                });
    }

    private void showInEditor(EditSourceEvent request) {
        workbench
                .source()
                .findOpenFile(request.file().name())
                .ifPresentOrElse(
                        openFile -> {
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
