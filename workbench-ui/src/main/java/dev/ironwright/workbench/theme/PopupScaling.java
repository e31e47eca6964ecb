package dev.ironwright.workbench.theme;

import javafx.beans.value.ObservableDoubleValue;
import javafx.collections.ListChangeListener;
import javafx.scene.control.PopupControl;
import javafx.scene.control.Tooltip;
import javafx.stage.PopupWindow;
import javafx.stage.Window;

/// Applies the main window's zoom level to menus and tooltips, which are separate windows.
public final class PopupScaling {

    private static final double BASE_FONT_SIZE_PX = 13;
    private static final double MAX_TOOLTIP_WIDTH = 420;

    private PopupScaling() {}

    /// Applies the zoom factor to every popup that this window opens from now on.
    public static void scalePopupsOf(Window owner, ObservableDoubleValue zoomFactor) {
        ListChangeListener<Window> windowListener =
                change -> {
                    while (change.next()) {
                        change.getAddedSubList().stream()
                                .filter(PopupControl.class::isInstance)
                                .map(PopupControl.class::cast)
                                .filter(popup -> isOwnedBy(popup, owner))
                                .forEach(popup -> scalePopup(popup, zoomFactor.get()));
                    }
                };
        Window.getWindows().addListener(windowListener);
        owner.showingProperty()
                .subscribe((wasShowing, isShowing) -> {
                    if (wasShowing && !isShowing) {
                        Window.getWindows().removeListener(windowListener);
                    }
                });
    }

    /// Returns true if a popup belongs to the window, directly or through parent menus.
    private static boolean isOwnedBy(PopupWindow popup, Window owner) {
        var ancestor = popup.getOwnerWindow();
        while (ancestor instanceof PopupWindow parentPopup) {
            ancestor = parentPopup.getOwnerWindow();
        }
        return owner.equals(ancestor);
    }

    private static void scalePopup(PopupControl popup, double zoomFactor) {
        popup.setStyle("-fx-font-size: " + Math.round(BASE_FONT_SIZE_PX * zoomFactor) + "px;");
        if (popup instanceof Tooltip tooltip) {
            tooltip.setMaxWidth(MAX_TOOLTIP_WIDTH * zoomFactor);
        }
    }
}
