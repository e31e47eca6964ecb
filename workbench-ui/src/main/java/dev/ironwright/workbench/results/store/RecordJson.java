package dev.ironwright.workbench.results.store;

import com.google.common.collect.Maps;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.ReflectionAccessFilter.FilterResult;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;

import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.ValueTree;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;

/// Maps records to JSON by their declared types. A file can select only among the permitted
/// subtypes of a sealed interface, and every record is created by its constructor.
final class RecordJson implements TypeAdapterFactory {
    /// Version 1 of the format stored an index into these lists, so they must never change.
    private static final Map<Class<?>, List<String>> VERSION_1_NAMES =
            Map.of(
                    TraceEvent.class,
                            List.of(
                                    "ActionStep",
                                    "PacketDrop",
                                    "EnvironmentEvent",
                                    "UnrecordedStep"),
                    ValueTree.class,
                            List.of(
                                    "BooleanValue",
                                    "WholeNumber",
                                    "Text",
                                    "RecordFields",
                                    "Variant",
                                    "Sequence",
                                    "Tuple",
                                    "ElementSet",
                                    "SortedMapValue",
                                    "Opaque"));

    static final Gson GSON =
            new GsonBuilder()
                    .registerTypeAdapterFactory(new RecordJson())
                    .addReflectionAccessFilter(
                            type -> type.isRecord() ? FilterResult.ALLOW : FilterResult.BLOCK_ALL)
                    .serializeSpecialFloatingPointValues()
                    .enableComplexMapKeySerialization()
                    .disableHtmlEscaping()
                    .create();

    @Override
    @SuppressWarnings("unchecked") // Each branch has tested the type.
    public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        Class<?> rawType = type.getRawType();
        TypeAdapter<?> adapter = null;
        if (rawType == Optional.class && type.getType() instanceof ParameterizedType optional) {
            var listType =
                    TypeToken.getParameterized(List.class, optional.getActualTypeArguments());
            adapter =
                    new Converted<Optional<Object>, List<Object>>(
                            (TypeAdapter<List<Object>>) gson.getAdapter(listType),
                            value -> value.stream().toList(),
                            list -> list.stream().findFirst());
        } else if (rawType == OptionalInt.class) {
            adapter =
                    new Converted<OptionalInt, int[]>(
                            gson.getAdapter(int[].class),
                            value -> value.stream().toArray(),
                            array -> Arrays.stream(array).findFirst());
        } else if (rawType == Duration.class) {
            adapter =
                    new Converted<Duration, String>(
                            gson.getAdapter(String.class), Duration::toString, Duration::parse);
        } else if (rawType.isInterface() && rawType.isSealed()) {
            adapter = new Tagged(gson, rawType);
        }
        return (TypeAdapter<T>) adapter;
    }

    private static Stream<Class<?>> subtypesOf(Class<?> type) {
        return type.isInterface() && type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(RecordJson::subtypesOf)
                : Stream.of(type);
    }

    /// Stores a value of type `T` as one of type `S`.
    private static final class Converted<T, S> extends TypeAdapter<T> {
        private final TypeAdapter<S> storedAdapter;
        private final Function<T, S> toStored;
        private final Function<S, T> fromStored;

        Converted(
                TypeAdapter<S> storedAdapter, Function<T, S> toStored, Function<S, T> fromStored) {
            this.storedAdapter = storedAdapter;
            this.toStored = toStored;
            this.fromStored = fromStored;
        }

        @Override
        public void write(JsonWriter out, T value) throws IOException {
            storedAdapter.write(out, toStored.apply(value));
        }

        @Override
        public T read(JsonReader in) throws IOException {
            return fromStored.apply(storedAdapter.read(in));
        }
    }

    /// Stores a value of a sealed interface as its simple class name, followed by its fields.
    private static final class Tagged extends TypeAdapter<Object> {
        private final Gson gson;
        private final Map<String, Class<?>> subtypesByName;
        private final List<String> version1Names;

        Tagged(Gson gson, Class<?> type) {
            this.gson = gson;
            subtypesByName =
                    Maps.uniqueIndex(subtypesOf(type).distinct().toList(), Class::getSimpleName);
            version1Names = VERSION_1_NAMES.getOrDefault(type, List.of());
        }

        @Override
        public void write(JsonWriter out, Object value) throws IOException {
            var name = value.getClass().getSimpleName();
            if (!subtypesByName.containsKey(name)) {
                throw new JsonParseException("cannot store " + value.getClass());
            }
            out.beginArray().value(name);
            gson.toJson(value, value.getClass(), out);
            out.endArray();
        }

        @Override
        public Object read(JsonReader in) throws IOException {
            in.beginArray();
            var name =
                    in.peek() == JsonToken.NUMBER
                            ? version1Names.get(in.nextInt())
                            : in.nextString();
            var subtype = subtypesByName.get(name);
            if (subtype == null) {
                throw new JsonParseException("unknown type " + name);
            }
            Object value = gson.getAdapter(subtype).read(in);
            in.endArray();
            return value;
        }
    }
}
