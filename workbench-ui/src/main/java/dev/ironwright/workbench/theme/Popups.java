package dev.ironwright.workbench.theme;

import javafx.beans.value.ObservableDoubleValue;
import javafx.collections.ListChangeListener;
import javafx.scene.control.PopupControl;
import javafx.scene.control.Tooltip;
import javafx.stage.PopupWindow;
import javafx.stage.Window;

/// Applies the main window's zoom level to menus and tooltips, which are separate windows.
public final class Popups {

    private static final double FONT = 13;
    private static final double WIDEST_TIP = 420;

    private Popups() {}

    /// Sizes everything that opens over this window from now on.
    public static void scale(Window owner, ObservableDoubleValue scale) {
        ListChangeListener<Window> opened =
                change -> {
                    while (change.next()) {
                        change.getAddedSubList().stream()
                                .filter(PopupControl.class::isInstance)
                                .map(PopupControl.class::cast)
                                .filter(each -> belongs(each, owner))
                                .forEach(each -> scale(each, scale.get()));
                    }
                };
        Window.getWindows().addListener(opened);
        owner.showingProperty()
                .subscribe((before, now) -> {
                    if (before && !now) {
                        Window.getWindows().removeListener(opened);
                    }
                });
    }

    /// A menu may belong to another menu.
    private static boolean belongs(PopupWindow popup, Window owner) {
        var at = popup.getOwnerWindow();
        while (at instanceof PopupWindow menu) {
            at = menu.getOwnerWindow();
        }
        return owner.equals(at);
    }

    private static void scale(PopupControl popup, double factor) {
        popup.setStyle("-fx-font-size: " + Math.round(FONT * factor) + "px;");
        if (popup instanceof Tooltip tip) {
            tip.setMaxWidth(WIDEST_TIP * factor);
        }
    }
}
