package dev.ironwright.reports.itf;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.invariants.internal.input.InputText;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.reports.ValueTrees;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// Converts values to and from the JSON encoding of the Informal Trace Format, such as
/// `{"#bigint":"42"}`, `{"#set":[…]}` and `{"#map":[[k,v],…]}`.
public final class ItfValues {

    private ItfValues() {}

    /// A value as JSON.
    public static JsonElement toJson(ValueTree tree) {
        return switch (tree) {
            case ValueTree.BooleanValue(var value) -> new JsonPrimitive(value);
            case ValueTree.WholeNumber(var value) ->
                    singleKeyObject("#bigint", new JsonPrimitive(value.toString()));
            case ValueTree.Text(var value) -> new JsonPrimitive(value);
            case ValueTree.RecordFields(var fields, var _) -> {
                var object = new JsonObject();
                fields.forEach((name, value) -> object.add(name, toJson(value)));
                yield object;
            }
            case ValueTree.Variant(var tag, var value) -> {
                var object = singleKeyObject("tag", new JsonPrimitive(tag));
                object.add("value", toJson(value));
                yield object;
            }
            case ValueTree.Sequence(var elements) -> encodeArray(elements);
            case ValueTree.Tuple(var elements) -> singleKeyObject("#tup", encodeArray(elements));
            case ValueTree.ElementSet(var elements) ->
                    singleKeyObject("#set", encodeArray(elements));
            case ValueTree.SortedMapValue(var entries) ->
                    singleKeyObject("#map", encodeEntries(entries));
            case ValueTree.Opaque(var text) ->
                    singleKeyObject("#unserializable", new JsonPrimitive(text));
        };
    }

    private static JsonArray encodeArray(List<ValueTree> elements) {
        var array = new JsonArray();
        elements.forEach(element -> array.add(toJson(element)));
        return array;
    }

    private static JsonArray encodeEntries(List<ValueTree.MapEntry> entries) {
        var array = new JsonArray();
        entries.forEach(entry -> array.add(encodeArray(List.of(entry.key(), entry.value()))));
        return array;
    }

    private static JsonObject singleKeyObject(String name, JsonElement value) {
        var object = new JsonObject();
        object.add(name, value);
        return object;
    }

    /// Decodes a value.
    ///
    /// @throws ItfException if the JSON is not a valid ITF value
    public static ValueTree fromJson(JsonElement json) {
        return switch (json) {
            case JsonPrimitive primitive -> decodePrimitive(primitive);
            case JsonArray array -> new ValueTree.Sequence(decodeElements(array));
            case JsonObject object -> decodeObject(object);
            case JsonNull _ ->
                    throw new ItfException("expected a value in the trace, but found null");
            default -> throw unexpectedValueError("a value", json);
        };
    }

    private static ValueTree decodePrimitive(JsonPrimitive json) {
        if (json.isBoolean()) {
            return new ValueTree.BooleanValue(json.getAsBoolean());
        }
        return json.isNumber()
                ? decodeInteger(json.getAsString())
                : new ValueTree.Text(json.getAsString());
    }

    private static ValueTree decodeObject(JsonObject object) {
        var taggedValue =
                object.entrySet().stream()
                        .flatMap(field -> decodeTagged(field.getKey(), field.getValue()).stream())
                        .findFirst();
        if (taggedValue.isPresent()) {
            return taggedValue.get();
        }
        if (object.size() == 2 && object.has("value") && isText(object.get("tag"))) {
            return new ValueTree.Variant(
                    requireString(object.get("tag")), fromJson(object.get("value")));
        }
        var fields = new LinkedHashMap<String, ValueTree>();
        object.entrySet().forEach(field -> fields.put(field.getKey(), fromJson(field.getValue())));
        return new ValueTree.RecordFields(fields, Optional.empty());
    }

    /// Decodes a value with an ITF type tag such as `#set`. Returns empty if the key is not
    /// such a tag.
    private static Optional<ValueTree> decodeTagged(String tag, JsonElement value) {
        return switch (tag) {
            case "#bigint" -> Optional.of(decodeInteger(requireString(value)));
            case "#tup" -> Optional.of(new ValueTree.Tuple(decodeElements(requireArray(value))));
            case "#set" -> Optional.of(ValueTrees.setOf(decodeElements(requireArray(value))));
            case "#map" -> Optional.of(ValueTrees.mapOf(decodeEntries(requireArray(value))));
            case "#unserializable" -> Optional.of(new ValueTree.Opaque(requireString(value)));
            default -> Optional.empty();
        };
    }

    private static List<ValueTree> decodeElements(JsonArray array) {
        return array.asList().stream().map(ItfValues::fromJson).toList();
    }

    private static List<ValueTree.MapEntry> decodeEntries(JsonArray array) {
        var entries = new ArrayList<ValueTree.MapEntry>();
        for (var entryJson : array) {
            var keyAndValue = requireArray(entryJson);
            if (keyAndValue.size() != 2) {
                throw new ItfException(
                        "expected a [key, value] pair in a #map, but found "
                                + InputText.excerpt(keyAndValue));
            }
            entries.add(
                    new ValueTree.MapEntry(
                            fromJson(keyAndValue.get(0)), fromJson(keyAndValue.get(1))));
        }
        return entries;
    }

    private static ValueTree decodeInteger(String text) {
        try {
            return new ValueTree.WholeNumber(new BigInteger(text));
        } catch (NumberFormatException _) {
            throw unexpectedValueError("an integer", text);
        }
    }

    static ItfException unexpectedValueError(String expectedDescription, Object actualValue) {
        return new ItfException(
                "expected %s in the trace, but found %s"
                        .formatted(expectedDescription, InputText.excerpt(actualValue)));
    }

    private static boolean isText(JsonElement json) {
        return json instanceof JsonPrimitive primitive && primitive.isString();
    }

    static String requireString(JsonElement json) {
        if (json instanceof JsonPrimitive primitive) {
            return primitive.getAsString();
        }
        throw unexpectedValueError("a string", json);
    }

    static JsonArray requireArray(JsonElement json) {
        if (json instanceof JsonArray array) {
            return array;
        }
        throw unexpectedValueError("an array", json);
    }
}
