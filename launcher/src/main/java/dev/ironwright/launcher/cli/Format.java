package dev.ironwright.launcher.cli;

import java.util.Locale;

/// The output format selected by `--format`.
enum Format {
    TEXT,
    JSON,
    JUNIT,
    SARIF;

    static Format of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// True of the reports for continuous integration.
    boolean isReport() {
        return this == JUNIT || this == SARIF;
    }
}
