package dev.ironwright.runtime.internal.status;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.StepListener;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Converts states and messages to JSON for the step log.
///
/// | value | JSON |
/// |---|---|
/// | record | an object; `"#"` is the name of its type, the others are its components |
/// | host | its name |
/// | list, set | an array |
/// | map | an array of pairs |
/// | Guava's multimap, table | a map of arrays, a map of maps |
/// | `Optional` | an array of one or none |
/// | enum constant | its name |
public final class StepLogJson {

    private static final ClassValue<RecordComponent[]> COMPONENTS_BY_CLASS =
            new ClassValue<>() {
                @Override
                protected RecordComponent[] computeValue(Class<?> type) {
                    var components = type.getRecordComponents();
                    Stream.of(components)
                            .forEach(component -> component.getAccessor().setAccessible(true));
                    return components;
                }
            };

    /// The methods that view Guava's containers as maps. The runtime does not depend on Guava.
    private static final ClassValue<Optional<Method>> MAP_VIEW_BY_CLASS =
            new ClassValue<>() {
                @Override
                protected Optional<Method> computeValue(Class<?> type) {
                    return guavaMethod(type, "Multimap", "asMap")
                            .or(() -> guavaMethod(type, "Table", "rowMap"));
                }
            };

    private StepLogJson() {}

    private static Optional<Method> guavaMethod(Class<?> type, String interfaceName, String name) {
        try {
            var container =
                    Class.forName(
                            "com.google.common.collect." + interfaceName,
                            false,
                            type.getClassLoader());
            return container.isAssignableFrom(type)
                    ? Optional.of(container.getMethod(name))
                    : Optional.empty();
        } catch (ReflectiveOperationException _) {
            return Optional.empty();
        }
    }

    public static RecordComponent[] recordComponents(Object record) {
        return COMPONENTS_BY_CLASS.get(record.getClass());
    }

    public static @Nullable Object componentValue(RecordComponent component, Object record) {
        return read(component.getAccessor(), record);
    }

    private static @Nullable Object read(Method accessor, Object owner) {
        try {
            return accessor.invoke(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot call " + accessor, e);
        }
    }

    /// Returns false for runtime data that is not part of the model's state.
    public static boolean isModelValue(@Nullable Object value) {
        return value == null
                || value instanceof Record
                || value instanceof Enum<?>
                || value instanceof Collection<?>
                || value instanceof Map<?, ?>
                || value.getClass().getName().startsWith("java.")
                || MAP_VIEW_BY_CLASS.get(value.getClass()).isPresent();
    }

    public static JsonElement toJson(@Nullable Object value) {
        return switch (value) {
            case null -> JsonNull.INSTANCE;
            case Number number -> new JsonPrimitive(number);
            case Boolean booleanValue -> new JsonPrimitive(booleanValue);
            case Enum<?> constant -> new JsonPrimitive(constant.name());
            case Optional<?> optional -> toJson(optional.stream().toList());
            case Map<?, ?> map -> {
                var entryPairs = new JsonArray();
                map.forEach((key, element) -> entryPairs.add(toJson(Arrays.asList(key, element))));
                yield entryPairs;
            }
            case Collection<?> collection -> {
                var array = new JsonArray();
                collection.forEach(element -> array.add(toJson(element)));
                yield array;
            }
            case StepListener.Letter(var host, var message) -> {
                var packetJson = new JsonObject();
                packetJson.add("host", toJson(host));
                packetJson.add("message", toJson(message));
                yield packetJson;
            }
            case Record record when !isHostId(record) -> recordToJson(record);
            default ->
                    MAP_VIEW_BY_CLASS
                            .get(value.getClass())
                            .map(view -> toJson(read(view, value)))
                            .orElseGet(() -> new JsonPrimitive(value.toString()));
        };
    }

    private static JsonObject recordToJson(Record record) {
        var jsonObject = new JsonObject();
        jsonObject.addProperty("#", record.getClass().getSimpleName());
        for (var component : recordComponents(record)) {
            var componentValue = componentValue(component, record);
            if (isModelValue(componentValue)) {
                jsonObject.add(component.getName(), toJson(componentValue));
            }
        }
        return jsonObject;
    }

    /// Returns whether the record identifies a host. `HostId` is matched by name, because
    /// each generated project declares its own.
    private static boolean isHostId(Record value) {
        return value instanceof HostName || value.getClass().getSimpleName().equals("HostId");
    }

    /// Escapes surrogates: unpaired ones represent binary data, and UTF-8 cannot encode them.
    public static String toEscapedText(JsonElement json) {
        var unescapedJson = json.toString();
        var escapedJson = new StringBuilder(unescapedJson.length());
        for (int i = 0; i < unescapedJson.length(); i++) {
            char character = unescapedJson.charAt(i);
            if (Character.isSurrogate(character)) {
                escapedJson.append("\\u").append(Integer.toHexString(character));
            } else {
                escapedJson.append(character);
            }
        }
        return escapedJson.toString();
    }
}
