package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.steps.Role;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/// Maps model types to names and files in the generated project. Types nested in the protocol
/// class become top-level types, except that subtypes of a sealed interface are nested in it.
///
/// @param basePackage the package of the generated project
/// @param sealedParentNames the sealed parent of each such subtype, by simple name
record ProjectLayout(
        ModelSource modelSource,
        List<Role> roles,
        String basePackage,
        Map<String, String> sealedParentNames) {

    static ProjectLayout of(ModelSource modelSource, List<Role> roles, MessageTypes messageTypes) {
        var sealedParentNames = new HashMap<String, String>();
        for (var type : modelSource.types()) {
            sealedParent(modelSource, type)
                    .ifPresent(parent -> sealedParentNames.put(type.name(), parent.name()));
            if (messageTypes.extendsGeneratedRoot(type) && !type.type().isInterface()) {
                sealedParentNames.put(type.name(), messageTypes.rootInterfaceName());
            }
        }
        return new ProjectLayout(
                modelSource, roles, packageName(modelSource), Map.copyOf(sealedParentNames));
    }

    private static String packageName(ModelSource modelSource) {
        var name = modelSource.protocol().name().toLowerCase(Locale.ROOT);
        return modelSource
                .targetPackage()
                .orElse(SourceVersion.isKeyword(name) ? name + "protocol" : name);
    }

    private static Optional<Declared> sealedParent(ModelSource modelSource, Declared type) {
        var parents =
                Stream.concat(
                                Arrays.stream(type.type().getInterfaces()),
                                Stream.ofNullable(type.type().getSuperclass()))
                        .filter(Class::isSealed)
                        .flatMap(parent -> findDeclaration(modelSource, parent).stream())
                        .toList();
        return parents.size() == 1 ? Optional.of(parents.getFirst()) : Optional.empty();
    }

    private static Optional<Declared> findDeclaration(ModelSource modelSource, Class<?> type) {
        return modelSource.types().stream()
                .filter(declaredType -> declaredType.type() == type)
                .findFirst();
    }

    String runtimePackage() {
        return basePackage + ".runtime";
    }

    /// Returns the name of a `java.util` class, qualified if a model type has the same name.
    String javaUtilName(String simpleName) {
        return modelSource.type(simpleName).isPresent() ? "java.util." + simpleName : simpleName;
    }

    /// Returns the path of a top-level type's file.
    String sourcePathOf(String qualifiedName) {
        return "src/main/java/" + qualifiedName.replace('.', '/') + ".java";
    }

    /// Returns the role that has this state type, if any.
    Optional<Role> roleWithState(Declared type) {
        return roles.stream().filter(role -> role.state().type() == type.type()).findFirst();
    }

    /// Returns the canonical name of the generated type.
    String qualifiedName(Declared type) {
        var role = roleWithState(type).filter(Role::hasFields);
        if (role.isPresent()) {
            return basePackage + "." + role.get().stateTypeOutside();
        }
        var parentName = sealedParentNames.get(type.name());
        return (parentName == null ? basePackage : qualifiedParentName(parentName))
                + "."
                + type.name();
    }

    /// Returns the qualified name of a sealed supertype in the generated project. The
    /// supertype is either copied from the model or is the generated message interface.
    private String qualifiedParentName(String parentName) {
        return modelSource
                .type(parentName)
                .map(this::qualifiedName)
                .orElse(basePackage + "." + parentName);
    }

    /// Returns the subtypes that are nested in the named sealed interface.
    List<Declared> nestedSubtypes(String sealedTypeName) {
        return modelSource.types().stream()
                .filter(declaredType ->
                        Objects.equals(sealedParentNames.get(declaredType.name()), sealedTypeName))
                .toList();
    }

    /// Returns the canonical generated name of a model class at any nesting depth.
    Optional<String> qualifiedName(Class<?> type) {
        if (type == ConnectionReset.class) {
            return Optional.of(basePackage + "." + type.getSimpleName());
        }
        var declaration = findDeclaration(modelSource, type);
        if (declaration.isPresent()) {
            return Optional.of(qualifiedName(declaration.get()));
        }
        return Optional.ofNullable(type.getDeclaringClass())
                .flatMap(outerClass ->
                        generatedEnclosingType(outerClass)
                                .map(name -> name + "." + type.getSimpleName()));
    }

    /// Returns the name of a model class relative to the project's package, or the name by
    /// which generated code refers to any other class.
    String relativeName(Class<?> type) {
        return qualifiedName(type)
                .map(name -> name.substring(basePackage.length() + 1))
                .orElseGet(() -> libraryTypeName(type));
    }

    private String libraryTypeName(Class<?> type) {
        var name = type.getSimpleName();
        if (type.getPackageName().equals(Message.class.getPackageName())) {
            return Role.supportClassName(name, modelSource, roles);
        }
        return modelSource.type(name).isPresent() ? type.getCanonicalName() : name;
    }

    /// Returns the shortest name by which a file with imports can refer to the class.
    String shortName(Class<?> type) {
        return findDeclaration(modelSource, type)
                .filter(declaredType -> roleWithState(declaredType).isEmpty())
                .map(Declared::name)
                .orElseGet(() -> relativeName(type));
    }

    /// Returns the qualified name of the generated class that receives the types nested in the
    /// model class `outerClass`. If `outerClass` is the record of a host's state, this is the
    /// class generated for that host.
    private Optional<String> generatedEnclosingType(Class<?> outerClass) {
        return roles.stream()
                .filter(role -> role.state().type() == outerClass && role.hasFields())
                .findFirst()
                .map(role -> basePackage + "." + role.host())
                .or(() -> qualifiedName(outerClass));
    }
}
