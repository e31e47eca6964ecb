package dev.ironwright.workbench.trace.detail;

import dev.ironwright.reports.explain.Explanation;
import dev.ironwright.reports.flow.SourceLine;
import dev.ironwright.workbench.code.EditSourceEvent;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;

import javafx.animation.PauseTransition;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.function.Consumer;

/// Shows the code of a step or a claim, with the path taken and its values if they are known.
public final class StepCodeView extends VBox {

    private final HBox header = new HBox(8);
    private final Label fileLabel = new Label();
    private final StackPane bodyPane = new StackPane();
    private final Button editLink = Buttons.linkButton("Edit", this::editFirstLine);
    private boolean leadsToEditor;
    private boolean showsClaim;
    private Consumer<Explanation.Iteration> onIteration = _ -> {};

    /// Created on first use, because creating an editor would slow down startup.
    private @Nullable CodeListingView editor;

    /// Covers the editor when there is no code. The editor stays in the scene, because its
    /// lines would otherwise be styled before the theme's colours can be resolved.
    private final StackPane placeholderPane = new StackPane();

    private final PauseTransition debounceTimer;

    private final String title;
    private @Nullable StepCodeLocation currentLocation;
    private List<SourceLine> markedStatements = List.of();

    /// @param debounceMillis the debounce time in milliseconds. Code is slow to render, so fast
    /// navigation should not wait for it, nor for two panes at once.
    public StepCodeView(
            String title, ObservableValue<StepCodeLocation> codeLocation, int debounceMillis) {
        this.title = title;
        debounceTimer = new PauseTransition(Duration.millis(debounceMillis));
        getStyleClass().add("code-spot");
        setMinWidth(0);
        bodyPane.setMinSize(0, 0);
        bodyPane.setAlignment(Pos.TOP_CENTER);
        fileLabel.getStyleClass().add("badge-quiet");
        var heading = Panes.headingLabel(title);
        heading.setMinWidth(USE_PREF_SIZE);
        editLink.setMinWidth(USE_PREF_SIZE);
        header.getChildren().addAll(heading, fileLabel, editLink);
        editLink.setId("edit-step");
        Buttons.setHelpText(
                editLink, "Show this code in the editor. You can also double-click a line.");
        Panes.setShown(editLink, false);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        bodyPane.getChildren().setAll(placeholderPane);
        VBox.setVgrow(bodyPane, Priority.ALWAYS);
        getChildren().addAll(header, bodyPane);
        debounceTimer.setOnFinished(_ -> showLocation(codeLocation.getValue()));
        codeLocation.subscribe(_ -> debounceTimer.playFromStart());
    }

    /// Creates a view of the model's code, whose lines lead to the editor by an [EditSourceEvent].
    /// It marks the statement that wrote the followed value.
    public static StepCodeView ofModel(StepCodeViewModel code, ValueOriginViewModel origins) {
        var view = new StepCodeView("Step", code.modelCodeLocationProperty(), 50);
        origins.originProperty()
                .subscribe(origin ->
                        view.markStatement(
                                origin.map(ValueOriginViewModel.Origin::statements)
                                        .orElse(List.of())));
        view.setId("step-code");
        view.onIteration = code::showStepIteration;
        view.leadsToEditor = true;
        return view;
    }

    static StepCodeView ofClaim(StepCodeViewModel code) {
        var view =
                new StepCodeView("Claim in the last state", code.claimCodeLocationProperty(), 100);
        view.onIteration = code::showClaimIteration;
        view.setId("claim-code");
        view.showsClaim = true;
        view.editLink.setId("edit-claim");
        view.leadsToEditor = true;
        return view;
    }

    /// Adds a control to the end of the header.
    void addToHeader(Node control) {
        header.getChildren().addAll(Panes.spacer(), control);
    }

    private void markStatement(List<SourceLine> statements) {
        markedStatements = statements;
        if (editor != null) {
            editor.markStatement(statements);
        }
    }

    private void editFirstLine() {
        if (currentLocation instanceof StepCodeLocation.Available(_, var span, _, _)) {
            fireEvent(new EditSourceEvent(span.file(), span.firstLine()));
        }
    }

    private void showLocation(StepCodeLocation codeLocation) {
        if (codeLocation.equals(currentLocation)) {
            return;
        }
        currentLocation = codeLocation;
        Panes.setShown(
                editLink, leadsToEditor && codeLocation instanceof StepCodeLocation.Available);
        placeholderPane.setVisible(codeLocation instanceof StepCodeLocation.Unavailable);
        switch (codeLocation) {
            case StepCodeLocation.Available code -> {
                fileLabel.setText(
                        code.sourceSpan().file().simpleName() + " · " + code.actionOrMethodName());
                showListing(code);
            }
            case StepCodeLocation.Unavailable(var reason) -> {
                fileLabel.setText("");
                placeholderPane
                        .getChildren()
                        .setAll(new PlaceholderPane(Feather.CODE, title, reason));
                if (editor != null) {
                    editor.setVisible(false);
                }
            }
        }
    }

    private void showListing(StepCodeLocation.Available code) {
        if (editor == null) {
            editor = new CodeListingView(title, leadsToEditor, showsClaim, onIteration);
            editor.markStatement(markedStatements);
            bodyPane.getChildren().addFirst(editor);
        }
        editor.setVisible(true);
        editor.show(code.listing(), code.changes());
    }
}
