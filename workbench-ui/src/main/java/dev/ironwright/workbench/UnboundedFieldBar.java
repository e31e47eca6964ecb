package dev.ironwright.workbench;

import atlantafx.base.theme.Styles;

import dev.ironwright.operations.bound.SuggestedBound;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.actions.UnboundedFields;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.source.SourceView;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Icons;

import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

import org.kordamp.ikonli.feather.Feather;

/// The bar below the banner that names the fields that keep growing, and offers to bound them.
final class UnboundedFieldBar extends HBox {
    private final WorkbenchViewModel workbench;
    private final SourceView sourceView;

    UnboundedFieldBar(WorkbenchViewModel workbench, SourceView sourceView) {
        this.workbench = workbench;
        this.sourceView = sourceView;
        getStyleClass().addAll("banner", "banner-caution", "unbounded-fields");
        setAlignment(Pos.CENTER_LEFT);
        setMinHeight(USE_PREF_SIZE);
        var diagnosis = workbench.unboundedFields().diagnosisProperty();
        var page = workbench.pageProperty();
        Runnable updateVisibility =
                () ->
                        Panes.setShown(
                                this,
                                diagnosis.get().isPresent()
                                        && page.get() != Page.START
                                        && page.get() != Page.EXPLORE);
        diagnosis.subscribe(it -> {
            it.ifPresent(this::show);
            updateVisibility.run();
        });
        page.subscribe(_ -> updateVisibility.run());
    }

    private void show(UnboundedFields.Diagnosis diagnosis) {
        var label =
                new Label(
                        "Nothing seems to bound %s, so a search cannot finish. Add a guard or a Constraint."
                                .formatted(TextFormat.joinWithAnd(diagnosis.fieldNames())));
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        getChildren().setAll(Icons.of(Feather.ALERT_TRIANGLE), label, Panes.spacer());
        diagnosis.bound().map(this::createButton).ifPresent(getChildren()::add);
    }

    private Button createButton(SuggestedBound bound) {
        var button = new Button("Insert a bound");
        button.setMinWidth(USE_PREF_SIZE);
        Buttons.setHelpText(
                button, "Stop the search, and add a Constraint to the model. Undo removes it.");
        button.setOnAction(_ -> {
            workbench.unboundedFields().insert(bound);
            sourceView.jumpTo(bound.original().name(), bound.firstLine(), 1);
        });
        button.setId("insert-bound");
        button.getStyleClass().add(Styles.ACCENT);
        return button;
    }
}
