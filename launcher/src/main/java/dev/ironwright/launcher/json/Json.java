package dev.ironwright.launcher.json;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.TypeAdapter;
import com.google.gson.annotations.SerializedName;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/// Serializes records as compact JSON, with one key for each component, in declaration order.
///
/// - A null component is written as `null`.
/// - An empty [Optional] is omitted together with its key.
/// - The keys of a [InlinedSection] are written directly into the enclosing object.
/// - [SerializedName] overrides the name of a key.
///
/// Component names are part of the documented output, so renaming one is a breaking change.
public final class Json {
    private static final Gson GSON =
            new GsonBuilder()
                    .serializeNulls()
                    .serializeSpecialFloatingPointValues()
                    .disableHtmlEscaping()
                    .registerTypeHierarchyAdapter(Record.class, new RecordAdapter())
                    .create();

    /// A group of keys that appears in the enclosing object instead of a nested one.
    public interface InlinedSection {}

    private Json() {}

    /// Returns the record as one line of JSON.
    public static String serialize(Record record) {
        return GSON.toJson(record);
    }

    /// Converts each element of a collection.
    static <T, R> List<R> mapToList(Collection<T> elements, Function<? super T, R> converter) {
        return elements.stream().map(converter).toList();
    }

    /// Returns a map with an entry for each element, in the order of the collection.
    static <T, V> Map<String, V> toOrderedMap(
            Collection<T> elements, Function<T, String> keyFunction, Function<T, V> valueFunction) {
        var map = new LinkedHashMap<String, V>();
        elements.forEach(
                element -> map.put(keyFunction.apply(element), valueFunction.apply(element)));
        return map;
    }

    /// Converts the values of a map, and keeps their order.
    static <T, V> Map<String, V> mapValues(Map<String, T> map, Function<T, V> converter) {
        return toOrderedMap(
                map.entrySet(), Map.Entry::getKey, entry -> converter.apply(entry.getValue()));
    }

    /// Returns a duration in seconds, truncated to milliseconds.
    public static double toSeconds(Duration duration) {
        return duration.toMillis() / 1e3;
    }

    /// Returns the name of a constant in lower case, with hyphens between the words.
    static String kebabCaseName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static @Nullable Integer valueOrNull(OptionalInt number) {
        return number.isPresent() ? number.getAsInt() : null;
    }

    private static final class RecordAdapter extends TypeAdapter<Record> {
        @Override
        public void write(JsonWriter out, Record record) throws IOException {
            out.beginObject();
            writeComponents(out, record);
            out.endObject();
        }

        private static void writeComponents(JsonWriter out, Object record) throws IOException {
            for (var component : record.getClass().getRecordComponents()) {
                var value = componentValue(component, record);
                if (value instanceof Optional<?> optional) {
                    if (optional.isEmpty()) {
                        continue;
                    }
                    value = optional.get();
                }
                if (value instanceof InlinedSection) {
                    writeComponents(out, value);
                } else {
                    out.name(jsonKeyOf(component));
                    GSON.toJson(value, adapterType(value), out);
                }
            }
        }

        private static String jsonKeyOf(RecordComponent component) {
            var serializedName = component.getAccessor().getAnnotation(SerializedName.class);
            return serializedName == null ? component.getName() : serializedName.value();
        }

        /// Returns the type for which to look up a value's Gson adapter. All collections share
        /// one type, as do all maps, so that Gson does not create an adapter for each
        /// implementation class.
        private static Class<?> adapterType(@Nullable Object value) {
            return switch (value) {
                case Collection<?> _ -> Collection.class;
                case Map<?, ?> _ -> Map.class;
                case null, default -> Object.class;
            };
        }

        private static @Nullable Object componentValue(RecordComponent component, Object record) {
            try {
                var accessor = component.getAccessor();
                accessor.setAccessible(true);
                return accessor.invoke(record);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("cannot read " + component, e);
            }
        }

        @Override
        public Record read(JsonReader in) {
            throw new UnsupportedOperationException("the output records are only written");
        }
    }
}
