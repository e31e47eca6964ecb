package dev.ironwright.grader;

import com.google.gson.Gson;

import java.util.Map;

/// The request sent to a grading process, as one line of JSON on its standard input.
///
/// @param lab the lab's folder
/// @param name the submission's name
/// @param texts the submitted files, by name
/// @param problems an error message for each missing or unreadable file, by name
/// @param memory the search's memory limit in bytes
record GradingRequest(
        String lab,
        String name,
        Map<String, String> texts,
        Map<String, String> problems,
        int workers,
        long memory,
        int levelTimeFactor) {

    private static final Gson GSON = new Gson();

    String toJsonLine() {
        return GSON.toJson(this);
    }

    Submission submission() {
        return new Submission(name, texts, problems);
    }

    static GradingRequest fromJsonLine(String jsonLine) {
        return GSON.fromJson(jsonLine, GradingRequest.class);
    }

    /// Encodes an outcome as one line of the response.
    static String encodeOutcome(LevelOutcome outcome) {
        return GSON.toJson(outcome);
    }

    static LevelOutcome decodeOutcome(String jsonLine) {
        return GSON.fromJson(jsonLine, LevelOutcome.class);
    }
}
