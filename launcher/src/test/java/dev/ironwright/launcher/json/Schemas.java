package dev.ironwright.launcher.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Checks output against the files in `docs/schemas`, with the keywords that [SchemaWriter] uses.
///
/// It also rejects a key that a schema does not describe. The schemas themselves allow such keys,
/// so that they accept the output of later releases.
public final class Schemas {

    static final Path FOLDER =
            Stream.of("../docs", "../../docs")
                    .map(Path::of)
                    .filter(Files::isDirectory)
                    .findFirst()
                    .orElseThrow()
                    .resolve("schemas");

    private final JsonObject document;

    private Schemas(String fileName) {
        try {
            document =
                    JsonParser.parseString(Files.readString(FOLDER.resolve(fileName)))
                            .getAsJsonObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Asserts that a command's JSON output conforms to its schema.
    public static void assertConforms(String command, String output) {
        assertEquals(List.of(), violations(command, output), command);
    }

    static List<String> violations(String command, String output) {
        var schemas = new Schemas(command + ".schema.json");
        return schemas.violations(schemas.document, JsonParser.parseString(output), "");
    }

    private List<String> violations(JsonObject schema, JsonElement value, String path) {
        if (schema.has("$ref")) {
            var fileAndName = schema.get("$ref").getAsString().split("#/\\$defs/", 2);
            var owner = fileAndName[0].isEmpty() ? this : new Schemas(fileAndName[0]);
            var target = owner.document.getAsJsonObject("$defs").getAsJsonObject(fileAndName[1]);
            return owner.violations(target, value, path);
        }
        if (schema.has("anyOf")) {
            return schema.getAsJsonArray("anyOf").asList().stream()
                    .map(it -> violations(it.getAsJsonObject(), value, path))
                    .min(Comparator.comparingInt(List::size))
                    .orElseThrow();
        }
        if (schema.has("type") && !hasType(value, schema.get("type").getAsString())) {
            return List.of(path + " is not of the type " + schema.get("type").getAsString());
        }
        var violations = new ArrayList<String>();
        if (schema.has("items")) {
            for (var element : value.getAsJsonArray()) {
                violations.addAll(
                        violations(schema.getAsJsonObject("items"), element, path + "[]"));
            }
        } else if (schema.has("properties") || schema.has("additionalProperties")) {
            addViolationsOfKeys(schema, value.getAsJsonObject(), path, violations);
        }
        return violations;
    }

    private void addViolationsOfKeys(
            JsonObject schema, JsonObject object, String path, List<String> violations) {
        if (schema.has("required")) {
            for (var key : schema.getAsJsonArray("required")) {
                if (!object.has(key.getAsString())) {
                    violations.add(path + "." + key.getAsString() + " is missing");
                }
            }
        }
        for (var key : object.keySet()) {
            var property =
                    schema.has("properties")
                            ? schema.getAsJsonObject("properties").getAsJsonObject(key)
                            : schema.getAsJsonObject("additionalProperties");
            violations.addAll(
                    property == null
                            ? List.of(path + "." + key + " is not described")
                            : violations(property, object.get(key), path + "." + key));
        }
    }

    private static boolean hasType(JsonElement value, String type) {
        var primitive = value.isJsonPrimitive() ? value.getAsJsonPrimitive() : null;
        return switch (type) {
            case "object" -> value.isJsonObject();
            case "array" -> value.isJsonArray();
            case "null" -> value.isJsonNull();
            case "string" -> primitive != null && primitive.isString();
            case "boolean" -> primitive != null && primitive.isBoolean();
            case "number" -> primitive != null && primitive.isNumber();
            case "integer" -> value.toString().matches("-?\\d+");
            default -> throw new IllegalArgumentException("no such type: " + type);
        };
    }
}
