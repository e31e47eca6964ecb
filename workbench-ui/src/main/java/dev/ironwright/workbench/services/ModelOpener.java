package dev.ironwright.workbench.services;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Loads models with the window's `--class-path`. Without that option, it uses the class path
/// recorded in the trace file being opened.
final class ModelOpener implements BackendServices.ModelLoader {

    private final List<Path> classPath;
    private final Map<String, List<Path>> traceClassPathsByModel = new ConcurrentHashMap<>();

    ModelOpener(List<Path> classPath) {
        this.classPath = List.copyOf(classPath);
    }

    @Override
    public Loaded open(String modelNameOrPath) {
        return Loader.load(modelNameOrPath, classPathOf(modelNameOrPath));
    }

    @Override
    public List<Path> classPathOf(String modelNameOrPath) {
        return traceClassPathsByModel.getOrDefault(modelNameOrPath, classPath);
    }

    @Override
    public Loaded open(String modelNameOrPath, List<Path> libraryPaths) {
        if (classPath.isEmpty() && !libraryPaths.isEmpty()) {
            traceClassPathsByModel.put(modelNameOrPath, libraryPaths);
        }
        return open(modelNameOrPath);
    }
}
