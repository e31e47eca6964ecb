package dev.ironwright.launcher.cli.common;

import java.util.Locale;

/// The output format selected by `--format`.
public enum Format {
    TEXT,
    JSON,
    JUNIT,
    SARIF;

    static Format of(String formatName) {
        return valueOf(formatName.toUpperCase(Locale.ROOT));
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns true for the report formats of continuous integration.
    public boolean isReport() {
        return this == JUNIT || this == SARIF;
    }
}
