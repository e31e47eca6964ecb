package dev.ironwright.grader;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.StepLimit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/// Finds a model's classes, their bytecode, and the source files that declare them.
record ModelTypes(Loaded compiledModel) {

    /// Returns the types that the given files declare, including nested types.
    Set<Class<?>> typesDeclaredIn(Set<String> fileNames) {
        var types = new LinkedHashSet<Class<?>>();
        rootTypes().forEach(root -> collectRelatedTypes(root, types, new HashSet<>()));
        types.removeIf(type -> !fileNames.contains(declaringFileName(type)));
        return types;
    }

    /// Returns the name of the file that declares a type, or an empty string.
    String declaringFileName(Class<?> type) {
        return compiledModel.sources().locate(type).map(span -> span.file().name()).orElse("");
    }

    /// Returns the bytecode of a type, or an empty array if it is missing.
    byte[] bytecodeOf(String className) {
        var loader = compiledModel.model().type().getClassLoader();
        try (var bytecodeStream =
                loader.getResourceAsStream(className.replace('.', '/') + ".class")) {
            return bytecodeStream == null ? new byte[0] : bytecodeStream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Stream<Class<?>> rootTypes() {
        var modelDefinition = compiledModel.model();
        var recordNestHosts =
                Stream.of(
                                modelDefinition.actions().stream().map(ActionType::record),
                                modelDefinition.claims().stream().map(ClaimType::record),
                                modelDefinition.limits().stream().map(StepLimit::record))
                        .flatMap(classes -> classes)
                        .<Class<?>>map(Class::getNestHost);
        var classesNamedAfterFiles =
                compiledModel.sources().files().stream()
                        .map(file -> file.name().substring(0, file.name().lastIndexOf('.')))
                        .flatMap(this::loadClass);
        return Stream.of(Stream.of(modelDefinition.type()), recordNestHosts, classesNamedAfterFiles)
                .flatMap(classes -> classes);
    }

    /// Loads the class with this simple name from the model's package, or returns an empty
    /// stream if there is none.
    private Stream<Class<?>> loadClass(String simpleName) {
        var packageName = compiledModel.model().type().getPackageName();
        try {
            var qualifiedName = packageName.isEmpty() ? simpleName : packageName + "." + simpleName;
            return Stream.of(
                    Class.forName(
                            qualifiedName, false, compiledModel.model().type().getClassLoader()));
        } catch (ClassNotFoundException _) {
            return Stream.empty();
        }
    }

    private static void collectRelatedTypes(
            Class<?> type, Set<Class<?>> types, Set<Class<?>> visitedTypes) {
        if (!visitedTypes.add(type) || type.getPackage().equals(Protocol.class.getPackage())) {
            return;
        }
        types.add(type);
        Arrays.stream(type.getDeclaredClasses())
                .forEach(relatedType -> collectRelatedTypes(relatedType, types, visitedTypes));
        Arrays.stream(type.getInterfaces())
                .forEach(relatedType -> collectRelatedTypes(relatedType, types, visitedTypes));
    }
}
