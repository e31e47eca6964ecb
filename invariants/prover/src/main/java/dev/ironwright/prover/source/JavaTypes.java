package dev.ironwright.prover.source;

import dev.ironwright.protocols.HostId;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.Locale;
import java.util.Set;

import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/// Classifies static types, and applies them to values.
final class JavaTypes {
    private static final Set<String> UNSUPPORTED_PRIMITIVE_NAMES =
            Set.of(
                    "byte",
                    "short",
                    "char",
                    "float",
                    "double",
                    "java.lang.Byte",
                    "java.lang.Short",
                    "java.lang.Character",
                    "java.lang.Float",
                    "java.lang.Double");
    private static final Set<String> NATURALLY_ORDERED_NAMES =
            Set.of(
                    "java.lang.Integer",
                    "java.lang.Long",
                    "java.lang.Boolean",
                    "java.lang.String",
                    HostId.class.getName());

    private JavaTypes() {}

    /// Returns the name of a primitive type, or the qualified name of a class, or else nothing.
    static String nameOf(TypeMirror type) {
        if (type instanceof DeclaredType declaredType) {
            return ((TypeElement) declaredType.asElement()).getQualifiedName().toString();
        }
        return type.getKind().isPrimitive() ? type.getKind().name().toLowerCase(Locale.ROOT) : "";
    }

    /// Gives an integer the width of its static type. An `Integer` never equals a `Long`, so values
    /// must record where Java widens them.
    static Value convert(Value value, TypeMirror staticType) {
        var typeName = nameOf(staticType);
        if (UNSUPPORTED_PRIMITIVE_NAMES.contains(typeName)) {
            throw new UnsupportedConstructException("the type " + staticType, "Use int or long.");
        }
        if (typeName.equals("java.util.Set") || typeName.equals("java.util.List")) {
            requireCollectionKind(value, typeName.equals("java.util.Set"));
        }
        if (!isInteger(staticType)
                || !(value instanceof Value.Scalar
                        || value instanceof Value.Choice
                        || value instanceof Value.AnyOf)) {
            return value;
        }
        var boxedClass =
                typeName.equals("long") || typeName.equals("java.lang.Long")
                        ? Long.class
                        : Integer.class;
        return Choices.mapAlternatives(
                value,
                alternative -> {
                    if (alternative instanceof Value.Scalar scalar && scalar.isInteger()) {
                        return new Value.Scalar(scalar.term(), boxedClass);
                    }
                    if (alternative == Value.Marker.NULL) {
                        return alternative;
                    }
                    throw alternative.unsupportedUse();
                });
    }

    /// Library methods act on a collection according to its kind, so it must match the static type.
    private static void requireCollectionKind(Value value, boolean isSet) {
        if (value instanceof Value.Choice(var _, var ifTrue, var ifFalse)) {
            requireCollectionKind(ifTrue, isSet);
            requireCollectionKind(ifFalse, isSet);
        } else if (value instanceof SymbolicCollection collection && collection.isSet() != isSet) {
            throw new UnsupportedConstructException(
                    "a value that may be a set or a list",
                    "Copy it with List.copyOf or Set.copyOf.");
        }
    }

    static boolean isInteger(TypeMirror type) {
        return switch (nameOf(type)) {
            case "int", "long", "java.lang.Integer", "java.lang.Long" -> true;
            default -> false;
        };
    }

    static boolean isComparator(TypeMirror type) {
        return nameOf(type).equals("java.util.Comparator");
    }

    static boolean isStream(TypeMirror type) {
        var name = nameOf(type);
        return (name.startsWith("java.util.stream.") && name.endsWith("Stream"))
                || name.equals("java.util.Spliterator");
    }

    private static boolean isEnum(TypeMirror type) {
        return type instanceof DeclaredType declaredType
                && declaredType.asElement().getKind() == ElementKind.ENUM;
    }

    /// Returns true for a type whose natural order is known to be consistent with `equals`.
    static boolean isNaturallyOrdered(TypeMirror type) {
        return isEnum(type) || NATURALLY_ORDERED_NAMES.contains(nameOf(type));
    }

    /// Returns false for the types that `==` compares by value even in static fields.
    static boolean mayHaveIdentity(TypeMirror type) {
        return !type.getKind().isPrimitive()
                && !isEnum(type)
                && !isComparator(type)
                && !nameOf(type)
                        .matches(
                                "java\\.lang\\.(Integer|Long|Boolean|String)|java\\.util\\.(List|Set|Optional)");
    }
}
