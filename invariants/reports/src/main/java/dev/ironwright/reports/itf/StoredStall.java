package dev.ironwright.reports.itf;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.reports.StallMarks;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/// Stores the marks of a stall under `stall` in a trace's `#meta`.
public final class StoredStall {
    private StoredStall() {}

    public static void addToTrace(JsonObject trace, StallMarks marks) {
        var faults = new JsonArray();
        marks.lastingFaults().forEach(faults::add);
        var json = new JsonObject();
        json.addProperty("start", marks.start());
        json.add("lastingFaults", faults);
        trace.getAsJsonObject("#meta").add("stall", json);
    }

    /// Reads the marks. Other tools may use the key differently, so other forms are ignored.
    static Optional<StallMarks> read(JsonObject metadata, int stateCount) {
        if (!(metadata.get("stall") instanceof JsonObject json
                && json.get("lastingFaults") instanceof JsonArray faults)) {
            return Optional.empty();
        }
        var indexes =
                faults.asList().stream()
                        .flatMap(it -> stateIndex(it, stateCount).stream())
                        .filter(it -> it > 0)
                        .toList();
        return stateIndex(json.get("start"), stateCount).map(it -> new StallMarks(it, indexes));
    }

    private static Optional<Integer> stateIndex(@Nullable JsonElement json, int stateCount) {
        return Optional.of(String.valueOf(json))
                .filter(it -> it.matches("\\d{1,9}"))
                .map(Integer::valueOf)
                .filter(it -> it < stateCount);
    }
}
