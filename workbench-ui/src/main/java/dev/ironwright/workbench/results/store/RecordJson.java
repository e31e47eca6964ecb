package dev.ironwright.workbench.results.store;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.ReflectionAccessFilter.FilterResult;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;

/// Maps records to JSON by their declared types. A file can select only among the permitted
/// subtypes of a sealed interface, and every record is created by its constructor.
final class RecordJson implements TypeAdapterFactory {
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
            adapter = new Tagged(gson, subtypesOf(rawType).toList());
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

    /// Stores a value of a sealed interface as the index of its subtype, followed by its fields.
    private static final class Tagged extends TypeAdapter<Object> {
        private final Gson gson;
        private final List<Class<?>> subtypes;

        Tagged(Gson gson, List<Class<?>> subtypes) {
            this.gson = gson;
            this.subtypes = subtypes;
        }

        @Override
        public void write(JsonWriter out, Object value) throws IOException {
            int index = subtypes.indexOf(value.getClass());
            if (index < 0) {
                throw new JsonParseException("cannot store " + value.getClass());
            }
            out.beginArray().value(index);
            gson.toJson(value, value.getClass(), out);
            out.endArray();
        }

        @Override
        public Object read(JsonReader in) throws IOException {
            in.beginArray();
            Object value = gson.getAdapter(subtypes.get(in.nextInt())).read(in);
            in.endArray();
            return value;
        }
    }
}
