package dev.ironwright.grader;

import static java.util.Objects.requireNonNullElse;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.internal.Spaces;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.options.OptionValueParser;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Parses and validates `lab.json`, the definition of a course exercise.
final class LabJsonParser {

    private static final Gson GSON = new Gson();
    private static final int MAX_POINTS = 1_000_000;

    /// The components of these records are the permitted keys. Numbers are read as strings,
    /// because they may be written like the values of options.
    private record Lab(
            @Nullable String title,
            @Nullable List<String> files,
            @Nullable JsonElement suspects,
            @Nullable List<JsonElement> levels) {}

    private record Level(
            @Nullable String name,
            @Nullable String points,
            @Nullable String questions,
            @Nullable String execution,
            @Nullable String model,
            @Nullable String claim,
            @Nullable List<String> bugs,
            @Nullable List<String> right,
            @Nullable List<JsonElement> walks,
            @Nullable List<String> rules,
            @Nullable JsonElement hidden,
            @Nullable JsonElement bounds,
            @Nullable String time,
            @Nullable String depth,
            @Nullable JsonElement hints) {}

    private record Walks(
            @Nullable JsonElement bounds, @Nullable String count, @Nullable String depth) {}

    private final String fileName;
    private final Lab lab;
    private final boolean allowsSuspects;

    LabJsonParser(String fileName, String text) {
        this.fileName = fileName;
        try {
            var json = JsonParser.parseString(Spaces.normalizeOutsideQuotes(text));
            lab = bind("the file", json, Lab.class);
        } catch (JsonParseException e) {
            throw invalid("the file", "JSON: " + e.getMessage());
        }
        allowsSuspects = flag("suspects", lab.suspects, true);
    }

    String title() {
        return given("title", lab.title);
    }

    List<String> requiredFileNames() {
        return nonEmpty("files", lab.files, "the files that students submit");
    }

    boolean allowsSuspects() {
        return allowsSuspects;
    }

    List<LabLevel> levels() {
        return Values.map(
                nonEmpty("levels", lab.levels, "levels"),
                json -> levelOf(bind("levels", json, Level.class)));
    }

    private LabLevel levelOf(Level level) {
        boolean isHidden = flag("hidden", level.hidden, false);
        return new LabLevel(
                given("name", level.name),
                count("points", given("points", level.points), MAX_POINTS),
                taskOf(level),
                isHidden,
                configurationsOf(level),
                timeLimit(requireNonNullElse(level.time, "10s")),
                optionalCount("depth", level.depth, Integer.MAX_VALUE),
                stringMap("hints", level.hints));
    }

    /// The key `bounds` has either one configuration or a list of them.
    private List<Map<String, String>> configurationsOf(Level level) {
        if (!(level.bounds instanceof JsonArray configurations)) {
            return List.of(stringMap("bounds", level.bounds));
        }
        if (level.questions != null || level.execution != null) {
            throw invalid("bounds", "a single JSON object in a level that replays a scenario");
        }
        if (configurations.isEmpty()) {
            throw invalid("bounds", "a JSON object or a non-empty list of objects");
        }
        return Values.map(configurations.asList(), json -> stringMap("bounds", json));
    }

    private StudentTask taskOf(Level level) {
        if ((level.questions != null || level.bugs != null || level.execution != null)
                && (level.walks != null || level.rules != null)) {
            throw invalid(
                    "walks and rules", "omitted from a level with questions, bugs or an execution");
        }
        if (level.questions != null) {
            return new StudentTask.QuestionsTask(submittedScenario("questions", level.questions));
        }
        if (level.bugs != null) {
            return new StudentTask.ClaimsTask(
                    nonEmpty("bugs", level.bugs, "seeded bug names"), orEmpty(level.right));
        }
        if (level.execution != null) {
            return new StudentTask.ExecutionTask(
                    submittedScenario("execution", level.execution),
                    given("model", level.model),
                    Optional.ofNullable(level.claim));
        }
        return new StudentTask.ModelTask(
                Values.map(orEmpty(level.walks), this::walksOf), orEmpty(level.rules));
    }

    private LevelWalks walksOf(JsonElement json) {
        var walks = bind("each entry of walks", json, Walks.class);
        return new LevelWalks(
                stringMap("bounds", walks.bounds),
                optionalCount("count", walks.count, LevelWalks.DEFAULT_COUNT),
                optionalCount("depth", walks.depth, LevelWalks.DEFAULT_DEPTH));
    }

    private String submittedScenario(String key, String name) {
        if (!FileNames.hasExtension(name, ".scenario") || !requiredFileNames().contains(name)) {
            throw invalid(key, "a .scenario file that is also listed in `files`");
        }
        return name;
    }

    private boolean flag(String key, @Nullable JsonElement json, boolean defaultValue) {
        if (json != null && !(json instanceof JsonPrimitive it && it.isBoolean())) {
            throw invalid(key, "true or false");
        }
        return json == null ? defaultValue : json.getAsBoolean();
    }

    private int optionalCount(String key, @Nullable String text, int defaultValue) {
        return text == null ? defaultValue : count(key, text, Integer.MAX_VALUE);
    }

    private int count(String key, String text, int max) {
        try {
            return Math.toIntExact(OptionValueParser.parseCount(key, text, max));
        } catch (OptionException _) {
            throw invalid(key, "a whole number, at least 1");
        }
    }

    private Duration timeLimit(String text) {
        try {
            return OptionValueParser.parseDuration("time", text);
        } catch (OptionException e) {
            throw invalid("time", e.reason());
        }
    }

    private Map<String, String> stringMap(String key, @Nullable JsonElement json) {
        var strings = new LinkedHashMap<String, String>();
        if (json != null) {
            asObject(key, json).asMap().forEach((name, it) -> strings.put(name, asString(key, it)));
        }
        return strings;
    }

    /// Gson ignores unknown keys and accepts nulls, so the keys and values are checked first.
    private <T extends Record> T bind(String what, JsonElement json, Class<T> type) {
        var typesByKey = new TreeMap<String, Type>();
        for (var component : type.getRecordComponents()) {
            typesByKey.put(component.getName(), component.getGenericType());
        }
        asObject(what, json)
                .asMap()
                .forEach((key, value) -> {
                    var valueType = typesByKey.get(key);
                    if (valueType == null) {
                        throw invalid(key, "one of the keys " + typesByKey.keySet());
                    } else if (valueType == String.class) {
                        var _ = asString(key, value);
                    } else if (valueType instanceof ParameterizedType list) {
                        if (!value.isJsonArray()) {
                            throw invalid(key, "a list");
                        }
                        if (list.getActualTypeArguments()[0] == String.class) {
                            value.getAsJsonArray().forEach(it -> asString(key, it));
                        }
                    }
                });
        return GSON.fromJson(json, type);
    }

    private String asString(String key, JsonElement json) {
        if (!json.isJsonPrimitive()) {
            throw invalid(key, "a string, number or boolean");
        }
        return json.getAsString();
    }

    private JsonObject asObject(String key, JsonElement json) {
        if (!json.isJsonObject()) {
            throw invalid(key, "a JSON object");
        }
        return json.getAsJsonObject();
    }

    private String given(String key, @Nullable String value) {
        if (value == null) {
            throw invalid(key, "given");
        }
        return value;
    }

    private <T> List<T> nonEmpty(String key, @Nullable List<T> list, String elements) {
        if (list == null || list.isEmpty()) {
            throw invalid(key, "a non-empty list of " + elements);
        }
        return List.copyOf(list);
    }

    private static <T> List<T> orEmpty(@Nullable List<T> list) {
        return list == null ? List.of() : List.copyOf(list);
    }

    private LabException invalid(String key, String expected) {
        return new LabException(
                "invalid lab definition in %s: %s must be %s".formatted(fileName, key, expected));
    }
}
