package dev.ironwright.protocols.internal.bytecode;

import java.util.Optional;
import java.util.regex.Pattern;

/// The methods that can return an identity hash code, and their replacements in `ValueHash`. The
/// loader applies this table to class files and the generator applies it to source text.
public final class HashReplacements {

    private static final Pattern DETERMINISTIC_TYPES =
            Pattern.compile(
                    "java\\.lang\\.(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double)"
                            + "|java\\.math\\.Big(Integer|Decimal)|java\\.util\\.UUID");

    private HashReplacements() {}

    /// Returns true for the library classes whose hash code is specified and involves no other
    /// object.
    public static boolean isDeterministic(String className) {
        return DETERMINISTIC_TYPES.matcher(className).matches();
    }

    /// Returns the replacement of an instance method without parameters. It takes the receiver.
    public static Optional<String> ofInstanceMethod(String owner, String name) {
        return name.equals("hashCode") && !isDeterministic(owner)
                ? Optional.of("of")
                : Optional.empty();
    }

    /// Returns the replacement of a static method whose only parameter is an `Object` or an
    /// `Object[]`.
    public static Optional<String> ofStaticMethod(String owner, String name) {
        return Optional.ofNullable(
                switch (owner + "." + name) {
                    case "java.util.Objects.hashCode" -> "ofNullable";
                    case "java.util.Objects.hash",
                            "java.util.Arrays.hashCode",
                            "com.google.common.base.Objects.hashCode" ->
                            "ofAll";
                    case "java.util.Arrays.deepHashCode" -> "ofNestedArrays";
                    default -> null;
                });
    }
}
