package dev.ironwright.explorer.steps;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Labels;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.StepRunner;
import dev.ironwright.protocols.model.UsualCause;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Invokes model code from any thread, and converts exceptions and timeouts into model
/// errors ([Mistake]).
public final class ModelInvoker {

    private final Class<?> model;
    private final Labels labels;
    private final StepRunner runner;
    private final boolean hasStepConstraints;
    private final Watchdog watchdog = new Watchdog();

    public ModelInvoker(Instance instance) {
        model = instance.model().type();
        labels = new Labels(instance.bounds().getClass());
        runner = new StepRunner(instance);
        hasStepConstraints = !instance.model().limits().isEmpty();
    }

    /// Returns the watch of the current thread.
    public Watch watch() {
        return watchdog.watch();
    }

    /// Runs work that calls model code, on any threads. As soon as the condition is true, each
    /// further call throws [CallAbortedError], which the work must pass on once its other threads
    /// have ended.
    ///
    /// @return the result of the work, or empty if it was aborted
    public <T> Optional<T> runUnless(BooleanSupplier shouldAbort, Supplier<T> work) {
        return watchdog.runUnless(shouldAbort, work);
    }

    /// Ends the work of [#runUnless] if its condition is true. Call this before model code that
    /// another invoker runs.
    public void abortIfRequested() {
        watchdog.abortIfRequested();
    }

    /// Evaluates an action, without applying step constraints.
    ///
    /// @throws MistakeException if the step throws or returns null
    public Outcome<?> invoke(
            Action<?> action, Object state, Object actionInput, Local localContext) {
        var watch = watch();
        watch.enter(new Watch.StepCall(false, action, state, localContext));
        try {
            return Objects.requireNonNull(
                    StepRunner.evaluate(action, state, actionInput, localContext),
                    "the step returned null");
        } catch (MistakeException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            throw new MistakeException(stepError(action, site(action, state, localContext), e), e);
        } finally {
            watch.leave();
        }
    }

    /// Applies the step constraints to the result of an action.
    public Outcome<?> applyStepConstraints(
            Action<?> action,
            Object state,
            Object actionInput,
            Local localContext,
            Outcome<?> outcome) {
        return hasStepConstraints
                ? applyStepConstraints(runner, action, state, actionInput, localContext, outcome)
                : outcome;
    }

    /// Applies only the step constraints of the given runner to the result of an action.
    public Outcome<?> applyStepConstraints(
            StepRunner constraints,
            Action<?> action,
            Object state,
            Object actionInput,
            Local localContext,
            Outcome<?> outcome) {
        var watch = watch();
        watch.enter(new Watch.StepCall(true, action, state, localContext));
        return run(
                watch,
                () ->
                        constraints.applyStepConstraints(
                                action, state, actionInput, localContext, outcome),
                thrown -> stepError(action, site(action, state, localContext), thrown));
    }

    /// Runs model code other than a step, with the same timeout.
    ///
    /// @param toMistake converts an exception into a model error
    public <T> T invoke(
            Class<?> type,
            String method,
            Supplier<T> code,
            Function<Throwable, Mistake> toMistake) {
        var watch = watch();
        watch.enter(type, method);
        return run(watch, code, toMistake);
    }

    /// @deprecated use [#invoke(Action, Object, Object, Local)]
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public Outcome<?> ask(Action<?> action, Object state, Object actionInput, Local localContext) {
        return invoke(action, state, actionInput, localContext);
    }

    /// @deprecated use [#invoke(Class, String, Supplier, Function)]
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public <T> T ask(
            Class<?> type,
            String method,
            Supplier<T> code,
            Function<Throwable, Mistake> toMistake) {
        return invoke(type, method, code, toMistake);
    }

    /// @deprecated use [#applyStepConstraints]
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public Outcome<?> taken(
            Action<?> action,
            Object state,
            Object actionInput,
            Local localContext,
            Outcome<?> outcome) {
        return applyStepConstraints(action, state, actionInput, localContext, outcome);
    }

    private static <T> T run(
            Watch watch, Supplier<T> code, Function<Throwable, Mistake> toMistake) {
        try {
            return code.get();
        } catch (MistakeException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            throw new MistakeException(toMistake.apply(e), e);
        } finally {
            watch.leave();
        }
    }

    /// Returns true if the ghost variables observe the step.
    public boolean sees(Ghost<?> ghost, Step.Taken step) {
        return observe(ghost, "sees", step, () -> ghost.sees(toHostStep(step)));
    }

    /// Returns the ghost variables after a step.
    public Object observe(Ghost<?> ghost, Step.Taken step) {
        return observe(
                ghost,
                "after",
                step,
                () ->
                        Objects.requireNonNull(
                                ghost.after(toHostStep(step)), "`after` returned null"));
    }

    private static Ghost.HostStep toHostStep(Step.Taken step) {
        return new Ghost.HostStep(step.host(), step.action(), step.received(), step.sent());
    }

    private <T> T observe(Ghost<?> ghost, String method, Step.Taken step, Supplier<T> code) {
        return invoke(
                ghost.getClass(),
                method,
                code,
                thrown ->
                        new Mistake(
                                Mistake.Kind.CLAIM_THREW,
                                Mistake.Site.of(ghost.getClass(), method),
                                "the ghost variables threw %s on the step %s%s"
                                        .formatted(
                                                thrown.getClass().getSimpleName(),
                                                labels.of(step.action()),
                                                StepMistakes.detail(thrown)),
                                UsualCause.of(
                                        thrown,
                                        "Return `this` for steps that the ghost"
                                                + " variables do not track.")));
    }

    /// Returns the error for an exception from an action, located at the innermost stack frame
    /// that belongs to the model.
    private Mistake stepError(Action<?> action, Mistake.Site errorSite, Throwable thrown) {
        int line = 0;
        var type = errorSite.type();
        for (var frame : thrown.getStackTrace()) {
            if (frame.getClassName().startsWith(model.getName())) {
                line = frame.getLineNumber();
                type = frame.getClassName();
                break;
            }
        }
        var usualCause =
                thrown instanceof StackOverflowError
                        ? "Check for infinite recursion."
                        : UsualCause.of(
                                thrown,
                                "A guard may be missing. Return skip(\"…\") in states"
                                        + " where the action does not apply.");
        return new Mistake(
                Mistake.Kind.STEP_THREW,
                new Mistake.Site(
                        type, errorSite.member(), line, errorSite.action(), errorSite.state()),
                "a step threw %s in the action %s%s"
                        .formatted(
                                thrown.getClass().getSimpleName(),
                                labels.of(action),
                                StepMistakes.detail(thrown)),
                usualCause);
    }

    /// Converts an exception from model code other than a step or claim, such as `equals`,
    /// into a model error. Returns empty if no model code is in the stack trace.
    public Optional<Mistake> stray(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .flatMap(each -> Arrays.stream(each.getStackTrace()))
                .filter(frame -> packageOf(frame).equals(model.getPackageName()))
                .findFirst()
                .map(frame -> stray(thrown, frame));
    }

    private static String packageOf(StackTraceElement frame) {
        var name = frame.getClassName();
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    private static Mistake stray(Throwable thrown, StackTraceElement frame) {
        return new Mistake(
                Mistake.Kind.STEP_THREW,
                new Mistake.Site(
                        frame.getClassName(),
                        frame.getMethodName(),
                        frame.getLineNumber(),
                        Optional.empty(),
                        Optional.empty()),
                "a state or message threw %s in its method %s%s"
                        .formatted(
                                thrown.getClass().getSimpleName(),
                                frame.getMethodName(),
                                StepMistakes.detail(thrown)),
                UsualCause.of(
                        thrown, "Make the method handle every value that the model can reach."));
    }

    /// Returns the site of an error in a step of this action.
    public Mistake.Site site(Action<?> action, Object state, Local localContext) {
        var actor =
                ActionType.isOfNoHost(action.getClass())
                        ? "shared"
                        : localContext.self().toString();
        return site(action, state, actor);
    }

    /// Returns the site of an error in a step of this action on the named host.
    public Mistake.Site site(Action<?> action, Object state, String host) {
        return new Mistake.Site(
                action.getClass().getName(),
                "step",
                0,
                Optional.of(labels.of(action)),
                Optional.of(host + " = " + state));
    }

    /// Returns an error for a call that has been running for longer than the given time, if
    /// any.
    public Optional<Mistake> hanging(long nanos) {
        return watchdog.hangingCall(nanos).map(call -> hangError(call, nanos));
    }

    private Mistake hangError(Watch.Call call, long nanos) {
        return switch (call) {
            case Watch.StepCall(boolean constraints, var action, var state, var localContext) ->
                    hangError(
                            constraints ? "a step constraint" : "a step",
                            site(action, state, localContext),
                            nanos);
            case Watch.MethodCall(var type, var method) ->
                    hangError(
                            "code in " + type.getSimpleName(),
                            Mistake.Site.of(type, method),
                            nanos);
            case Watch.SiteCall(var site) -> hangError("model code", site.get(), nanos);
        };
    }

    private static Mistake hangError(String subject, Mistake.Site site, long nanos) {
        return new Mistake(
                Mistake.Kind.STEP_HANGS,
                site,
                "%s did not return within %d s".formatted(subject, nanos / 1_000_000_000),
                "Check for an infinite loop or a blocking call.");
    }
}
