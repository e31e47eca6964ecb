package dev.ironwright.protocols.internal.bytecode;

import java.util.List;

/// The conversion methods of `Number` that can lose high bits.
public final class NarrowingMethods {

    private static final List<String> METHODS_NARROWEST_FIRST =
            List.of("byteValue", "shortValue", "intValue", "longValue");

    private NarrowingMethods() {}

    /// Returns true if the method converts to a type that is narrower than its class.
    public static boolean isNarrowing(String ownerClassName, String methodName) {
        int narrowerTypeCount =
                switch (ownerClassName) {
                    case "java.lang.Short" -> 1;
                    case "java.lang.Integer" -> 2;
                    case "java.lang.Long", "java.util.concurrent.atomic.AtomicLong" -> 3;
                    case "java.lang.Float",
                            "java.lang.Double",
                            "java.lang.Number",
                            "java.math.BigInteger",
                            "java.math.BigDecimal" ->
                            4;
                    default -> 0;
                };
        return METHODS_NARROWEST_FIRST.subList(0, narrowerTypeCount).contains(methodName);
    }
}
