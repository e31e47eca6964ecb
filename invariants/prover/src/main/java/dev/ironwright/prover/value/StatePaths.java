package dev.ironwright.prover.value;

import com.google.common.reflect.TypeToken;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;

/// The names of the uninterpreted functions that represent a state. Each is the path of a scalar,
/// such as `Acceptor.vote.each.ballot`.
public final class StatePaths {
    private StatePaths() {}

    /// Returns the path of a host state, or of the shared or ghost variables.
    public static String ofState(Class<?> stateClass) {
        return stateClass.getSimpleName();
    }

    /// Returns the path of the packets with one class of message.
    public static String ofPackets(Class<?> messageClass) {
        return messageClass.getSimpleName() + "!packet";
    }

    /// Returns the name of the function for a path of packets, on a network that keeps their order.
    public static String queued(String packetPath) {
        return "queued!" + packetPath;
    }

    public static String ofBound(String boundName) {
        return "bounds!" + boundName;
    }

    public static String field(String recordPath, String fieldName) {
        return recordPath + "." + fieldName;
    }

    /// Returns the path of the elements of a collection, or of the content of an optional.
    public static String element(String containerPath) {
        return containerPath + ".each";
    }

    public static String presence(String optionalPath) {
        return optionalPath + ".present";
    }

    public static String length(String listPath) {
        return listPath + ".length";
    }

    public static String keys(String mapPath) {
        return mapPath + ".keys";
    }

    public static String values(String mapPath) {
        return mapPath + ".values";
    }

    /// Returns the path of the number that identifies the class of a sealed type's value.
    public static String variantIndex(String sealedPath) {
        return sealedPath + ".class";
    }

    public static String variant(String sealedPath, Class<?> variantClass) {
        return field(sealedPath, variantClass.getSimpleName());
    }

    /// Returns the class of a type, or `Object` for a type variable or a wildcard.
    public static Class<?> rawClassOf(Type type) {
        return switch (type) {
            case Class<?> rawClass -> rawClass;
            case ParameterizedType parameterizedType -> (Class<?>) parameterizedType.getRawType();
            default -> Object.class;
        };
    }

    /// Returns the type of a component, with the type arguments of its record.
    public static Type typeOf(RecordComponent component, Type recordType) {
        return recordType instanceof ParameterizedType
                ? TypeToken.of(recordType).resolveType(component.getGenericType()).getType()
                : component.getGenericType();
    }

    /// Returns the value type of a map.
    public static Type valueTypeOf(Type mapType) {
        return mapType instanceof ParameterizedType parameterizedType
                ? parameterizedType.getActualTypeArguments()[1]
                : Object.class;
    }

    /// Returns the element type of a collection or an optional, or the key type of a map.
    public static Type elementTypeOf(Type containerType) {
        return containerType instanceof ParameterizedType parameterizedType
                ? parameterizedType.getActualTypeArguments()[0]
                : Object.class;
    }
}
