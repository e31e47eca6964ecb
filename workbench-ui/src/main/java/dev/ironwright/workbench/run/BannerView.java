package dev.ironwright.workbench.run;

import dev.ironwright.invariants.report.Severity;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.binding.Bindings;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.Arrays;
import java.util.Locale;

/// Displays the current status or verdict above the page, coloured by severity.
public final class BannerView extends HBox {

    /// Warnings that need more height than this scroll.
    private static final double WARNINGS_HEIGHT = 60;

    private final Label headline = label("banner-headline");
    private final Label detail = label("banner-detail");
    private final Label evidence = label("banner-evidence");
    private final Label warnings = label("banner-detail");
    private final ScrollPane warningsPane = new ScrollPane(warnings);
    private final StackPane iconHolder = new StackPane();
    private Severity severity = Severity.NEUTRAL;

    /// Prevents garbage collection, because the observed properties hold the model only
    /// weakly.
    @SuppressWarnings({"unused", "FieldCanBeLocal"})
    private final BannerViewModel model;

    /// @param buttons the controls at the right end
    public BannerView(BannerViewModel model, Node... buttons) {
        this.model = model;
        getStyleClass().add("banner");
        setAlignment(Pos.CENTER_LEFT);
        setMinHeight(USE_PREF_SIZE);
        iconHolder.setMinWidth(24);
        iconHolder.setAlignment(Pos.CENTER);
        warnings.setId("banner-warnings");
        warningsPane.setFitToWidth(true);
        warningsPane.setMinHeight(USE_PREF_SIZE);
        warningsPane
                .prefHeightProperty()
                .bind(Bindings.min(warnings.heightProperty().add(2), WARNINGS_HEIGHT));
        var texts = new VBox(2, headline, detail, evidence, warningsPane);
        texts.setAlignment(Pos.CENTER_LEFT);
        HBox.setHgrow(texts, Priority.ALWAYS);
        getChildren().addAll(iconHolder, texts);
        getChildren().addAll(buttons);
        iconHolder.getChildren().setAll(icon(severity));
        model.banner().subscribe(this::show);
    }

    private static Label label(String styleClass) {
        var label = new Label();
        label.getStyleClass().add(styleClass);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        return label;
    }

    private void show(Banner summary) {
        headline.setText(summary.headline());
        setOptionalText(detail, summary.detail());
        warnings.setText(summary.warnings());
        Panes.show(warningsPane, !summary.warnings().isEmpty());
        setOptionalText(evidence, summary.evidence());
        evidence.setTooltip(Buttons.tooltip(summary.evidence()));
        getStyleClass()
                .removeAll(Arrays.stream(Severity.values()).map(BannerView::styleClass).toList());
        getStyleClass().add(styleClass(summary.severity()));
        if (summary.severity() != severity) {
            severity = summary.severity();
            iconHolder.getChildren().setAll(icon(severity));
        }
    }

    private static void setOptionalText(Label label, String text) {
        label.setText(text);
        Panes.show(label, !text.isEmpty());
    }

    private static String styleClass(Severity severity) {
        return "banner-" + severity.name().toLowerCase(Locale.ROOT);
    }

    private static Node icon(Severity severity) {
        return switch (severity) {
            case NEUTRAL -> Icons.of(Feather.INFO);
            case WORKING -> {
                var spinner = new ProgressIndicator();
                spinner.setMaxSize(20, 20);
                yield spinner;
            }
            case WAITING -> Icons.of(Feather.PAUSE_CIRCLE);
            case GOOD -> Icons.of(Feather.CHECK_CIRCLE);
            case CAUTION -> Icons.of(Feather.ALERT_TRIANGLE);
            case BAD -> Icons.of(Feather.X_OCTAGON);
        };
    }
}
