package dev.ironwright.protocols.generator.parts;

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
/// @param base the package of the generated project
/// @param sealedParents the sealed parent of each such subtype, by simple name
record Layout(ModelSource model, List<Role> roles, String base, Map<String, String> sealedParents) {

    static Layout of(ModelSource model, List<Role> roles, Messages messages) {
        var sealedParents = new HashMap<String, String>();
        for (var type : model.types()) {
            sealedParent(model, type)
                    .ifPresent(parent -> sealedParents.put(type.name(), parent.name()));
            if (messages.extendsGeneratedRoot(type) && !type.type().isInterface()) {
                sealedParents.put(type.name(), messages.root());
            }
        }
        return new Layout(model, roles, packageName(model), Map.copyOf(sealedParents));
    }

    private static String packageName(ModelSource model) {
        var name = model.protocol().name().toLowerCase(Locale.ROOT);
        return SourceVersion.isKeyword(name) ? name + "protocol" : name;
    }

    private static Optional<Declared> sealedParent(ModelSource model, Declared type) {
        var parents =
                Stream.concat(
                                Arrays.stream(type.type().getInterfaces()),
                                Stream.ofNullable(type.type().getSuperclass()))
                        .filter(Class::isSealed)
                        .flatMap(parent -> findDeclaration(model, parent).stream())
                        .toList();
        return parents.size() == 1 ? Optional.of(parents.getFirst()) : Optional.empty();
    }

    private static Optional<Declared> findDeclaration(ModelSource model, Class<?> type) {
        return model.types().stream().filter(each -> each.type() == type).findFirst();
    }

    String runtime() {
        return base + ".runtime";
    }

    /// Returns the name of a `java.util` class, qualified if a model type has the same name.
    String javaUtilName(String name) {
        return model.type(name).isPresent() ? "java.util." + name : name;
    }

    /// Returns the path of a top-level type's file.
    String path(String qualifiedName) {
        return "src/main/java/" + qualifiedName.replace('.', '/') + ".java";
    }

    /// Returns the role that has this state type, if any.
    Optional<Role> role(Declared type) {
        return roles.stream().filter(role -> role.state().type() == type.type()).findFirst();
    }

    /// Returns the canonical name of the generated type.
    String qualified(Declared type) {
        var role = role(type).filter(Role::hasFields);
        if (role.isPresent()) {
            return base + "." + role.get().stateTypeOutside();
        }
        var parent = sealedParents.get(type.name());
        return (parent == null ? base : qualifiedParent(parent)) + "." + type.name();
    }

    /// Returns the qualified name of a sealed supertype in the generated project. The
    /// supertype is either copied from the model or is the generated message interface.
    private String qualifiedParent(String name) {
        return model.type(name).map(this::qualified).orElse(base + "." + name);
    }

    /// Returns the name of the top-level type whose file contains this type.
    String topLevel(Declared type) {
        return qualified(type).substring(base.length() + 1).split("\\.", 2)[0];
    }

    /// Returns the subtypes that are nested in the named sealed interface.
    List<Declared> nestedSubtypes(String type) {
        return model.types().stream()
                .filter(each -> Objects.equals(sealedParents.get(each.name()), type))
                .toList();
    }

    /// Returns the canonical generated name of a model class at any nesting depth.
    Optional<String> qualified(Class<?> type) {
        var declaration = findDeclaration(model, type);
        if (declaration.isPresent()) {
            return Optional.of(qualified(declaration.get()));
        }
        return Optional.ofNullable(type.getDeclaringClass())
                .flatMap(outer ->
                        generatedEnclosingType(outer)
                                .map(name -> name + "." + type.getSimpleName()));
    }

    /// Returns the name of the generated class that holds the types nested in the model class
    /// `outer`. If `outer` is a host's state record, that is the generated host class.
    private Optional<String> generatedEnclosingType(Class<?> outer) {
        return roles.stream()
                .filter(role -> role.state().type() == outer && role.hasFields())
                .findFirst()
                .map(role -> base + "." + role.host())
                .or(() -> qualified(outer));
    }
}
