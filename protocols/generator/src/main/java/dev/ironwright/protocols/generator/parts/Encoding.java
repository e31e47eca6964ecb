package dev.ironwright.protocols.generator.parts;

import com.google.common.reflect.TypeToken;

import java.util.List;
import java.util.Set;

/// Describes the binary encoding of a type in the generated codec.
sealed interface Encoding {

    /// The encoding of a primitive, string or host ID.
    ///
    /// @param codecMethodName the `ByteReader` and `ByteWriter` method for the type
    /// @param minEncodedBytes the minimum encoded size in bytes
    record Primitive(String codecMethodName, int minEncodedBytes) implements Encoding {}

    record EnumValue(Class<?> type) implements Encoding {}

    record OptionalValue(Encoding elementEncoding) implements Encoding {}

    /// The encoding of a nullable value, which is the same as that of an `Optional`.
    record Nullable(Encoding elementEncoding) implements Encoding {}

    /// The encoding of a list or set.
    record CollectionValue(Class<?> type, Encoding elementEncoding) implements Encoding {}

    record MapValue(Class<?> type, Encoding keyEncoding, Encoding valueEncoding)
            implements Encoding {}

    /// The encoding of a library's container as the list of its entries.
    record LibraryValue(LibraryContainer container, List<Encoding> partEncodings)
            implements Encoding {}

    /// The encoding of a model record or sealed type, which has its own codec methods.
    record ModelType(TypeToken<?> type) implements Encoding {}

    /// The encoding of a value that serializes itself to a string. See
    /// [Encodings#isSelfSerializing].
    record SelfSerializing(Class<?> type) implements Encoding {}

    /// Returns a lower bound on the encoded size in bytes.
    default int minEncodedBytes() {
        return switch (this) {
            case Primitive(var _, var minEncodedBytes) -> minEncodedBytes;
            case EnumValue _ -> 2;
            case OptionalValue _, Nullable _, ModelType _ -> 1;
            case CollectionValue _, MapValue _, LibraryValue _, SelfSerializing _ -> 4;
        };
    }

    /// Returns whether the collection type is a set.
    static boolean isSet(Class<?> type) {
        return Set.class.isAssignableFrom(type);
    }

    /// Returns the encodings of a container's elements, keys and values.
    default List<Encoding> nestedEncodings() {
        return switch (this) {
            case Primitive _, EnumValue _, ModelType _, SelfSerializing _ -> List.of();
            case OptionalValue(var elementEncoding) -> List.of(elementEncoding);
            case Nullable(var elementEncoding) -> List.of(elementEncoding);
            case LibraryValue(var _, var partEncodings) -> partEncodings;
            case CollectionValue(var _, var elementEncoding) -> List.of(elementEncoding);
            case MapValue(var _, var keyEncoding, var valueEncoding) ->
                    List.of(keyEncoding, valueEncoding);
        };
    }
}
