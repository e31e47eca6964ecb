package dev.ironwright.reports.explain;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.internal.instrument.ModelClassLoader;
import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.JarCopies;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.flow.FlowTracker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/// Explains the steps and claims of a model's traces. The search never runs any of this code.
///
/// There is an explanation only if the instrumented copy has the same outcome as the real
/// model. The first request compiles that copy, so call from a background thread. This class is
/// thread-safe.
public final class Explainer {
    private final Sources sources;
    private final ChangedLines changes;
    private final TimedRequests<ProbedCode> requests;
    private final FutureTask<ProbedModel> loading;

    /// @param failureListener receives each exception that prevents an explanation
    public Explainer(Loaded loaded, Consumer<Throwable> failureListener) {
        this(loaded, ChangedLines.NONE, failureListener);
    }

    private Explainer(Loaded loaded, ChangedLines changes, Consumer<Throwable> failureListener) {
        this.changes = changes;
        sources = loaded.sources();
        requests =
                new TimedRequests<>(
                        () -> ProbedModel.compile(loaded.model(), sources.files()),
                        failureListener);
        loading = new FutureTask<>(() -> new ProbedModel(loaded.model(), requests.compiled()));
    }

    /// Returns an explainer at once. Keep it for all requests about the model.
    public static Explainer of(Loaded loaded) {
        return of(loaded, ChangedLines.NONE);
    }

    /// Returns an explainer that also shows the changed helpers that make no decision.
    public static Explainer of(Loaded loaded, ChangedLines changes) {
        return new Explainer(loaded, changes, _ -> {});
    }

    /// Explains the step that leads to a state. Steps of the environment have no explanation.
    public Optional<Explanation> explainStep(Instance instance, Trace trace, int stateIndex) {
        return explainStep(instance, trace, stateIndex, LoopChoice.NONE);
    }

    /// Explains a step with chosen iterations of its loops.
    public Optional<Explanation> explainStep(
            Instance instance, Trace trace, int stateIndex, LoopChoice choice) {
        if (trace.transitions().get(stateIndex - 1).step() instanceof Step.Environmental) {
            return Optional.empty();
        }
        return attempt(() ->
                explain(
                        CopiedCall.ofStep(probedModel().copy(), instance, trace, stateIndex),
                        choice));
    }

    /// Explains why the end of a trace violates a safety claim, or reaches a goal. For a
    /// refinement or a history, it explains the value that the model passes to the checker.
    public Optional<Explanation> explainClaim(Instance instance, Trace trace, String claimName) {
        return explainClaim(instance, trace, claimName, LoopChoice.NONE);
    }

    /// Explains a claim with chosen iterations of its loops.
    public Optional<Explanation> explainClaim(
            Instance instance, Trace trace, String claimName, LoopChoice choice) {
        if (instance.model().claim(claimName).filter(it -> !it.is(Temporal.class)).isEmpty()) {
            return Optional.empty();
        }
        return attempt(() ->
                explain(
                        CopiedCall.ofClaim(probedModel().copy(), instance, trace, claimName),
                        choice));
    }

    private Optional<Explanation> explain(Optional<CopiedCall> call, LoopChoice choice)
            throws Exception {
        if (call.isEmpty()) {
            return Optional.empty();
        }
        var run = probedModel().run(call.get(), changes, choice);
        call.get().verify(run.result());
        var code = requests.compiled();
        var type = call.get().declaration();
        return sources.locate(type)
                .filter(_ -> !run.calls().isEmpty())
                .map(span -> code.describe(run, type.getSimpleName(), span));
    }

    private ProbedModel probedModel() throws ExecutionException, InterruptedException {
        loading.run();
        return loading.get();
    }

    /// Runs the work within the time limit. A failure only means that there is no explanation.
    private Optional<Explanation> attempt(Callable<Optional<Explanation>> work) {
        return requests.attempt(() -> sources.files().isEmpty() ? Optional.empty() : work.call());
    }

    /// A second copy of a model's classes, compiled with probes and rewritten like the original.
    private static final class ProbedModel {

        /// The same sources are often loaded again, for example to check other bounds.
        private static final Cache<List<SourceFile>, ProbedCode> COMPILED =
                CacheBuilder.newBuilder().maximumSize(16).softValues().build();

        private final ProbedCode compiled;
        private final ModelCopy copy;

        ProbedModel(Model model, ProbedCode compiled) throws ReflectiveOperationException {
            this.compiled = compiled;
            var libraries = Loader.classPath(model);
            var loader =
                    Loader.withOptimizations(
                            false,
                            () -> new ModelClassLoader(compiled.classes(), _ -> true, libraries));
            copy =
                    new ModelCopy(
                            model,
                            loader.loadClass(model.type().getName()),
                            compiled.classes().keySet());
        }

        static ProbedCode compile(Model model, List<SourceFile> files) throws Exception {
            var libraries = new ArrayList<>(JarCopies.currentEntries(Loader.classPath(model)));
            ClassPath.codeLocationOf(model.type()).ifPresent(libraries::add);
            Callable<ProbedCode> compiler = () -> new ProbedCode(files, libraries, Map.of());
            // A user's library may have been rebuilt.
            return Loader.classPath(model).isEmpty()
                    ? COMPILED.get(files, compiler)
                    : compiler.call();
        }

        ModelCopy copy() {
            return copy;
        }

        /// Runs one piece of the copy's code at a time.
        synchronized ProbedCode.Run run(CopiedCall call, ChangedLines changes, LoopChoice choice) {
            return compiled.run(
                    () -> new FlowTracker(call.inputs()).run(call.code()), changes, choice);
        }
    }
}
