package dev.ironwright.prover.source;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Protocol;

import java.io.Serializable;
import java.lang.constant.Constable;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.BaseStream;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;

/// Decides which values may be exchanged with a library that the prover knows nothing about.
/// Such code may change whatever it can reach, so it must never reach the caller's collections.
final class ExternalCode {
    static final String REMEDY =
            "Add the library's source to the model, or call it from an @Opaque method that passes"
                    + " only numbers, strings and new collections of them.";

    private static final List<String> KNOWN_PREFIXES =
            List.of(
                    "java.",
                    "com.google.common.",
                    "org.pcollections.",
                    Protocol.class.getPackageName() + ".");

    /// The supertypes through which no known method hands a collection to an object.
    private static final Set<Class<?>> PASSIVE_SUPERTYPES =
            Set.of(
                    Object.class,
                    Record.class,
                    Enum.class,
                    Comparable.class,
                    Constable.class,
                    Serializable.class,
                    Throwable.class,
                    Exception.class,
                    RuntimeException.class);

    private final SourceIndex sources;
    private final Set<String> usedNames = new TreeSet<>();

    ExternalCode(SourceIndex sources) {
        this.sources = sources;
    }

    boolean isExternal(Element type) {
        return sources.isLibraryType(type) && !isKnown(type.toString());
    }

    private static boolean isKnown(String className) {
        return KNOWN_PREFIXES.stream().anyMatch(className::startsWith);
    }

    void noteUse(Element type) {
        usedNames.add(type.getSimpleName().toString());
    }

    /// Returns the external classes that opaque code uses.
    List<String> usedNames() {
        return List.copyOf(usedNames);
    }

    /// Returns true if no collection of the model can be reached from a value of this type.
    boolean isIsolated(TypeMirror type) {
        if (isScalar(type)) {
            return true;
        }
        if (!(type instanceof DeclaredType declared) || !isExternal(declared.asElement())) {
            return false;
        }
        var externalClass = sources.erasureOf(type);
        return isPassive(externalClass)
                && sources.declaredTypes().stream()
                        .map(sources::classOf)
                        .noneMatch(externalClass::isAssignableFrom);
    }

    private static boolean isScalar(TypeMirror type) {
        return type.getKind().isPrimitive()
                || JavaTypes.isNaturallyOrdered(type)
                || JavaTypes.nameOf(type).equals(HostId.class.getName());
    }

    /// Returns false if a known method, such as `forEach`, could pass values to an instance.
    private static boolean isPassive(Class<?> type) {
        return TypeToken.of(type).getTypes().rawTypes().stream()
                .allMatch(it -> !isKnown(it.getName()) || PASSIVE_SUPERTYPES.contains(it));
    }

    /// Returns true for an array or a library's container of isolated values.
    boolean isFlat(TypeMirror type) {
        if (type instanceof ArrayType array) {
            return isIsolated(array.getComponentType());
        }
        return type instanceof DeclaredType declared
                && sources.isLibraryType(declared.asElement())
                && !declared.getTypeArguments().isEmpty()
                && declared.getTypeArguments().stream().allMatch(this::isIsolated);
    }

    /// Returns true for the type of a result that cannot be a function of the library.
    boolean isData(TypeMirror type) {
        return switch (type) {
            case ArrayType array -> isData(array.getComponentType());
            case WildcardType wildcard ->
                    wildcard.getExtendsBound() != null && isData(wildcard.getExtendsBound());
            case DeclaredType declared ->
                    isDataClass(sources.erasureOf(type))
                            && declared.getTypeArguments().stream().allMatch(this::isData);
            default -> type.getKind().isPrimitive() || type.getKind() == TypeKind.VOID;
        };
    }

    private static boolean isDataClass(Class<?> type) {
        if (!isKnown(type.getName())) {
            return isPassive(type);
        }
        return type.isInterface()
                ? Stream.of(Collection.class, Map.class, BaseStream.class)
                        .anyMatch(it -> it.isAssignableFrom(type))
                : type != Object.class;
    }
}
