package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Report;

import java.util.Optional;

/// Builds one element of the `violations` array in the JSON output of `check --keep-going`.
public final class ViolationJson {

    private ViolationJson() {}

    /// A finding with a trace to it.
    ///
    /// @param trace in the Informal Trace Format
    public static JsonObject of(Report report, Optional<JsonObject> trace) {
        var json = new JsonObject();
        VerdictJson.addTo(json, report.verdict(), report.instance());
        json.remove("complete");
        json.add("beyond", PruningJson.texts(report.remarks().edge().beyond()));
        json.add("trace", CheckJson.orNull(trace));
        return json;
    }
}
