package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.RandomSearchRun;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.reports.CheckWarnings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A warning. Only one of the kind `source` has a location.
///
/// @param kind The kind is `never-enabled` (in a simulation, `never-taken`),
///     `unexpectedly-enabled`, `never-asked`, `premise-never-true`, `not-reached`,
///     `equal-packets`, `repeated-setting`, `unknown-host`, `outside-domain`, `absent-packet`,
///     `ambiguous-component`, `random-search-failed` or `source`.
/// @param subject This names the subject of the warning, such as an action, a claim or a file.
/// @param text This is the text of the warning.
record WarningJson(
        String kind,
        @SerializedName("of") String subject,
        String text,
        Optional<ErrorJson.SourceLocation> location) {

    /// Returns the search's warnings, such as vacuous claims, followed by the compiler's.
    static List<WarningJson> of(LivenessReport result, List<Diagnostic> compilerWarnings) {
        var warnings = new ArrayList<>(of(CheckWarnings.of(result.report()), compilerWarnings));
        result.randomSearch()
                .flatMap(RandomSearchRun::warning)
                .ifPresent(it ->
                        warnings.addFirst(
                                new WarningJson(
                                        "random-search-failed",
                                        "search",
                                        it + ".",
                                        Optional.empty())));
        return warnings;
    }

    static List<WarningJson> of(
            List<CheckWarnings.Warning> checkWarnings, List<Diagnostic> compilerWarnings) {
        var warnings = new ArrayList<WarningJson>();
        for (var warning : checkWarnings) {
            var kind = Json.kebabCaseName(warning.kind());
            warnings.add(
                    new WarningJson(
                            kind, warning.subjectName(), warning.text() + ".", Optional.empty()));
        }
        for (var warning : compilerWarnings) {
            var location = Optional.of(ErrorJson.SourceLocation.of(warning));
            warnings.add(new WarningJson("source", warning.file(), warning.message(), location));
        }
        return warnings;
    }
}
