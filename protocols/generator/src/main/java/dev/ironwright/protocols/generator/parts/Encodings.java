package dev.ironwright.protocols.generator.parts;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.generator.source.Ungeneratable;

import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/// Selects the binary encoding for a Java type.
final class Encodings {

    /// The types for which `ByteReader` and `ByteWriter` have methods.
    private static final Map<Class<?>, Encoding.Primitive> PRIMITIVES =
            Map.ofEntries(
                    Map.entry(boolean.class, new Encoding.Primitive("bool", 1)),
                    Map.entry(Boolean.class, new Encoding.Primitive("bool", 1)),
                    Map.entry(byte.class, new Encoding.Primitive("int8", 1)),
                    Map.entry(Byte.class, new Encoding.Primitive("int8", 1)),
                    Map.entry(short.class, new Encoding.Primitive("int16", 2)),
                    Map.entry(Short.class, new Encoding.Primitive("int16", 2)),
                    Map.entry(char.class, new Encoding.Primitive("char16", 2)),
                    Map.entry(Character.class, new Encoding.Primitive("char16", 2)),
                    Map.entry(int.class, new Encoding.Primitive("int32", 4)),
                    Map.entry(Integer.class, new Encoding.Primitive("int32", 4)),
                    Map.entry(long.class, new Encoding.Primitive("int64", 8)),
                    Map.entry(Long.class, new Encoding.Primitive("int64", 8)),
                    Map.entry(double.class, new Encoding.Primitive("float64", 8)),
                    Map.entry(Double.class, new Encoding.Primitive("float64", 8)),
                    Map.entry(String.class, new Encoding.Primitive("string", 4)),
                    Map.entry(HostId.class, new Encoding.Primitive("hostId", 8)));

    private Encodings() {}

    /// Returns the encoding of a type.
    ///
    /// @param location the component that has the type, for error messages
    static Encoding of(TypeToken<?> type, String location) {
        var rawType = type.getRawType();
        var primitive = PRIMITIVES.get(rawType);
        if (primitive != null) {
            return primitive;
        }
        if (rawType == Optional.class) {
            return new Encoding.OptionalValue(argument(type, 0, location));
        }
        if (Collection.class.isAssignableFrom(rawType)) {
            return new Encoding.CollectionValue(rawType, argument(type, 0, location));
        }
        if (Map.class.isAssignableFrom(rawType)) {
            return new Encoding.MapValue(
                    rawType, argument(type, 0, location), argument(type, 1, location));
        }
        if (rawType.isEnum()) {
            return new Encoding.EnumValue(rawType);
        }
        if (rawType.isRecord() || rawType.isSealed()) {
            return new Encoding.ModelType(type);
        }
        if (isSelfSerializing(rawType)) {
            return new Encoding.SelfSerializing(rawType);
        }
        throw new Ungeneratable(
                "cannot serialize %s of type %s;".formatted(location, type)
                        + " use numbers, strings, enums, host IDs, records, sealed interfaces"
                        + " or collections of them");
    }

    /// Returns whether the type is an interface that serializes itself with `String save()`
    /// and `static restored(String)`.
    static boolean isSelfSerializing(Class<?> type) {
        return type.isInterface()
                && declaresMethod(type, false, "save", String.class)
                && declaresMethod(type, true, "restored", type, String.class);
    }

    private static boolean declaresMethod(
            Class<?> type, boolean isStatic, String name, Class<?> result, Class<?>... parameters) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> method.getName().equals(name))
                .filter(method -> method.getReturnType() == result)
                .filter(method -> Modifier.isStatic(method.getModifiers()) == isStatic)
                .anyMatch(method -> Arrays.equals(method.getParameterTypes(), parameters));
    }

    private static Encoding argument(TypeToken<?> type, int index, String location) {
        return type.getType() instanceof ParameterizedType generic
                ? of(argument(type, generic.getActualTypeArguments()[index]), location)
                : of(TypeToken.of(Object.class), location);
    }

    private static TypeToken<?> argument(TypeToken<?> type, Type argument) {
        return TypeToken.of(type.resolveType(argument).getType());
    }
}
