package dev.ironwright.launcher.cli.common;

import java.util.Locale;

/// The output format selected by `--format`.
public enum OutputFormat {
    TEXT,
    JSON,
    JUNIT,
    SARIF;

    static OutputFormat of(String formatName) {
        return valueOf(formatName.toUpperCase(Locale.ROOT));
    }

    public String optionValue() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns true for the report formats of continuous integration.
    public boolean isCiReport() {
        return this == JUNIT || this == SARIF;
    }
}
