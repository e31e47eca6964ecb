package dev.ironwright.workbench.theme;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;

import java.util.Locale;

/// The light and dark colour themes.
public enum Theme {
    LIGHT,
    DARK;

    public Theme opposite() {
        return this == LIGHT ? DARK : LIGHT;
    }

    /// The style sheet that JavaFX applies below all others.
    public String userAgentStylesheet() {
        return switch (this) {
            case LIGHT -> new PrimerLight().getUserAgentStylesheet();
            case DARK -> new PrimerDark().getUserAgentStylesheet();
        };
    }

    /// Returns the colours for canvas drawings.
    public Palette palette() {
        return switch (this) {
            case LIGHT -> Palette.LIGHT;
            case DARK -> Palette.DARK;
        };
    }

    /// Returns the theme's name in the settings, which is also the root node's style class.
    public String settingsName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns the theme with this label, or the light theme if the label is unknown.
    public static Theme fromSettingsName(String settingsName) {
        return settingsName.equals(DARK.settingsName()) ? DARK : LIGHT;
    }
}
