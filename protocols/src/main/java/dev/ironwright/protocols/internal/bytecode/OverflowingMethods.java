package dev.ironwright.protocols.internal.bytecode;

import dev.ironwright.protocols.model.Exact;

import java.util.Optional;

/// The JDK methods that can overflow silently, and their checked replacements. The loader
/// applies this table to class files and the generator applies it to source text.
public final class OverflowingMethods {

    /// A static method that takes the original receiver, if any, and then the same arguments.
    public record Replacement(Class<?> owner, String name) {}

    private OverflowingMethods() {}

    /// Returns the replacement for the integer overloads of a method.
    public static Optional<Replacement> checkedReplacement(
            String ownerClassName, String methodName) {
        return Optional.ofNullable(
                switch (ownerClassName + "." + methodName) {
                    case "java.lang.Integer.sum", "java.lang.Long.sum" ->
                            new Replacement(Math.class, "addExact");
                    case "java.lang.Math.abs" -> new Replacement(Math.class, "absExact");
                    case "java.util.stream.IntStream.sum",
                            "java.util.stream.LongStream.sum",
                            "java.util.stream.Collectors.summingInt",
                            "java.util.stream.Collectors.summingLong" ->
                            new Replacement(Exact.class, methodName);
                    default -> null;
                });
    }
}
