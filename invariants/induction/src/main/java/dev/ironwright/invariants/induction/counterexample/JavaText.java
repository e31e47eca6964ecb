package dev.ironwright.invariants.induction.counterexample;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Formats values as Java expressions.
///
/// @param place the class in whose scope the expressions must compile
public record JavaText(Class<?> place) {

    private static final Set<String> RESERVED =
            Set.of(
                    "abstract",
                    "assert",
                    "boolean",
                    "break",
                    "byte",
                    "case",
                    "catch",
                    "char",
                    "class",
                    "const",
                    "continue",
                    "default",
                    "do",
                    "double",
                    "else",
                    "enum",
                    "extends",
                    "final",
                    "finally",
                    "float",
                    "for",
                    "goto",
                    "if",
                    "implements",
                    "import",
                    "instanceof",
                    "int",
                    "interface",
                    "long",
                    "native",
                    "new",
                    "package",
                    "private",
                    "protected",
                    "public",
                    "return",
                    "short",
                    "static",
                    "strictfp",
                    "super",
                    "switch",
                    "synchronized",
                    "this",
                    "throw",
                    "throws",
                    "transient",
                    "try",
                    "void",
                    "volatile",
                    "while",
                    "true",
                    "false",
                    "null");

    /// True of what cannot be the name of a variable.
    public static boolean isReserved(String name) {
        return RESERVED.contains(name);
    }

    /// A type as it is called there.
    public String type(Class<?> type) {
        for (var outer = place; outer != null; outer = outer.getEnclosingClass()) {
            if (outer == type.getEnclosingClass()) {
                return type.getSimpleName();
            }
        }
        var full = type.getCanonicalName();
        var home = type.getPackageName();
        return home.equals(place.getPackageName()) && !home.isEmpty()
                ? full.substring(home.length() + 1)
                : full;
    }

    public String of(Object value) {
        return switch (value) {
            case Long number -> number + "L";
            case Character letter -> "'" + letter + "'";
            case String text ->
                    "\""
                            + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n")
                            + "\"";
            case Enum<?> constant -> type(constant.getDeclaringClass()) + "." + constant.name();
            case HostId(var role, int index) -> "new HostId(\"%s\", %d)".formatted(role, index);
            case Optional<?> optional ->
                    optional.map(some -> "java.util.Optional.of(%s)".formatted(of(some)))
                            .orElse("java.util.Optional.empty()");
            case Set<?> set -> "java.util.Set.of(%s)".formatted(all(set));
            case List<?> list -> "java.util.List.of(%s)".formatted(all(list));
            case Map<?, ?> map -> "java.util.Map.ofEntries(%s)".formatted(entries(map));
            case Record record -> record(record);
            default -> String.valueOf(value);
        };
    }

    private String all(Collection<?> values) {
        return values.stream().map(this::of).collect(Collectors.joining(", "));
    }

    private String entries(Map<?, ?> map) {
        return map.entrySet().stream()
                .map(e -> "java.util.Map.entry(%s, %s)".formatted(of(e.getKey()), of(e.getValue())))
                .collect(Collectors.joining(", "));
    }

    private String record(Record record) {
        var components =
                Records.components(record.getClass()).stream()
                        .map(component -> of(Records.get(component, record)))
                        .collect(Collectors.joining(", "));
        return "new %s(%s)".formatted(type(record.getClass()), components);
    }
}
