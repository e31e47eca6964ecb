package dev.ironwright.workbench.run;

import dev.ironwright.invariants.report.Severity;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.binding.Bindings;
import javafx.css.PseudoClass;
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
import java.util.Optional;

/// Displays the current status or verdict above the page, coloured by severity.
public final class BannerView extends HBox {

    /// Warnings that need more height than this scroll.
    private static final double MAX_WARNINGS_HEIGHT = 60;

    private final Label claimLabel = wrappingLabel("banner-claim");
    private final Label headlineLabel = wrappingLabel("banner-headline");
    private final Label detailLabel = wrappingLabel("banner-detail");
    private final Label monospacedLabel = wrappingLabel("banner-evidence");
    private final Label warningsLabel = wrappingLabel("banner-detail");
    private final ScrollPane warningsPane = new ScrollPane(warningsLabel);
    private final StackPane iconHolder = new StackPane();
    private Severity severity = Severity.NEUTRAL;
    private boolean showsValues = true;

    /// Prevents garbage collection, because the observed properties hold the model only
    /// weakly.
    @SuppressWarnings({"unused", "FieldCanBeLocal"})
    private final BannerViewModel viewModel;

    /// @param buttons the controls at the right end
    public BannerView(BannerViewModel viewModel, Node... buttons) {
        this.viewModel = viewModel;
        getStyleClass().add("banner");
        setAlignment(Pos.CENTER_LEFT);
        setMinHeight(USE_PREF_SIZE);
        iconHolder.setMinWidth(24);
        iconHolder.setAlignment(Pos.CENTER);
        warningsLabel.setId("banner-warnings");
        warningsPane.setFitToWidth(true);
        warningsPane.setMinHeight(USE_PREF_SIZE);
        warningsPane
                .prefHeightProperty()
                .bind(Bindings.min(warningsLabel.heightProperty().add(2), MAX_WARNINGS_HEIGHT));
        var labelColumn =
                new VBox(2, claimLabel, headlineLabel, detailLabel, monospacedLabel, warningsPane);
        labelColumn.setAlignment(Pos.CENTER_LEFT);
        HBox.setHgrow(labelColumn, Priority.ALWAYS);
        getChildren().addAll(iconHolder, labelColumn);
        getChildren().addAll(buttons);
        iconHolder.getChildren().setAll(severityIcon(severity));
        viewModel.banner().subscribe(this::showBanner);
    }

    /// Shows the comment of a violated claim above the headline, or removes it.
    public void setViolatedComment(Optional<String> quotedComment) {
        setOptionalText(claimLabel, quotedComment.map(text -> text + " is violated").orElse(""));
        headlineLabel.pseudoClassStateChanged(
                PseudoClass.getPseudoClass("secondary"), quotedComment.isPresent());
    }

    /// Uses smaller text and margins, to leave room for the editor.
    public void setCompact(boolean isCompact) {
        pseudoClassStateChanged(PseudoClass.getPseudoClass("compact"), isCompact);
    }

    /// Shows or hides the monospaced values, which can take several lines.
    public void setValuesShown(boolean isShown) {
        showsValues = isShown;
        Panes.setShown(monospacedLabel, isShown && !monospacedLabel.getText().isEmpty());
    }

    /// Sets whether long values wrap, or are cut off after one line. Their tooltip is complete.
    public void setValuesWrapped(boolean isWrapped) {
        monospacedLabel.setWrapText(isWrapped);
    }

    private static Label wrappingLabel(String styleClass) {
        var label = new Label();
        label.getStyleClass().add(styleClass);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        return label;
    }

    private void showBanner(Banner banner) {
        headlineLabel.setText(banner.headline());
        setOptionalText(detailLabel, banner.detailText());
        warningsLabel.setText(banner.warnings());
        Panes.setShown(warningsPane, !banner.warnings().isEmpty());
        setOptionalText(monospacedLabel, banner.monospacedText());
        setValuesShown(showsValues);
        monospacedLabel.setTooltip(Buttons.createTooltip(banner.monospacedText()));
        getStyleClass()
                .removeAll(Arrays.stream(Severity.values()).map(BannerView::styleClass).toList());
        getStyleClass().add(styleClass(banner.severity()));
        if (banner.severity() != severity) {
            severity = banner.severity();
            iconHolder.getChildren().setAll(severityIcon(severity));
        }
    }

    private static void setOptionalText(Label label, String text) {
        label.setText(text);
        Panes.setShown(label, !text.isEmpty());
    }

    private static String styleClass(Severity severity) {
        return "banner-" + severity.name().toLowerCase(Locale.ROOT);
    }

    private static Node severityIcon(Severity severity) {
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
