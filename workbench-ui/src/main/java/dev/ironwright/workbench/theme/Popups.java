package dev.ironwright.workbench.theme;

import javafx.beans.value.ObservableDoubleValue;
import javafx.collections.ListChangeListener;
import javafx.scene.control.PopupControl;
import javafx.scene.control.Tooltip;
import javafx.stage.PopupWindow;
import javafx.stage.Window;

/// Applies the main window's zoom level to menus and tooltips, which are separate windows.
public final class Popups {

    private static final double FONT_SIZE = 13;
    private static final double MAX_TOOLTIP_WIDTH = 420;

    private Popups() {}

    /// Applies the zoom factor to every popup that this window opens from now on.
    public static void scale(Window owner, ObservableDoubleValue scale) {
        ListChangeListener<Window> listener =
                change -> {
                    while (change.next()) {
                        change.getAddedSubList().stream()
                                .filter(PopupControl.class::isInstance)
                                .map(PopupControl.class::cast)
                                .filter(each -> isOwnedBy(each, owner))
                                .forEach(each -> scale(each, scale.get()));
                    }
                };
        Window.getWindows().addListener(listener);
        owner.showingProperty()
                .subscribe((wasShowing, showing) -> {
                    if (wasShowing && !showing) {
                        Window.getWindows().removeListener(listener);
                    }
                });
    }

    /// Returns true if a popup belongs to the window, directly or through parent menus.
    private static boolean isOwnedBy(PopupWindow popup, Window owner) {
        var ancestor = popup.getOwnerWindow();
        while (ancestor instanceof PopupWindow menu) {
            ancestor = menu.getOwnerWindow();
        }
        return owner.equals(ancestor);
    }

    private static void scale(PopupControl popup, double factor) {
        popup.setStyle("-fx-font-size: " + Math.round(FONT_SIZE * factor) + "px;");
        if (popup instanceof Tooltip tip) {
            tip.setMaxWidth(MAX_TOOLTIP_WIDTH * factor);
        }
    }
}
