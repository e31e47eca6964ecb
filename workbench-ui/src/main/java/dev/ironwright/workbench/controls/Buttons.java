package dev.ironwright.workbench.controls;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.theme.Icons;

import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Control;
import javafx.scene.control.Tooltip;
import javafx.util.Duration;

import org.kordamp.ikonli.feather.Feather;

/// Factory methods for buttons with tooltips and accessible descriptions.
public final class Buttons {

    private Buttons() {}

    /// A button with an icon and a text.
    public static Button labelledButton(
            Feather icon, String text, String tooltipText, Runnable action) {
        var button = new Button(text, Icons.of(icon));
        button.setOnAction(_ -> action.run());
        setHelpText(button, tooltipText);
        button.setMinWidth(javafx.scene.layout.Region.USE_PREF_SIZE);
        return button;
    }

    /// A flat button with an icon alone; the tooltip is its name to a screen reader as well.
    public static Button iconButton(Feather icon, String tooltipText, Runnable action) {
        var button = labelledButton(icon, "", tooltipText, action);
        button.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        button.getStyleClass().addAll(Styles.BUTTON_ICON, Styles.FLAT);
        button.setAccessibleText(tooltipText);
        return button;
    }

    /// A button that reads like a link in a sentence.
    public static Button linkButton(String text, Runnable action) {
        var button = new Button(text);
        button.getStyleClass().addAll(Styles.FLAT, Styles.ACCENT, "link-button");
        button.setOnAction(_ -> action.run());
        button.setMinWidth(javafx.scene.layout.Region.USE_PREF_SIZE);
        return button;
    }

    /// Sets a control's help text, for screen readers and its tooltip.
    public static void setHelpText(Control control, String text) {
        control.setAccessibleHelp(text);
        showHelpOnHover(control);
    }

    /// Shows a control's accessible help as a tooltip. The tooltip is created on the first
    /// hover, because each is a window and many of them would delay the first frame.
    public static void showHelpOnHover(Control control) {
        Runnable update =
                () -> {
                    var helpText = control.getAccessibleHelp();
                    var tooltip = control.getTooltip();
                    if (helpText == null) {
                        control.setTooltip(null);
                    } else if (tooltip != null) {
                        tooltip.setText(helpText);
                    } else if (control.isHover()) {
                        control.setTooltip(createTooltip(helpText));
                    }
                };
        control.hoverProperty()
                .subscribe(isHovered -> {
                    if (isHovered && control.getTooltip() == null) {
                        update.run();
                    }
                });
        control.accessibleHelpProperty().subscribe((_, _) -> update.run());
    }

    public static Tooltip createTooltip(String text) {
        var tooltip = new Tooltip(text);
        tooltip.setShowDelay(Duration.millis(400));
        tooltip.setWrapText(true);
        tooltip.setMaxWidth(420);
        return tooltip;
    }
}
