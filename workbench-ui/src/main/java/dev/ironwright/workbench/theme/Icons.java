package dev.ironwright.workbench.theme;

import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/// Factory methods for Feather icon nodes.
public final class Icons {

    private Icons() {}

    /// An icon in the colour of the text around it.
    public static FontIcon of(Feather icon) {
        return new FontIcon(icon);
    }

    /// Returns an icon with a CSS class that sets its size or colour.
    public static FontIcon of(Feather icon, String styleClass) {
        var iconNode = of(icon);
        iconNode.getStyleClass().add(styleClass);
        return iconNode;
    }
}
