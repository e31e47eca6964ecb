package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.generator.source.Escapes;
import dev.ironwright.protocols.model.Records;

import java.util.List;
import java.util.stream.Collectors;

/// Formats a bounds record as a Java constructor call.
final class BoundsText {

    private BoundsText() {}

    /// @param boundsTypeName the simple name of the bounds record
    static String constructorCall(String boundsTypeName, Record bounds) {
        return Records.components(bounds.getClass()).stream()
                .map(component -> toJavaExpression(Records.get(component, bounds)))
                .collect(Collectors.joining(", ", "new " + boundsTypeName + "(", ")"));
    }

    private static String toJavaExpression(Object value) {
        return switch (value) {
            case List<?> list ->
                    list.stream()
                            .map(BoundsText::toJavaExpression)
                            .collect(Collectors.joining(", ", "List.of(", ")"));
            case Long number -> number + "L";
            case Enum<?> constant ->
                    constant.getDeclaringClass().getSimpleName() + "." + constant.name();
            case String text -> Escapes.literal(text);
            default -> value.toString();
        };
    }
}
