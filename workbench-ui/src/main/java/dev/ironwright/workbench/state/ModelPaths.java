package dev.ironwright.workbench.state;

import dev.ironwright.protocols.loader.ModelPlace;

import java.nio.file.Path;

/// Compares and resolves the names or paths by which models are opened.
public final class ModelPaths {
    private ModelPaths() {}

    public static boolean isSameModel(String firstNameOrPath, String secondNameOrPath) {
        return firstNameOrPath.equals(secondNameOrPath)
                || !firstNameOrPath.isEmpty()
                        && !secondNameOrPath.isEmpty()
                        && toAbsolutePath(firstNameOrPath).equals(toAbsolutePath(secondNameOrPath));
    }

    /// Makes a model's path independent of the working directory.
    public static String toAbsolutePath(String modelNameOrPath) {
        return ModelPlace.in(Path.of(""), modelNameOrPath).orElse(modelNameOrPath);
    }
}
