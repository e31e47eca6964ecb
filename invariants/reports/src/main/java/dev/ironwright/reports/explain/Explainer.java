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
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.flow.FlowTracker;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/// Explains the steps and claims of a model's traces. The search never runs any of this code.
///
/// There is an explanation only if the instrumented copy has the same outcome as the real
/// model. A request may compile a part of that copy, so call from a background thread. This class
/// is thread-safe.
public final class Explainer {

    /// The same sources are often loaded again, for example to check other bounds.
    private static final Cache<List<SourceFile>, PartlyProbedCode> LATEST_CODE =
            CacheBuilder.newBuilder().maximumSize(16).softValues().build();

    private final Model model;
    private final Sources sources;
    private final ChangedLines changes;
    private final TimedRequests<AtomicReference<ProbedModel>> requests;

    /// @param failureListener receives each exception that prevents an explanation
    public Explainer(Loaded loaded, Consumer<Throwable> failureListener) {
        this(loaded, ChangedLines.NONE, failureListener, Explainer::latestCode);
    }

    /// @param initialCode returns the code to which the requests add probes
    Explainer(
            Loaded loaded,
            ChangedLines changes,
            Consumer<Throwable> failureListener,
            Function<Loaded, PartlyProbedCode> initialCode) {
        this.changes = changes;
        model = loaded.model();
        sources = loaded.sources();
        requests =
                new TimedRequests<>(
                        () -> new AtomicReference<>(load(initialCode.apply(loaded))),
                        failureListener);
    }

    static PartlyProbedCode latestCode(Loaded loaded) {
        var latest = LATEST_CODE.getIfPresent(loaded.sources().files());
        return latest != null && isCached(loaded.model()) ? latest : PartlyProbedCode.of(loaded);
    }

    /// A user's library may be rebuilt while the sources stay the same.
    private static boolean isCached(Model model) {
        return Loader.classPath(model).isEmpty();
    }

    /// Returns an explainer at once. Keep it for all requests about the model.
    public static Explainer of(Loaded loaded) {
        return of(loaded, ChangedLines.NONE);
    }

    /// Returns an explainer that also shows the changed helpers that make no decision.
    public static Explainer of(Loaded loaded, ChangedLines changes) {
        return new Explainer(loaded, changes, _ -> {}, Explainer::latestCode);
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
                explain(copy -> CopiedCall.ofStep(copy, instance, trace, stateIndex), choice));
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
                explain(copy -> CopiedCall.ofClaim(copy, instance, trace, claimName), choice));
    }

    private interface CallFactory {
        Optional<CopiedCall> callIn(ModelCopy copy) throws ReflectiveOperationException;
    }

    private Optional<Explanation> explain(CallFactory factory, LoopChoice choice) throws Exception {
        var latest = requests.compiled();
        var probed = latest.get();
        var call = factory.callIn(probed.copy).orElse(null);
        if (call == null) {
            return Optional.empty();
        }
        var enteredClasses = probed.rehearse(call);
        if (!probed.code.hasProbesIn(enteredClasses)) {
            var _ = requests.compile(() -> addProbes(latest, enteredClasses));
            return explain(factory, choice);
        }
        var run = probed.run(call, changes, choice);
        call.verify(run.result());
        var type = call.declaration();
        return sources.locate(type)
                .filter(_ -> !run.calls().isEmpty())
                .map(span -> probed.code.code().describe(run, type.getSimpleName(), span));
    }

    private ProbedModel addProbes(AtomicReference<ProbedModel> latest, Set<String> classes)
            throws ReflectiveOperationException {
        // Another request may have added them while this one waited.
        var code = latest.get().code;
        if (!code.hasProbesIn(classes)) {
            latest.set(load(code.withProbesIn(classes, model)));
        }
        return latest.get();
    }

    private ProbedModel load(PartlyProbedCode code) throws ReflectiveOperationException {
        if (isCached(model)) {
            LATEST_CODE.put(sources.files(), code);
        }
        return new ProbedModel(model, code);
    }

    /// Runs the work within the time limit. A failure only means that there is no explanation.
    private Optional<Explanation> attempt(Callable<Optional<Explanation>> work) {
        return requests.attempt(() -> sources.files().isEmpty() ? Optional.empty() : work.call());
    }

    /// A second copy of a model's classes, compiled with probes and rewritten like the original.
    private static final class ProbedModel {
        private final PartlyProbedCode code;
        private final ModelCopy copy;

        ProbedModel(Model model, PartlyProbedCode code) throws ReflectiveOperationException {
            this.code = code;
            var classes = code.code().classes();
            var libraries = Loader.classPath(model);
            var loader =
                    Loader.withOptimizations(
                            false, () -> new ModelClassLoader(classes, _ -> true, libraries));
            copy = new ModelCopy(model, loader.loadClass(model.type().getName()), classes.keySet());
        }

        /// Initializes the classes that a call uses, and returns those whose methods it runs.
        synchronized Set<String> rehearse(CopiedCall call) {
            var tracker = new FlowTracker(call.inputs());
            code.code().rehearse(() -> tracker.run(call.code()));
            return tracker.enteredClasses();
        }

        /// Runs one piece of the copy's code at a time.
        synchronized ProbedCode.Run run(CopiedCall call, ChangedLines changes, LoopChoice choice) {
            return code.code()
                    .run(() -> new FlowTracker(call.inputs()).run(call.code()), changes, choice);
        }
    }
}
