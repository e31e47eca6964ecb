package dev.ironwright.protocols.generator.parts;

import com.google.common.reflect.TypeToken;

import java.util.List;
import java.util.Set;

/// Describes the binary encoding of a type in the generated codec.
sealed interface Encoding {

    /// The encoding of a primitive, string or host ID.
    ///
    /// @param method the `ByteReader` and `ByteWriter` method for the type
    /// @param minSize the minimum encoded size in bytes
    record Primitive(String method, int minSize) implements Encoding {}

    record EnumValue(Class<?> type) implements Encoding {}

    record OptionalValue(Encoding element) implements Encoding {}

    /// The encoding of a nullable value, which is the same as that of an `Optional`.
    record Nullable(Encoding element) implements Encoding {}

    /// The encoding of a list or set.
    record CollectionValue(Class<?> type, Encoding element) implements Encoding {}

    record MapValue(Class<?> type, Encoding key, Encoding value) implements Encoding {}

    /// The encoding of a model record or sealed type, which has its own codec methods.
    record ModelType(TypeToken<?> type) implements Encoding {}

    /// The encoding of a value that serializes itself to a string. See [Encodings#isSelfSerializing].
    record SelfSerializing(Class<?> type) implements Encoding {}

    /// Returns a lower bound on the encoded size in bytes.
    default int minSize() {
        return switch (this) {
            case Primitive(var _, var minSize) -> minSize;
            case EnumValue _ -> 2;
            case OptionalValue _, Nullable _, ModelType _ -> 1;
            case CollectionValue _, MapValue _, SelfSerializing _ -> 4;
        };
    }

    /// Returns whether the collection type is a set.
    static boolean isSet(Class<?> type) {
        return Set.class.isAssignableFrom(type);
    }

    /// Returns the encodings of a container's elements, keys and values.
    default List<Encoding> children() {
        return switch (this) {
            case Primitive _, EnumValue _, ModelType _, SelfSerializing _ -> List.of();
            case OptionalValue(var element) -> List.of(element);
            case Nullable(var element) -> List.of(element);
            case CollectionValue(var _, var element) -> List.of(element);
            case MapValue(var _, var key, var value) -> List.of(key, value);
        };
    }
}
