package dev.ironwright.protocols.internal.bytecode;

import java.util.List;

/// The conversion methods of `Number` that can lose high bits.
public final class NarrowingMethods {

    private static final List<String> BY_WIDTH =
            List.of("byteValue", "shortValue", "intValue", "longValue");

    private NarrowingMethods() {}

    /// Returns true if the method converts to a type that is narrower than its class.
    public static boolean contains(String owner, String method) {
        int narrower =
                switch (owner) {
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
        return BY_WIDTH.subList(0, narrower).contains(method);
    }
}
