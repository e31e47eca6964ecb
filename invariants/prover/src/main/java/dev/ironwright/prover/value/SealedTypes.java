package dev.ironwright.prover.value;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// The records and enums that a value of a sealed interface can be an instance of.
public final class SealedTypes {
    private SealedTypes() {}

    public static boolean isSealedInterface(Class<?> type) {
        return type.isInterface() && type.isSealed() && !OpaqueTypes.isOpaque(type);
    }

    /// Returns the implementations of a sealed interface. A state identifies one by its index.
    public static List<Class<?>> variantsOf(Class<?> sealedInterface) {
        var variants = implementationsOf(sealedInterface).distinct().toList();
        if (variants.stream().map(Class::getSimpleName).distinct().count() < variants.size()) {
            throw new UnsupportedConstructException(
                    "two implementations of " + sealedInterface.getSimpleName() + " with one name",
                    "Rename one of them.");
        }
        return variants;
    }

    private static Stream<Class<?>> implementationsOf(Class<?> type) {
        return isSealedInterface(type)
                ? Arrays.stream(type.getPermittedSubclasses())
                        .flatMap(SealedTypes::implementationsOf)
                : Stream.of(type);
    }
}
