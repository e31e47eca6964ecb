package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.protocols.Protocol;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Formats types and constants for code inside a protocol's class.
///
/// @param imported tests whether that class's file imports a type of the modelling API
public record JavaText(Class<?> place, Predicate<Class<?>> imported) {

    String api(Class<?> type) {
        return imported.test(type) ? type.getSimpleName() : type.getName();
    }

    String type(Class<?> type) {
        if (type.getPackageName().equals(Protocol.class.getPackageName())
                && type.getEnclosingClass() == null) {
            return api(type);
        }
        for (var outer = place; outer != null; outer = outer.getEnclosingClass()) {
            if (outer == type.getEnclosingClass()) {
                return type.getSimpleName();
            }
        }
        var qualifiedName = type.getCanonicalName();
        var packageName = type.getPackageName();
        return packageName.equals(place.getPackageName())
                        && !packageName.isEmpty()
                        && !type.isPrimitive()
                ? qualifiedName.substring(packageName.length() + 1)
                : qualifiedName;
    }

    /// Returns whether code inside the protocol's class may call a method.
    boolean canCall(Method method) {
        var owner = method.getDeclaringClass();
        return owner.getNestHost() == place.getNestHost()
                || canAccess(owner, method.getModifiers())
                        && canAccess(owner, owner.getModifiers());
    }

    private boolean canAccess(Class<?> owner, int modifiers) {
        return Modifier.isPublic(modifiers)
                || !Modifier.isPrivate(modifiers)
                        && owner.getPackageName().equals(place.getPackageName());
    }

    String constant(Object value) {
        return switch (value) {
            case String text ->
                    text.chars()
                            .mapToObj(JavaText::escape)
                            .collect(Collectors.joining("", "\"", "\""));
            case Enum<?> constant -> type(constant.getDeclaringClass()) + "." + constant.name();
            case Long number when number != number.intValue() -> number + "L";
            default -> String.valueOf(value);
        };
    }

    private static String escape(int character) {
        if (character == '\n') {
            return "\\n";
        }
        if (character < ' ') {
            return "\\%03o".formatted(character);
        }
        return (character == '"' || character == '\\' ? "\\" : "") + (char) character;
    }
}
