package dev.ironwright.launcher.grading;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;

import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.invariants.options.OptionValues;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Parses and validates `lab.json`, the definition of a course exercise.
final class LabJson {

    private static final String QUESTIONS = "questions";
    private static final String EXECUTION = "execution";
    private static final String MODEL = "model";
    private static final String CLAIM = "claim";
    private static final String BUGS = "bugs";
    private static final String RIGHT = "right";
    private static final int MAX_POINTS = 1_000_000;

    private final String file;
    private final JsonObject lab;

    LabJson(String file, String text) {
        this.file = file;
        try {
            this.lab = object("the file", JsonParser.parseString(text));
        } catch (JsonParseException e) {
            throw invalidValueError("the file", "JSON: " + e.getMessage());
        }
        rejectUnknownKeys(lab, Set.of("title", "files", "levels"));
    }

    String title() {
        return text(lab, "title");
    }

    List<String> files() {
        var files = names(lab, "files");
        if (files.isEmpty()) {
            throw invalidValueError("files", "a non-empty list of the files that students submit");
        }
        return files;
    }

    List<Level> levels() {
        var levels = elements(lab, "levels").stream().map(this::level).toList();
        if (levels.isEmpty()) {
            throw invalidValueError("levels", "a non-empty list of levels");
        }
        return levels;
    }

    private Level level(JsonElement element) {
        var level = object("levels", element);
        rejectUnknownKeys(
                level,
                Set.of(
                        "name", "points", QUESTIONS, EXECUTION, MODEL, CLAIM, BUGS, RIGHT, "hidden",
                        "bounds", "time", "depth", "hints"));
        return new Level(
                text(level, "name"),
                count(level, "points", MAX_POINTS),
                task(level),
                Optional.ofNullable(level.get("hidden")).map(this::parseHidden).orElse(false),
                configurations(level),
                time(level),
                level.has("depth") ? count(level, "depth", Integer.MAX_VALUE) : Integer.MAX_VALUE,
                optionalStringMap(level, "hints"));
    }

    /// Reads the `bounds` field of a lab level. Its value is either one JSON object or a list
    /// of objects.
    private List<Map<String, String>> configurations(JsonObject level) {
        if (!(level.get("bounds") instanceof JsonArray list)) {
            return List.of(optionalStringMap(level, "bounds"));
        }
        if (level.has(QUESTIONS) || level.has(EXECUTION)) {
            throw invalidValueError(
                    "bounds", "a single JSON object in a level that replays a scenario");
        }
        if (list.isEmpty()) {
            throw invalidValueError("bounds", "a JSON object or a non-empty list of objects");
        }
        return list.asList().stream().map(each -> stringMap("bounds", each)).toList();
    }

    private Task task(JsonObject level) {
        if (level.has(QUESTIONS)) {
            return new Task.Questions(submittedScenario(level, QUESTIONS));
        }
        if (level.has(BUGS)) {
            var bugs = names(level, BUGS);
            if (bugs.isEmpty()) {
                throw invalidValueError(BUGS, "a non-empty list of seeded bug names");
            }
            return new Task.Claims(bugs, level.has(RIGHT) ? names(level, RIGHT) : List.of());
        }
        if (level.has(EXECUTION)) {
            return new Task.Execution(
                    submittedScenario(level, EXECUTION),
                    text(level, MODEL),
                    level.has(CLAIM) ? Optional.of(text(level, CLAIM)) : Optional.empty());
        }
        return new Task.Model();
    }

    /// Reads the name of a level's scenario, which must be one of the submitted files.
    private String submittedScenario(JsonObject level, String key) {
        var name = text(level, key);
        if (!name.endsWith(".scenario") || !files().contains(name)) {
            throw invalidValueError(key, "a .scenario file that is also listed in `files`");
        }
        return name;
    }

    private int count(JsonObject level, String key, int max) {
        try {
            return Math.toIntExact(OptionValues.count(key, text(level, key), max));
        } catch (OptionException _) {
            throw invalidValueError(key, "a whole number, at least 1");
        }
    }

    private Duration time(JsonObject level) {
        try {
            return level.has("time")
                    ? OptionValues.time("time", text(level, "time"))
                    : Duration.ofSeconds(10);
        } catch (OptionException e) {
            throw invalidValueError("time", e.reason());
        }
    }

    private boolean parseHidden(JsonElement element) {
        if (element.isJsonPrimitive() && element.getAsJsonPrimitive().isBoolean()) {
            return element.getAsBoolean();
        }
        throw invalidValueError("hidden", "true or false");
    }

    private Map<String, String> optionalStringMap(JsonObject level, String key) {
        return level.has(key) ? stringMap(key, level.get(key)) : Map.of();
    }

    private Map<String, String> stringMap(String key, JsonElement element) {
        var texts = new LinkedHashMap<String, String>();
        object(key, element)
                .entrySet()
                .forEach(each -> texts.put(each.getKey(), text(key, each.getValue())));
        return texts;
    }

    private List<String> names(JsonObject parent, String key) {
        return elements(parent, key).stream().map(each -> text(key, each)).toList();
    }

    private List<JsonElement> elements(JsonObject parent, String key) {
        var value = parent.get(key);
        if (value == null || !value.isJsonArray()) {
            throw invalidValueError(key, "a list");
        }
        return new ArrayList<>(value.getAsJsonArray().asList());
    }

    private String text(JsonObject parent, String key) {
        var value = parent.get(key);
        if (value == null) {
            throw invalidValueError(key, "given");
        }
        return text(key, value);
    }

    private String text(String key, JsonElement element) {
        if (!element.isJsonPrimitive()) {
            throw invalidValueError(key, "a string, number or boolean");
        }
        return element.getAsString();
    }

    private JsonObject object(String key, JsonElement element) {
        if (!element.isJsonObject()) {
            throw invalidValueError(key, "a JSON object");
        }
        return element.getAsJsonObject();
    }

    private void rejectUnknownKeys(JsonObject object, Set<String> knownKeys) {
        for (var key : object.keySet()) {
            if (!knownKeys.contains(key)) {
                throw invalidValueError(
                        key, "one of the keys " + knownKeys.stream().sorted().toList());
            }
        }
    }

    private LabException invalidValueError(String key, String expected) {
        return new LabException(
                "invalid lab definition in %s: %s must be %s".formatted(file, key, expected));
    }
}
