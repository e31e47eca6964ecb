package dev.ironwright.protocols.generator.cells;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The compiled project that a conformance test runs against.
///
/// @param loader loads the project's classes
/// @param runtime the package of its support classes
/// @param hosts the class of each role, by the binary name of the role's state type
/// @param methods the method name of each action
/// @param types the generated counterpart of each model type, both as binary names
/// @param codec the codec class, if the model has messages
public record Target(
        ClassLoader loader,
        String runtime,
        Map<String, String> hosts,
        Map<String, String> methods,
        Map<String, String> types,
        Optional<String> codec) {

    /// Loads a generated class by its binary name.
    Class<?> loadClass(String binaryName) {
        try {
            return Class.forName(binaryName, true, loader);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("cannot find the generated class " + binaryName, e);
        }
    }

    /// Loads a support class, which has the prefix `Host` if its name clashes with a model
    /// type.
    Class<?> requireSupportClass(String simpleName) {
        return findSupportClass(simpleName)
                .orElseThrow(() ->
                        new IllegalStateException(
                                "the generated project is missing the support class "
                                        + simpleName));
    }

    /// Loads a support class, or returns empty if the project does not include it.
    Optional<Class<?>> findSupportClass(String simpleName) {
        return Stream.of(simpleName, "Host" + simpleName)
                .flatMap(candidateName -> tryLoadSupportClass(candidateName).stream())
                .findFirst();
    }

    private Optional<Class<?>> tryLoadSupportClass(String simpleName) {
        try {
            return Optional.of(Class.forName(runtime + "." + simpleName, true, loader));
        } catch (ClassNotFoundException _) {
            return Optional.empty();
        }
    }
}
