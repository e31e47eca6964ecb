package dev.ironwright.invariants.itf;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.invariants.scenario.ReplayResult;

import java.util.ArrayList;
import java.util.List;

/// Commentary on a state of a trace, stored under `notes` in the trace's `#meta`.
///
/// @param state the zero-based index of the state
public record TraceNote(int state, String text) {

    private static final String KEY = "notes";

    /// Returns a scenario's introduction, and its notes on the states that the replay reveals.
    public static List<TraceNote> of(ReplayResult replayResult) {
        var notes =
                new ArrayList<>(
                        introduction(
                                replayResult.scenario().title(), replayResult.scenario().story()));
        int stateCount = replayResult.trace().map(trace -> trace.length()).orElse(0);
        replayResult.notes().stream()
                .filter(note -> note.position() < stateCount)
                .forEach(note -> notes.add(new TraceNote(note.position(), note.line().text())));
        return notes;
    }

    /// Returns a scenario's title and description as a note on the initial state, if it has a
    /// description.
    public static List<TraceNote> introduction(String title, String description) {
        return description.isBlank()
                ? List.of()
                : List.of(new TraceNote(0, (title + "\n\n" + description).strip()));
    }

    /// Adds notes to a trace that [ItfTrace] created, and returns the trace.
    public static JsonObject addTo(JsonObject trace, List<TraceNote> notes) {
        var array = new JsonArray();
        for (var note : notes) {
            var json = new JsonObject();
            json.addProperty("state", note.state);
            json.addProperty("text", note.text);
            array.add(json);
        }
        if (!array.isEmpty()) {
            trace.getAsJsonObject("#meta").add(KEY, array);
        }
        return trace;
    }

    /// Reads the notes in a trace's `#meta`. Other tools may use the key differently, so entries
    /// of another form are ignored.
    static List<TraceNote> read(JsonObject meta) {
        var notes = new ArrayList<TraceNote>();
        if (meta.get(KEY) instanceof JsonArray array) {
            for (JsonElement entry : array) {
                if (entry instanceof JsonObject note
                        && note.get("state") instanceof JsonPrimitive state
                        && state.isNumber()
                        && state.getAsString().matches("\\d{1,9}")
                        && note.get("text") instanceof JsonPrimitive text) {
                    notes.add(new TraceNote(state.getAsInt(), text.getAsString()));
                }
            }
        }
        return List.copyOf(notes);
    }
}
