package dev.ironwright.runtime.internal.status;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.StepListener;

import org.jspecify.annotations.Nullable;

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
/// | `Optional` | an array of one or none |
/// | enum constant | its name |
public final class StepValues {

    private static final ClassValue<RecordComponent[]> COMPONENTS =
            new ClassValue<>() {
                @Override
                protected RecordComponent[] computeValue(Class<?> type) {
                    var components = type.getRecordComponents();
                    Stream.of(components).forEach(each -> each.getAccessor().setAccessible(true));
                    return components;
                }
            };

    private StepValues() {}

    public static RecordComponent[] components(Object record) {
        return COMPONENTS.get(record.getClass());
    }

    public static @Nullable Object get(RecordComponent component, Object record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot read the record component " + component.getName(), e);
        }
    }

    /// Returns false for runtime data that is not part of the model's state.
    public static boolean isValue(@Nullable Object value) {
        return value == null
                || value instanceof Record
                || value instanceof Enum<?>
                || value instanceof Collection<?>
                || value instanceof Map<?, ?>
                || value.getClass().getName().startsWith("java.");
    }

    public static JsonElement of(@Nullable Object value) {
        return switch (value) {
            case null -> JsonNull.INSTANCE;
            case Number number -> new JsonPrimitive(number);
            case Boolean flag -> new JsonPrimitive(flag);
            case Enum<?> constant -> new JsonPrimitive(constant.name());
            case Optional<?> optional -> of(optional.stream().toList());
            case Map<?, ?> map -> {
                var pairs = new JsonArray();
                map.forEach((key, each) -> pairs.add(of(Arrays.asList(key, each))));
                yield pairs;
            }
            case Collection<?> collection -> {
                var array = new JsonArray();
                collection.forEach(each -> array.add(of(each)));
                yield array;
            }
            case StepListener.Letter(var host, var message) -> {
                var letter = new JsonObject();
                letter.add("host", of(host));
                letter.add("message", of(message));
                yield letter;
            }
            case Record record when !isHost(record) -> ofRecord(record);
            default -> new JsonPrimitive(value.toString());
        };
    }

    private static JsonObject ofRecord(Record record) {
        var object = new JsonObject();
        object.addProperty("#", record.getClass().getSimpleName());
        for (var component : components(record)) {
            var each = get(component, record);
            if (isValue(each)) {
                object.add(component.getName(), of(each));
            }
        }
        return object;
    }

    /// Returns whether the record identifies a host. `HostId` is matched by name, because
    /// each generated project declares its own.
    private static boolean isHost(Record value) {
        return value instanceof HostName || value.getClass().getSimpleName().equals("HostId");
    }

    /// Escapes surrogates: unpaired ones represent binary data, and UTF-8 cannot encode them.
    public static String text(JsonElement json) {
        var unescaped = json.toString();
        var escaped = new StringBuilder(unescaped.length());
        for (int i = 0; i < unescaped.length(); i++) {
            char character = unescaped.charAt(i);
            if (Character.isSurrogate(character)) {
                escaped.append("\\u").append(Integer.toHexString(character));
            } else {
                escaped.append(character);
            }
        }
        return escaped.toString();
    }
}
