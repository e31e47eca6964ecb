package dev.ironwright.workbench.services;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.internal.check.ModelCheck;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;

import java.nio.file.Path;
import java.util.List;

/// The back-end operations that the workbench depends on. All may block, so call them in the
/// background.
public record Services(
        Catalog catalog,
        Opener opener,
        Check check,
        DisabledActions disabledActions,
        CodeGenerator codeGenerator,
        Explore explore,
        ServerCluster.Starter cluster) {

    /// Lists the built-in protocols.
    @FunctionalInterface
    public interface Catalog {
        List<LibraryEntry> protocols();
    }

    /// Loads a model by its name, file, folder or jar.
    @FunctionalInterface
    public interface Opener {
        /// Loads the named model.
        ///
        /// @throws dev.ironwright.protocols.loader.LoadException if it cannot be loaded
        Loaded open(String modelNameOrPath);

        /// Opens the model of a stored trace, which names the libraries that it needs.
        default Loaded open(String modelNameOrPath, List<Path> libraries) {
            return open(modelNameOrPath);
        }
    }

    /// Model-checks a protocol and all of its claims.
    @FunctionalInterface
    public interface Check {
        LivenessReport check(ModelCheck request, Control control, Progress.Listener listener);
    }

    /// Lists the actions that are disabled in a state, with their reasons.
    @FunctionalInterface
    public interface DisabledActions {
        List<Disabled> in(Instance instance, GlobalState state);
    }

    /// Generates the implementation of a model.
    @FunctionalInterface
    public interface CodeGenerator {
        Implementation generate(Loaded model);
    }

    /// Opens a model for interactive exploration.
    @FunctionalInterface
    public interface Explore {
        Exploration explore(Instance instance, Plan plan);
    }

    /// Returns the production services.
    public static Services real() {
        return real(List.of());
    }

    /// Returns the production services, loading models with this class path.
    public static Services real(List<Path> classPath) {
        return new Services(
                () -> Library.builtIn().entries().stream().map(LibraryEntry::of).toList(),
                new ModelOpener(classPath),
                ModelCheck::runAndAdvise,
                (instance, state) -> new Stepper(instance).disabled(state),
                Implementation::of,
                LiveExploration::new,
                LiveCluster::start);
    }
}
