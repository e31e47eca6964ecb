package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.report.Warnings;
import dev.ironwright.protocols.loader.Diagnostic;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An element of `warnings`. Only the compiler's warnings have a location.
record WarningJson(
        String kind,
        @SerializedName("of") String subject,
        String text,
        Optional<ErrorJson.Location> location) {

    /// Returns the search's warnings, such as vacuous claims, followed by the compiler's.
    static List<WarningJson> of(Report report, List<Diagnostic> sourceWarnings) {
        var warnings = new ArrayList<WarningJson>();
        for (var warning : Warnings.of(report)) {
            var kind = Json.label(warning.kind());
            warnings.add(
                    new WarningJson(kind, warning.of(), warning.text() + ".", Optional.empty()));
        }
        for (var warning : sourceWarnings) {
            var location = Optional.of(ErrorJson.Location.of(warning));
            warnings.add(new WarningJson("source", warning.file(), warning.message(), location));
        }
        return warnings;
    }
}
