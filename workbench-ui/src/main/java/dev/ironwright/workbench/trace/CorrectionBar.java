package dev.ironwright.workbench.trace;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/// Offers the comparison of a seeded bug with the corrected model, and then shows its result.
public final class CorrectionBar extends HBox {
    static final String COMPARE_TEXT = "Compare with the corrected model";

    public CorrectionBar(TraceViewModel viewModel) {
        super(12);
        setId("correction");
        setAlignment(Pos.CENTER_LEFT);
        setMinSize(0, USE_PREF_SIZE);
        var correction = viewModel.codeViewModel().correction();
        var statusLabel = new Label();
        statusLabel.setId("correction-status");
        statusLabel.setWrapText(true);
        statusLabel.setMaxSize(Double.MAX_VALUE, 72);
        HBox.setHgrow(statusLabel, Priority.ALWAYS);
        statusLabel
                .textProperty()
                .bind(
                        correction
                                .statusProperty()
                                .map(it ->
                                        it.isEmpty() ? "+ and − mark the variant's lines." : it));
        var compareLink =
                Buttons.linkButton(
                        COMPARE_TEXT, () -> correction.compare(viewModel::selectState, _ -> {}));
        compareLink.setId("compare-with-corrected");
        compareLink.setMinWidth(USE_PREF_SIZE);
        Buttons.setHelpText(
                compareLink, "Select the first step that the model rejects without this variant.");
        var bothLink =
                Buttons.linkButton(
                        "Side by side",
                        () -> correction.compare(viewModel::selectState, viewModel::compareWith));
        bothLink.setId("show-corrected-trace");
        bothLink.setMinWidth(USE_PREF_SIZE);
        getChildren().addAll(statusLabel, compareLink, bothLink);
        correction.isOffered().subscribe(it -> Panes.setShown(this, it));
        correction
                .resultProperty()
                .subscribe(result -> {
                    compareLink.setText(result.isEmpty() ? COMPARE_TEXT : "Select");
                    Panes.setShown(
                            compareLink,
                            result.map(it -> it.rejectedIndex().isPresent()).orElse(true));
                    Panes.setShown(bothLink, result.isPresent());
                });
    }
}
