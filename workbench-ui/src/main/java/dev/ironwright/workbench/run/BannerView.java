package dev.ironwright.workbench.run;

import atlantafx.base.theme.Styles;

import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Icons;

import javafx.application.Platform;
import javafx.beans.binding.Bindings;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Displays the current status or verdict above the page, coloured by severity. It has at most
/// two lines until the user unfolds its details.
public final class BannerView extends HBox {

    /// Warnings that need more height than this scroll.
    private static final double MAX_WARNINGS_HEIGHT = 60;

    private final Label claimLabel = createLabel("banner-claim");
    private final Label headlineLabel = createLabel("banner-headline");
    private final Label detailLabel = createLabel("banner-detail");
    private final Label monospacedLabel = createLabel("banner-evidence");
    private final Label warningsLabel = createLabel("banner-detail");
    private final ScrollPane warningsPane = new ScrollPane(warningsLabel);
    private final StackPane iconHolder = new StackPane();
    private final ToggleButton detailsButton = new ToggleButton();
    private Severity severity = Severity.NEUTRAL;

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
        labelColumn.setMinWidth(0);
        detailsButton.setId("banner-details");
        detailsButton.setMinWidth(USE_PREF_SIZE);
        detailsButton.getStyleClass().addAll(Styles.FLAT, Styles.ACCENT, "link-button");
        detailsButton.selectedProperty().subscribe((_, _) -> showLines());
        lineLabels()
                .forEach(it ->
                        it.textTruncatedProperty()
                                .subscribe((_, _) -> Platform.runLater(this::updateDetailsButton)));
        getChildren().addAll(iconHolder, labelColumn, detailsButton);
        getChildren().addAll(buttons);
        iconHolder.getChildren().setAll(severityIcon(severity));
        viewModel.banner().subscribe(this::showBanner);
    }

    /// Shows the comment of a violated claim above the headline, or removes it.
    public void setViolatedComment(Optional<String> quotedComment) {
        setOptionalText(claimLabel, quotedComment.map(text -> text + " is violated").orElse(""));
        headlineLabel.pseudoClassStateChanged(
                PseudoClass.getPseudoClass("secondary"), quotedComment.isPresent());
        showLines();
    }

    /// Uses smaller text and margins, to leave room for the editor.
    public void setCompact(boolean isCompact) {
        pseudoClassStateChanged(PseudoClass.getPseudoClass("compact"), isCompact);
    }

    private static Label createLabel(String styleClass) {
        var label = new Label();
        label.getStyleClass().add(styleClass);

        label.setMinHeight(USE_PREF_SIZE);
        return label;
    }

    private void showBanner(Banner banner) {
        showLines();
        getStyleClass()
                .removeAll(Arrays.stream(Severity.values()).map(BannerView::styleClass).toList());
        getStyleClass().add(styleClass(banner.severity()));
        if (banner.severity() != severity) {
            severity = banner.severity();
            iconHolder.getChildren().setAll(severityIcon(severity));
        }
    }

    private List<Label> lineLabels() {
        return List.of(claimLabel, headlineLabel, detailLabel, monospacedLabel, warningsLabel);
    }

    private void showLines() {
        var banner = viewModel.banner().get();
        boolean isUnfolded = detailsButton.isSelected();
        headlineLabel.setText(isUnfolded ? banner.headline() : firstLineOf(banner.headline()));
        var line = secondLineOf(banner);
        showText(detailLabel, line, isUnfolded ? banner.detailText() : banner.summary());
        showText(monospacedLabel, line, banner.monospacedText());
        showText(warningsLabel, line, banner.warnings());
        Panes.setShown(warningsPane, warningsLabel.isVisible());
        lineLabels().forEach(it -> it.setWrapText(isUnfolded));
        updateDetailsButton();
    }

    /// A warning outranks the summary, unless that explains a failure.
    private Label secondLineOf(Banner banner) {
        if (!claimLabel.getText().isEmpty()) {
            return headlineLabel;
        }
        boolean explainsFailure = banner.severity() == Severity.BAD && !banner.summary().isEmpty();
        return banner.warnings().isEmpty() || explainsFailure ? detailLabel : warningsLabel;
    }

    private void showText(Label label, Label secondLine, String text) {
        var foldedText = label.equals(secondLine) ? firstLineOf(text) : "";
        setOptionalText(label, detailsButton.isSelected() ? text : foldedText);
    }

    private static String firstLineOf(String text) {
        return text.lines().findFirst().orElse("");
    }

    /// Offers the details only if something is hidden, and counts the hidden warnings.
    private void updateDetailsButton() {
        var banner = viewModel.banner().get();
        long warningCount =
                banner.warnings().lines().count() - warningsLabel.getText().lines().count();
        boolean hidesText =
                warningCount > 0
                        || !headlineLabel.getText().equals(banner.headline())
                        || !detailLabel.getText().equals(banner.detailText())
                        || !banner.monospacedText().isEmpty()
                        || lineLabels().stream()
                                .anyMatch(it -> it.isVisible() && it.isTextTruncated());
        var suffix =
                warningCount > 0
                        ? " (" + TextFormat.formatCount(warningCount, "warning") + ")"
                        : "";
        detailsButton.setText(detailsButton.isSelected() ? "Hide details" : "Details" + suffix);
        Panes.setShown(detailsButton, hidesText || detailsButton.isSelected());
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
