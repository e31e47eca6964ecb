package dev.ironwright.runtime.internal.session;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The JSON form of a request's components. A record is an object, an empty `Optional` is `null`,
/// and a record of a sealed interface is an object whose only key is the name of its type.
final class JsonValues {

    /// Gson itself rounds a `long` that is out of range, and wraps a `short` or a `byte`.
    private static final Map<Class<?>, Function<BigDecimal, Number>> EXACT_CONVERSIONS =
            Map.of(
                    long.class,
                    BigDecimal::longValueExact,
                    int.class,
                    BigDecimal::intValueExact,
                    short.class,
                    BigDecimal::shortValueExact,
                    byte.class,
                    BigDecimal::byteValueExact);

    private static final Gson GSON =
            new GsonBuilder()
                    .setStrictness(Strictness.STRICT)
                    .serializeNulls()
                    .disableHtmlEscaping()
                    .enableComplexMapKeySerialization()
                    .registerTypeAdapterFactory(new ModelTypes())
                    .create();

    private JsonValues() {}

    static String format(Object value, Type type) {
        return GSON.toJson(value, type);
    }

    /// Parses JSON, or an unquoted string or enum constant.
    static @Nullable Object parse(String word, Type type) {
        boolean isName = type instanceof Class<?> it && (it == String.class || it.isEnum());
        var value =
                isName && !word.startsWith("\"")
                        ? GSON.fromJson(new JsonPrimitive(word), type)
                        : GSON.<Object>fromJson(word, type);
        if (isName && value == null) {
            throw new JsonParseException("unknown constant " + word);
        }
        return value;
    }

    /// Returns the records and enums of a sealed hierarchy, or the type itself.
    static List<Class<?>> concreteTypes(Class<?> type) {
        return type.isInterface() && type.isSealed()
                ? Stream.of(type.getPermittedSubclasses())
                        .flatMap(it -> concreteTypes(it).stream())
                        .toList()
                : List.of(type);
    }

    private static final class ModelTypes implements TypeAdapterFactory {
        @Override
        @SuppressWarnings("unchecked") // Each adapter is for the raw type that selects it.
        public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> token) {
            var type = token.getRawType();
            var conversion =
                    EXACT_CONVERSIONS.get(MethodType.methodType(type).unwrap().returnType());
            if (conversion != null) {
                return (TypeAdapter<T>) new IntegerAdapter(conversion).nullSafe();
            }
            if (type == Optional.class && token.getType() instanceof ParameterizedType it) {
                return (TypeAdapter<T>) new OptionalAdapter(it.getActualTypeArguments()[0]);
            }
            return type.isInterface() && type.isSealed()
                    ? (TypeAdapter<T>) new SealedAdapter(type)
                    : null;
        }
    }

    private static final class IntegerAdapter extends TypeAdapter<Number> {
        private final Function<BigDecimal, Number> conversion;

        IntegerAdapter(Function<BigDecimal, Number> conversion) {
            this.conversion = conversion;
        }

        @Override
        public void write(JsonWriter out, Number value) throws IOException {
            out.value(value);
        }

        @Override
        public Number read(JsonReader in) throws IOException {
            var text = in.nextString();
            try {
                return conversion.apply(new BigDecimal(text));
            } catch (ArithmeticException | NumberFormatException e) {
                throw new JsonParseException(text + " is not an integer within range", e);
            }
        }
    }

    private static final class OptionalAdapter extends TypeAdapter<Optional<?>> {
        private final Type element;

        OptionalAdapter(Type element) {
            this.element = element;
        }

        @Override
        public void write(JsonWriter out, Optional<?> value) {
            GSON.toJson(value.orElse(null), element, out);
        }

        @Override
        public Optional<?> read(JsonReader in) {
            return Optional.ofNullable(GSON.fromJson(in, element));
        }
    }

    private static final class SealedAdapter extends TypeAdapter<Object> {
        private final Class<?> sealedType;

        SealedAdapter(Class<?> sealedType) {
            this.sealedType = sealedType;
        }

        @Override
        public void write(JsonWriter out, Object value) throws IOException {
            if (value instanceof Enum<?> constant) {
                out.value(constant.name());
            } else {
                var type = value.getClass();
                GSON.toJson(value, type, out.beginObject().name(type.getSimpleName()));
                out.endObject();
            }
        }

        @Override
        public Object read(JsonReader in) throws IOException {
            if (in.peek() == JsonToken.STRING) {
                return constant(in.nextString());
            }
            in.beginObject();
            var name = in.nextName();
            var type =
                    concreteTypes(sealedType).stream()
                            .filter(it -> it.getSimpleName().equals(name))
                            .findFirst()
                            .orElseThrow(() -> new JsonParseException("unknown type " + name));
            Object value = GSON.fromJson(in, type);
            in.endObject();
            return value;
        }

        private Object constant(String name) {
            return concreteTypes(sealedType).stream()
                    .filter(Class::isEnum)
                    .flatMap(type -> Stream.<Object>of(type.getEnumConstants()))
                    .filter(it -> ((Enum<?>) it).name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new JsonParseException("unknown constant " + name));
        }
    }
}
