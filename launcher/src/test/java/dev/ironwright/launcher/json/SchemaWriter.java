package dev.ironwright.launcher.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Derives the JSON Schema of a command from the records that it prints, by the rules of [Json].
/// A record's doc comment describes its object, and each `@param` describes one key.
final class SchemaWriter {

    private static final Map<Class<?>, String> SIMPLE_TYPES =
            Map.of(
                    String.class, "string",
                    boolean.class, "boolean",
                    Boolean.class, "boolean",
                    int.class, "integer",
                    Integer.class, "integer",
                    long.class, "integer",
                    Long.class, "integer",
                    BigInteger.class, "integer",
                    double.class, "number",
                    Double.class, "number");

    /// The key of a record's own description among those of its components.
    private static final String SUMMARY = "";

    private final Map<String, JsonObject> definitions = new TreeMap<>();

    private SchemaWriter() {}

    /// Returns a schema that accepts each of the outputs, and the output of a failed command.
    static JsonObject schemaOf(String command, List<Class<?>> outputs) {
        var writer = new SchemaWriter();
        var alternatives = new JsonArray();
        outputs.forEach(output -> alternatives.add(writer.reference(output)));
        if (!outputs.contains(CheckJson.class)) {
            alternatives.add(objectWith("$ref", "check.schema.json#/$defs/Check"));
        }
        var schema = objectWith("$schema", "https://json-schema.org/draft/2020-12/schema");
        schema.addProperty("title", "ironwright " + command + " --format json");
        schema.addProperty(
                "description",
                "The output is one of these objects. Check is the output of a check, and of"
                        + " any command that fails before it has a result.");
        schema.add("anyOf", alternatives);
        schema.add("$defs", new JsonObject());
        writer.definitions.forEach(schema.getAsJsonObject("$defs")::add);
        return schema;
    }

    private JsonObject reference(Class<?> record) {
        var qualifiedName = record.getName().substring(record.getPackageName().length() + 1);
        var name = qualifiedName.replace("Json", "").replace('$', '.');
        if (!definitions.containsKey(name)) {
            var definition = objectWith("description", descriptionOf(record, SUMMARY));
            definitions.put(name, definition);
            definition.addProperty("type", "object");
            definition.add("properties", new JsonObject());
            definition.add("required", new JsonArray());
            addKeys(record, true, definition);
        }
        return objectWith("$ref", "#/$defs/" + name);
    }

    private void addKeys(Class<?> record, boolean isAlwaysPresent, JsonObject definition) {
        var properties = definition.getAsJsonObject("properties");
        for (var component : record.getRecordComponents()) {
            boolean isOptional = component.getType() == Optional.class;
            var type = component.getGenericType();
            var valueType = isOptional ? lastArgumentOf(type) : type;
            boolean isRequired = isAlwaysPresent && !isOptional;
            if (valueType instanceof Class<?> section
                    && Json.InlinedSection.class.isAssignableFrom(section)) {
                recordsOf(section)
                        .forEach(it -> addKeys(it, isRequired && section.isRecord(), definition));
            } else if (!properties.has(keyOf(component))) {
                properties.add(keyOf(component), property(component, valueType));
                if (isRequired) {
                    definition.getAsJsonArray("required").add(keyOf(component));
                }
            }
        }
    }

    private JsonObject property(RecordComponent component, Type type) {
        var schema = schemaOf(type);
        if (component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
            schema = anyOf(Stream.of(schema, objectWith("type", "null")));
        }
        var property =
                objectWith(
                        "description",
                        descriptionOf(component.getDeclaringRecord(), component.getName()));
        property.asMap().putAll(schema.asMap());
        return property;
    }

    private JsonObject schemaOf(Type type) {
        return switch (type) {
            case ParameterizedType it
                    when List.of(List.class, Map.class).contains(it.getRawType()) -> {
                boolean isList = it.getRawType() == List.class;
                var schema = objectWith("type", isList ? "array" : "object");
                schema.add(isList ? "items" : "additionalProperties", schemaOf(lastArgumentOf(it)));
                yield schema;
            }
            case WildcardType it -> schemaOf(it.getUpperBounds()[0]);
            case Class<?> it when it == JsonElement.class -> new JsonObject();
            case Class<?> it when it == JsonObject.class -> objectWith("type", "object");
            case Class<?> it when it.isRecord() -> reference(it);
            case Class<?> it when it.isSealed() -> anyOf(recordsOf(it).map(this::reference));
            case Class<?> it when SIMPLE_TYPES.containsKey(it) ->
                    objectWith("type", SIMPLE_TYPES.get(it));
            default -> throw new IllegalArgumentException("no schema for " + type);
        };
    }

    private static Stream<Class<?>> recordsOf(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Stream.of(type.getPermittedSubclasses())
                        .sorted(Comparator.comparing(Class::getName));
    }

    private static Type lastArgumentOf(Type type) {
        return List.of(((ParameterizedType) type).getActualTypeArguments()).getLast();
    }

    private static String keyOf(RecordComponent component) {
        var name = component.getAccessor().getAnnotation(SerializedName.class);
        return name == null ? component.getName() : name.value();
    }

    private static JsonObject anyOf(Stream<JsonObject> alternatives) {
        var schema = new JsonObject();
        schema.add("anyOf", new JsonArray());
        alternatives.forEach(schema.getAsJsonArray("anyOf")::add);
        return schema;
    }

    private static JsonObject objectWith(String key, String value) {
        var object = new JsonObject();
        object.addProperty(key, value);
        return object;
    }

    /// Fails unless a record has a doc comment, and a component is described in full sentences.
    private static String descriptionOf(Class<?> record, String component) {
        var text = docCommentOf(record).getOrDefault(component, "");
        if (!text.matches("[A-Z].*\\.")) {
            throw new AssertionError(
                    "the doc comment of %s needs a sentence%s"
                            .formatted(
                                    record.getName(),
                                    component.equals(SUMMARY) ? "" : " for @param " + component));
        }
        return text;
    }

    private static Map<String, String> docCommentOf(Class<?> record) {
        var declaration = "((?:^ *///.*\\R)++) *(?:public )?record " + record.getSimpleName();
        var matcher =
                Pattern.compile(declaration + "\\(", Pattern.MULTILINE).matcher(sourceOf(record));
        var comment = matcher.find() ? matcher.group(1).replaceAll("(?:\\s|///)++", " ") : "";
        var parts = comment.split("@param ", -1);
        var descriptions = new HashMap<>(Map.of(SUMMARY, parts[0].strip()));
        for (int i = 1; i < parts.length; i++) {
            var nameAndText = parts[i].split(" ", 2);
            descriptions.put(nameAndText[0], nameAndText[1].strip());
        }
        return descriptions;
    }

    private static String sourceOf(Class<?> record) {
        var path = record.getNestHost().getName().replace('.', '/') + ".java";
        var mainFile = Path.of("src/main/java", path);
        try {
            return Files.readString(
                    Files.exists(mainFile) ? mainFile : Path.of("src/test/java", path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
