package dev.ironwright.runtime.internal.json;

import com.google.gson.reflect.TypeToken;

import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/// The scalars that have a JSON form, and the parts of generic types.
public final class JsonTypes {
    /// The parser of each scalar's text.
    public static final Map<Class<?>, Function<String, ?>> SCALARS = scalars();

    private JsonTypes() {}

    private static Map<Class<?>, Function<String, ?>> scalars() {
        var parsers = new HashMap<Class<?>, Function<String, ?>>();
        parsers.put(String.class, it -> it);
        parsers.put(Boolean.class, Map.of("true", true, "false", false)::get);
        parsers.put(Character.class, it -> it.length() == 1 ? it.charAt(0) : null);
        parsers.put(Byte.class, Byte::valueOf);
        parsers.put(Short.class, Short::valueOf);
        parsers.put(Integer.class, Integer::valueOf);
        parsers.put(Long.class, Long::valueOf);
        parsers.put(Float.class, Float::valueOf);
        parsers.put(Double.class, Double::valueOf);
        Map.copyOf(parsers)
                .forEach((type, parser) ->
                        parsers.put(MethodType.methodType(type).unwrap().returnType(), parser));
        parsers.put(Void.class, _ -> null);
        parsers.put(byte[].class, Base64.getDecoder()::decode);
        parsers.put(BigInteger.class, BigInteger::new);
        parsers.put(BigDecimal.class, BigDecimal::new);
        parsers.put(UUID.class, UUID::fromString);
        parsers.put(Duration.class, Duration::parse);
        parsers.put(Instant.class, Instant::parse);
        parsers.put(LocalDate.class, LocalDate::parse);
        parsers.put(LocalTime.class, LocalTime::parse);
        parsers.put(LocalDateTime.class, LocalDateTime::parse);
        parsers.put(OffsetDateTime.class, OffsetDateTime::parse);
        return Map.copyOf(parsers);
    }

    @SuppressWarnings("unchecked") // The keys of sorted types are checked to be comparable.
    public static Comparator<Object> naturalOrder() {
        return (Comparator<Object>) (Comparator<?>) Comparator.<String>naturalOrder();
    }

    /// Returns the class of a type, or `Object` for a wildcard or variable.
    public static Class<?> rawClass(Type type) {
        return switch (type) {
            case Class<?> it -> it;
            case ParameterizedType it -> (Class<?>) it.getRawType();
            default -> Object.class;
        };
    }

    public static Type argument(Type type, int index) {
        return ((ParameterizedType) type).getActualTypeArguments()[index];
    }

    /// Returns the type of a component in a record of the given type, such as `List<String>` for
    /// the `List<T>` of a `Batch<String>`.
    static Type resolve(Type component, Type owner) {
        if (!(owner instanceof ParameterizedType)) {
            return component;
        }
        return switch (component) {
            case TypeVariable<?> it ->
                    argument(owner, List.of(rawClass(owner).getTypeParameters()).indexOf(it));
            case WildcardType it -> resolve(it.getUpperBounds()[0], owner);
            case ParameterizedType it -> {
                var arguments =
                        Stream.of(it.getActualTypeArguments())
                                .map(argument -> resolve(argument, owner))
                                .toArray(Type[]::new);
                yield TypeToken.getParameterized(it.getRawType(), arguments).getType();
            }
            default -> component;
        };
    }
}
