package dev.ironwright.launcher.grading;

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
record ModelTypes(Loaded model) {

    /// Returns the types that the given files declare, including nested types.
    Set<Class<?>> in(Set<String> files) {
        var types = new LinkedHashSet<Class<?>>();
        roots().forEach(root -> collect(root, types, new HashSet<>()));
        types.removeIf(type -> !files.contains(fileOf(type)));
        return types;
    }

    /// Returns the name of the file that declares a type, or an empty string.
    String fileOf(Class<?> type) {
        return model.sources().locate(type).map(span -> span.file().name()).orElse("");
    }

    /// Returns the bytecode of a type, or an empty array if it is missing.
    byte[] code(String name) {
        var loader = model.model().type().getClassLoader();
        try (var code = loader.getResourceAsStream(name.replace('.', '/') + ".class")) {
            return code == null ? new byte[0] : code.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Stream<Class<?>> roots() {
        var definition = model.model();
        var records =
                Stream.of(
                                definition.actions().stream().map(ActionType::record),
                                definition.claims().stream().map(ClaimType::record),
                                definition.limits().stream().map(StepLimit::record))
                        .flatMap(each -> each)
                        .<Class<?>>map(Class::getNestHost);
        var classesNamedAfterFiles =
                model.sources().files().stream()
                        .map(file -> file.name().substring(0, file.name().lastIndexOf('.')))
                        .flatMap(this::loadClass);
        return Stream.of(Stream.of(definition.type()), records, classesNamedAfterFiles)
                .flatMap(each -> each);
    }

    /// Loads the class with this simple name from the model's package, or returns an empty
    /// stream if there is none.
    private Stream<Class<?>> loadClass(String name) {
        var packageName = model.model().type().getPackageName();
        try {
            var qualifiedName = packageName.isEmpty() ? name : packageName + "." + name;
            return Stream.of(
                    Class.forName(qualifiedName, false, model.model().type().getClassLoader()));
        } catch (ClassNotFoundException _) {
            return Stream.empty();
        }
    }

    private static void collect(Class<?> type, Set<Class<?>> types, Set<Class<?>> seen) {
        if (!seen.add(type) || type.getPackage().equals(Protocol.class.getPackage())) {
            return;
        }
        types.add(type);
        Arrays.stream(type.getDeclaredClasses()).forEach(each -> collect(each, types, seen));
        Arrays.stream(type.getInterfaces()).forEach(each -> collect(each, types, seen));
    }
}
