package dev.ironwright.workbench.services;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.operations.code.GeneratedImplementation;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Instance;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// The back-end operations that the workbench depends on. All may block, so call them in the
/// background.
public record BackendServices(
        ProtocolCatalog protocolCatalog,
        ModelLoader modelLoader,
        CheckService modelChecker,
        CodeGenerator codeGenerator,
        ExplorerFactory explorerFactory,
        ServerCluster.ClusterStarter clusterStarter) {

    /// Lists the built-in protocols.
    @FunctionalInterface
    public interface ProtocolCatalog {
        List<LibraryEntry> protocols();
    }

    /// Loads a model by its name, file, folder or jar.
    @FunctionalInterface
    public interface ModelLoader {
        /// Loads the named model.
        ///
        /// @throws dev.ironwright.protocols.loader.LoadException if it cannot be loaded
        Loaded open(String modelNameOrPath);

        /// Returns the libraries with which the named model is loaded.
        default List<Path> classPathOf(String modelNameOrPath) {
            return List.of();
        }

        /// Opens the model of a stored trace, which names the libraries that it needs.
        default Loaded open(String modelNameOrPath, List<Path> libraryPaths) {
            return open(modelNameOrPath);
        }
    }

    /// Model-checks a protocol and all of its claims.
    @FunctionalInterface
    public interface CheckService {
        LivenessReport check(ModelCheck request, Control searchControl, Progress.Listener listener);
    }

    /// Generates the implementation of a model.
    @FunctionalInterface
    public interface CodeGenerator {
        GeneratedImplementation generate(Loaded loadedModel);
    }

    /// Opens a model for interactive exploration.
    @FunctionalInterface
    public interface ExplorerFactory {
        InteractiveExplorer createExplorer(Instance instance);
    }

    /// Returns these services with a checker whose random searches all use one seed.
    public BackendServices withSeed(long seed) {
        return new BackendServices(
                protocolCatalog,
                modelLoader,
                seededChecker(() -> seed),
                codeGenerator,
                explorerFactory,
                clusterStarter);
    }

    private static CheckService seededChecker(LongSupplier seeds) {
        return (request, control, listener) ->
                request.withSeed(seeds.getAsLong()).runAndAdvise(control, listener);
    }

    /// Returns the production services. Each check has a new seed.
    public static BackendServices production() {
        return production(List.of());
    }

    /// Returns the production services, loading models with this class path.
    public static BackendServices production(List<Path> classPath) {
        return new BackendServices(
                () -> Library.builtIn().entries().stream().map(LibraryEntry::of).toList(),
                new ModelOpener(classPath),
                seededChecker(() -> new SplittableRandom().nextLong(Integer.MAX_VALUE)),
                GeneratedImplementation::generate,
                CachingExplorer::new,
                LocalServerCluster::start);
    }

    /// Loads models with the window's `--class-path`. Without that option, it uses the class path
    /// recorded in the trace file being opened.
    private static final class ModelOpener implements ModelLoader {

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
}
