package dev.ironwright.grader;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;

import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.internal.Spaces;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.options.OptionValueParser;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Parses and validates `lab.json`, the definition of a course exercise.
final class LabJsonParser {

    private static final String QUESTIONS_KEY = "questions";
    private static final String EXECUTION_KEY = "execution";
    private static final String MODEL_KEY = "model";
    private static final String CLAIM_KEY = "claim";
    private static final String BUGS_KEY = "bugs";
    private static final String CORRECT_VARIANTS_KEY = "right";
    private static final String WALKS_KEY = "walks";
    private static final String RULES_KEY = "rules";
    private static final int MAX_POINTS = 1_000_000;

    private final String fileName;
    private final JsonObject labObject;

    LabJsonParser(String fileName, String text) {
        this.fileName = fileName;
        try {
            this.labObject =
                    asObject(
                            "the file",
                            JsonParser.parseString(Spaces.normalizeOutsideQuotes(text)));
        } catch (JsonParseException e) {
            throw invalidValueError("the file", "JSON: " + e.getMessage());
        }
        rejectUnknownKeys(labObject, Set.of("title", "files", "levels"));
    }

    String title() {
        return readString(labObject, "title");
    }

    List<String> requiredFileNames() {
        var fileNames = readStringList(labObject, "files");
        if (fileNames.isEmpty()) {
            throw invalidValueError("files", "a non-empty list of the files that students submit");
        }
        return fileNames;
    }

    List<LabLevel> levels() {
        var levels = readArray(labObject, "levels").stream().map(this::parseLevel).toList();
        if (levels.isEmpty()) {
            throw invalidValueError("levels", "a non-empty list of levels");
        }
        return levels;
    }

    private LabLevel parseLevel(JsonElement element) {
        var levelObject = asObject("levels", element);
        rejectUnknownKeys(
                levelObject,
                Set.of(
                        "name",
                        "points",
                        QUESTIONS_KEY,
                        EXECUTION_KEY,
                        MODEL_KEY,
                        CLAIM_KEY,
                        BUGS_KEY,
                        CORRECT_VARIANTS_KEY,
                        WALKS_KEY,
                        RULES_KEY,
                        "hidden",
                        "bounds",
                        "time",
                        "depth",
                        "hints"));
        return new LabLevel(
                readString(levelObject, "name"),
                readPositiveInt(levelObject, "points", MAX_POINTS),
                parseTask(levelObject),
                Optional.ofNullable(levelObject.get("hidden")).map(this::parseHidden).orElse(false),
                parseBoundConfigurations(levelObject),
                parseTimeLimit(levelObject),
                optionalPositiveInt(levelObject, "depth", Integer.MAX_VALUE),
                optionalStringMap(levelObject, "hints"));
    }

    /// Returns the sets of model parameters with which one level of a lab assignment is
    /// checked. They are read from the level's `bounds` field, which is either one JSON object
    /// or an array of objects.
    private List<Map<String, String>> parseBoundConfigurations(JsonObject levelObject) {
        if (!(levelObject.get("bounds") instanceof JsonArray boundsArray)) {
            return List.of(optionalStringMap(levelObject, "bounds"));
        }
        if (levelObject.has(QUESTIONS_KEY) || levelObject.has(EXECUTION_KEY)) {
            throw invalidValueError(
                    "bounds", "a single JSON object in a level that replays a scenario");
        }
        if (boundsArray.isEmpty()) {
            throw invalidValueError("bounds", "a JSON object or a non-empty list of objects");
        }
        return boundsArray.asList().stream()
                .map(boundsElement -> stringMap("bounds", boundsElement))
                .toList();
    }

    private StudentTask parseTask(JsonObject levelObject) {
        if (Stream.of(QUESTIONS_KEY, BUGS_KEY, EXECUTION_KEY).anyMatch(levelObject::has)
                && Stream.of(WALKS_KEY, RULES_KEY).anyMatch(levelObject::has)) {
            throw invalidValueError(
                    "walks and rules", "omitted from a level with questions, bugs or an execution");
        }
        if (levelObject.has(QUESTIONS_KEY)) {
            return new StudentTask.QuestionsTask(readScenarioFileName(levelObject, QUESTIONS_KEY));
        }
        if (levelObject.has(BUGS_KEY)) {
            var bugNames = readStringList(levelObject, BUGS_KEY);
            if (bugNames.isEmpty()) {
                throw invalidValueError(BUGS_KEY, "a non-empty list of seeded bug names");
            }
            return new StudentTask.ClaimsTask(
                    bugNames,
                    levelObject.has(CORRECT_VARIANTS_KEY)
                            ? readStringList(levelObject, CORRECT_VARIANTS_KEY)
                            : List.of());
        }
        if (levelObject.has(EXECUTION_KEY)) {
            return new StudentTask.ExecutionTask(
                    readScenarioFileName(levelObject, EXECUTION_KEY),
                    readString(levelObject, MODEL_KEY),
                    levelObject.has(CLAIM_KEY)
                            ? Optional.of(readString(levelObject, CLAIM_KEY))
                            : Optional.empty());
        }
        return new StudentTask.ModelTask(
                levelObject.has(WALKS_KEY)
                        ? readArray(levelObject, WALKS_KEY).stream().map(this::parseWalks).toList()
                        : List.of(),
                levelObject.has(RULES_KEY) ? readStringList(levelObject, RULES_KEY) : List.of());
    }

    private LevelWalks parseWalks(JsonElement element) {
        var walksObject = asObject("each entry of walks", element);
        rejectUnknownKeys(walksObject, Set.of("bounds", "count", "depth"));
        return new LevelWalks(
                optionalStringMap(walksObject, "bounds"),
                optionalPositiveInt(walksObject, "count", LevelWalks.DEFAULT_COUNT),
                optionalPositiveInt(walksObject, "depth", LevelWalks.DEFAULT_DEPTH));
    }

    private int optionalPositiveInt(JsonObject parent, String key, int defaultValue) {
        return parent.has(key) ? readPositiveInt(parent, key, Integer.MAX_VALUE) : defaultValue;
    }

    /// Reads the name of a scenario file from the JSON field `key`. The name must be one of
    /// the files that students are required to submit.
    private String readScenarioFileName(JsonObject levelObject, String key) {
        var name = readString(levelObject, key);
        if (!FileNames.hasExtension(name, ".scenario") || !requiredFileNames().contains(name)) {
            throw invalidValueError(key, "a .scenario file that is also listed in `files`");
        }
        return name;
    }

    private int readPositiveInt(JsonObject levelObject, String key, int max) {
        try {
            return Math.toIntExact(
                    OptionValueParser.parseCount(key, readString(levelObject, key), max));
        } catch (OptionException _) {
            throw invalidValueError(key, "a whole number, at least 1");
        }
    }

    private Duration parseTimeLimit(JsonObject levelObject) {
        try {
            return levelObject.has("time")
                    ? OptionValueParser.parseDuration("time", readString(levelObject, "time"))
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

    private Map<String, String> optionalStringMap(JsonObject levelObject, String key) {
        return levelObject.has(key) ? stringMap(key, levelObject.get(key)) : Map.of();
    }

    private Map<String, String> stringMap(String key, JsonElement element) {
        var stringsByKey = new LinkedHashMap<String, String>();
        asObject(key, element)
                .entrySet()
                .forEach(member ->
                        stringsByKey.put(member.getKey(), asString(key, member.getValue())));
        return stringsByKey;
    }

    private List<String> readStringList(JsonObject parent, String key) {
        return readArray(parent, key).stream().map(element -> asString(key, element)).toList();
    }

    private List<JsonElement> readArray(JsonObject parent, String key) {
        var value = parent.get(key);
        if (value == null || !value.isJsonArray()) {
            throw invalidValueError(key, "a list");
        }
        return new ArrayList<>(value.getAsJsonArray().asList());
    }

    private String readString(JsonObject parent, String key) {
        var value = parent.get(key);
        if (value == null) {
            throw invalidValueError(key, "given");
        }
        return asString(key, value);
    }

    private String asString(String key, JsonElement element) {
        if (!element.isJsonPrimitive()) {
            throw invalidValueError(key, "a string, number or boolean");
        }
        return element.getAsString();
    }

    private JsonObject asObject(String key, JsonElement element) {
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

    private LabException invalidValueError(String key, String expectedDescription) {
        return new LabException(
                "invalid lab definition in %s: %s must be %s"
                        .formatted(fileName, key, expectedDescription));
    }
}
