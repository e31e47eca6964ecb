package dev.ironwright.invariants.report.explain;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.FailingBinding;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.InParts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Part;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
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

    /// Explains an action's step. Steps of the environment have no explanation.
    public Optional<Explanation> explainStep(
            Instance instance, GlobalState before, Trace.Transition transition) {
        return attempt(() -> {
            var inputs = StepInputs.of(instance, before, transition);
            return inputs.isEmpty() ? Optional.empty() : explain(inputs.get());
        });
    }

    /// Explains why the end of a trace violates a safety claim, or reaches a goal. For a
    /// refinement or a history, it explains the value that the model passes to the checker.
    public Optional<Explanation> explainClaim(Instance instance, Trace trace, String claimName) {
        return attempt(() -> {
            var binding = failingBinding(instance, trace, claimName);
            return binding.isEmpty() ? Optional.empty() : explain(binding.get());
        });
    }

    private Optional<Explanation> explain(StepInputs real) throws Exception {
        var model = probedModel();
        var copy =
                new StepInputs(
                        (Action<?>) model.copyIn(real.action()),
                        model.copyIn(real.state()),
                        model.copyIn(real.input()),
                        model.adapt(real.local()));
        var run = model.run(copy::evaluate, changes);
        requireSameOutcome(real.evaluate(), model.copyOut(run.result()));
        return describe(run, real.action().getClass());
    }

    private Optional<Explanation> explain(FailingBinding real) throws Exception {
        var model = probedModel();
        var claim = (Claim) model.copyIn(real.claim());
        var candidates = (List<?>) model.copyIn(real.witnessCandidates());
        var run = model.run(() -> evaluate(claim, candidates), changes);
        var expected = comparable(evaluate(real.claim(), real.witnessCandidates()));
        requireSameOutcome(expected, model.copyOut(comparable(run.result())));
        return describe(run, real.claim().getClass());
    }

    private static void requireSameOutcome(Object real, Object copy) {
        if (!real.equals(copy)) {
            throw new IllegalStateException(
                    "the copy returns %s, but the model %s".formatted(copy, real));
        }
    }

    private static Optional<FailingBinding> failingBinding(
            Instance instance, Trace trace, String claimName) {
        var type = instance.model().claim(claimName);
        if (type.isEmpty() || type.get().is(Temporal.class)) {
            return Optional.empty();
        }
        var tables = new Tables(instance);
        var monitor = new ClaimMonitor(tables);
        var codec = new StateVectorCodec(tables);
        var after = codec.encode(trace.last());
        var before = codec.encode(trace.states().get(Math.max(0, trace.length() - 2)));
        int claimIndex = instance.model().claims().indexOf(type.get());
        return monitor.failingBindings(claimIndex, before, after).stream().findFirst();
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object evaluate(Claim claim, List<?> candidates) {
        return switch (claim) {
            case InParts it ->
                    it.parts().stream().filter(part -> !part.holds()).findFirst().orElseThrow();
            case Linearizable it -> it.history();
            case Refinement<?> it -> it.abstraction();
            case Invariant it -> it.holds();
            case StepInvariant it -> it.holds();
            case Reachable it -> it.holds();
            case Witnessed it -> {
                Optional<?> witness = it.witness(candidates);
                yield List.of(witness, witness.isPresent() && it.accepts(witness.get()));
            }
            case Constraint _, StepConstraint _, Final _, Temporal _ ->
                    throw new IllegalArgumentException("not a safety claim or goal: " + claim);
        };
    }

    private static Object comparable(Object result) {
        return result instanceof Part part ? part.name() : result;
    }

    private Optional<Explanation> describe(ProbedCode.Run run, Class<?> type)
            throws ExecutionException, InterruptedException {
        var code = requests.compiled();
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
}
