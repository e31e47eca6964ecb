package dev.ironwright.reports.itf;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.invariants.scenario.ReplayResult;

import java.util.ArrayList;
import java.util.List;

/// Commentary on a state of a trace, stored under `notes` in the trace's `#meta`.
///
/// @param stateIndex the zero-based index of the state
public record TraceNote(int stateIndex, String text) {

    private static final String NOTES_KEY = "notes";

    /// Returns a scenario's introduction, and its notes on the states that the replay reveals.
    public static List<TraceNote> notesOf(ReplayResult replayResult) {
        var notes =
                new ArrayList<>(
                        introductionNotes(
                                replayResult.scenario().title(),
                                replayResult.scenario().description()));
        int stateCount = replayResult.trace().map(trace -> trace.length()).orElse(0);
        replayResult.notes().stream()
                .filter(note -> note.stepCount() < stateCount)
                .forEach(note -> notes.add(new TraceNote(note.stepCount(), note.line().text())));
        return notes;
    }

    /// Returns a scenario's title and description as a note on the initial state, if it has a
    /// description.
    public static List<TraceNote> introductionNotes(String title, String description) {
        return description.isBlank()
                ? List.of()
                : List.of(new TraceNote(0, (title + "\n\n" + description).strip()));
    }

    /// Adds notes to a trace that [ItfWriter] created, and returns the trace.
    public static JsonObject addToTrace(JsonObject trace, List<TraceNote> notes) {
        var notesArray = new JsonArray();
        for (var note : notes) {
            var json = new JsonObject();
            json.addProperty("state", note.stateIndex);
            json.addProperty("text", note.text);
            notesArray.add(json);
        }
        if (!notesArray.isEmpty()) {
            trace.getAsJsonObject("#meta").add(NOTES_KEY, notesArray);
        }
        return trace;
    }

    /// Reads the notes in a trace's `#meta`. Other tools may use the key differently, so entries
    /// of another form are ignored.
    static List<TraceNote> readNotes(JsonObject metadata) {
        var notes = new ArrayList<TraceNote>();
        if (metadata.get(NOTES_KEY) instanceof JsonArray notesArray) {
            for (JsonElement entry : notesArray) {
                if (entry instanceof JsonObject note
                        && note.get("state") instanceof JsonPrimitive stateIndexJson
                        && stateIndexJson.isNumber()
                        && stateIndexJson.getAsString().matches("\\d{1,9}")
                        && note.get("text") instanceof JsonPrimitive text) {
                    notes.add(new TraceNote(stateIndexJson.getAsInt(), text.getAsString()));
                }
            }
        }
        return List.copyOf(notes);
    }
}
