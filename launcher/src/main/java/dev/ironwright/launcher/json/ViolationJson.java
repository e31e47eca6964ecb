package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Report;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// One violation that `check --keep-going` found.
///
/// @param verdict This is the verdict for this violation, such as `violated` or `deadlock`.
/// @param violatedConstraints These constraints are false in the last state of the
///     counterexample.
/// @param trace This is the counterexample, in the Informal Trace Format.
public record ViolationJson(
        String verdict,
        VerdictJson.ClaimSubject subject,
        @SerializedName("beyond") List<String> violatedConstraints,
        @Nullable JsonObject trace) {

    /// Converts the report of one violation.
    ///
    /// @param trace the counterexample, in the Informal Trace Format
    public static ViolationJson of(Report report, Optional<JsonObject> trace) {
        return new ViolationJson(
                report.verdict().label(),
                VerdictJson.ClaimSubject.of(report.verdict(), report.instance()),
                report.remarks().edge().beyond(),
                trace.orElse(null));
    }
}
