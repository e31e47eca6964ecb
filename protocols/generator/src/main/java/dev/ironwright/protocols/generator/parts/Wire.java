package dev.ironwright.protocols.generator.parts;

import com.google.common.reflect.TypeToken;

import java.util.List;
import java.util.Set;

/// Describes the binary encoding of a type in the generated codec.
sealed interface Wire {

    /// The encoding of a primitive, string or host ID.
    ///
    /// @param method the `ByteReader` and `ByteWriter` method for the type
    /// @param least the minimum encoded size in bytes
    record Plain(String method, int least) implements Wire {}

    record Constant(Class<?> type) implements Wire {}

    record Maybe(Wire element) implements Wire {}

    /// The encoding of a nullable value, which is the same as that of an `Optional`.
    record Nullable(Wire element) implements Wire {}

    /// The encoding of a list or set.
    record Many(Class<?> type, Wire element) implements Wire {}

    record Table(Class<?> type, Wire key, Wire value) implements Wire {}

    /// The encoding of a model record or sealed type, which has its own codec methods.
    record Named(TypeToken<?> type) implements Wire {}

    /// The encoding of a value that serializes itself to a string. See [Wires#isSaved].
    record Saved(Class<?> type) implements Wire {}

    /// The fewest bytes that a value takes.
    default int least() {
        return switch (this) {
            case Plain(var _, var least) -> least;
            case Constant _ -> 2;
            case Maybe _, Nullable _, Named _ -> 1;
            case Many _, Table _, Saved _ -> 4;
        };
    }

    /// True for collections that have no order.
    static boolean isSet(Class<?> type) {
        return Set.class.isAssignableFrom(type);
    }

    /// What a value is made of.
    default List<Wire> parts() {
        return switch (this) {
            case Plain _, Constant _, Named _, Saved _ -> List.of();
            case Maybe(var element) -> List.of(element);
            case Nullable(var element) -> List.of(element);
            case Many(var _, var element) -> List.of(element);
            case Table(var _, var key, var value) -> List.of(key, value);
        };
    }
}
