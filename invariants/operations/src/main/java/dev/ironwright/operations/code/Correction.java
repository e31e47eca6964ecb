package dev.ironwright.operations.code;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.StateDifference;
import dev.ironwright.reports.StateSnapshot;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.explain.ChangedLines;
import dev.ironwright.reports.explain.TimedRequests;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// The replay of a seeded bug's trace in the corrected model, which is the one without the variant.
///
/// @param trace the steps that the corrected model allows, followed by its own outcome of the
///     rejected step, if it has one
/// @param rejectedIndex the index of the first state that the corrected model does not reach
/// @param reason why it rejects the step to that state; empty if it rejects none
public record Correction(
        Loaded model, Instance instance, Trace trace, OptionalInt rejectedIndex, String reason) {
    private static final int MAX_NAMED_FIELDS = 3;

    /// Returns true for a seeded bug that is not part of a lab.
    public static boolean isOffered(Loaded model) {
        return model.variant().filter(Variant::isSeededBug).isPresent()
                && !ChangedLines.of(model).isEmpty();
    }

    /// Replays a trace, within a time limit. Returns empty if no correction is offered, the
    /// corrected model fails, or the variant itself does not allow the trace within its bounds.
    public static Optional<Correction> of(Loaded variant, Instance instance, Trace trace) {
        if (!isOffered(variant)) {
            return Optional.empty();
        }
        var requests = new TimedRequests<>(() -> withoutVariant(variant), _ -> {});
        return requests.attempt(() -> {
            var recorded = TraceTree.of(trace, instance);
            boolean isExecution = replay(variant, instance, recorded).rejectedIndex.isEmpty();
            return isExecution
                    ? Optional.of(replay(requests.compiled(), instance, recorded))
                    : Optional.empty();
        });
    }

    /// Returns the version that the variant was applied to, even if its files have changed since.
    static Loaded withoutVariant(Loaded variant) {
        var files = variant.sources().unpatchedFiles().orElseThrow();
        var name = variant.model().name();
        boolean isBuiltIn =
                Library.builtIn().entries().stream().anyMatch(it -> it.name().equals(name))
                        && Loader.sources(name).files().equals(files);
        return isBuiltIn ? Loader.load(name) : Loader.recompile(variant.model(), files);
    }

    /// Returns the result as a sentence.
    public String describe() {
        return rejectedIndex.isPresent()
                ? "The corrected model rejects the step to state %s: %s."
                        .formatted(TraceTree.displayNumber(rejectedIndex.getAsInt()), reason)
                : "The corrected model also allows all of these steps.";
    }

    private static Correction replay(Loaded model, Instance original, TraceTree recorded) {
        return replay(model, withSettingsOf(original, model.model()), original, recorded);
    }

    /// Replays a trace of `original` in `instance`, up to the first state that differs.
    static Correction replay(
            Loaded model, Instance instance, Instance original, TraceTree recorded) {
        var stepper = new SuccessorGenerator(instance);
        var network = original.setup().network();
        var candidates =
                stepper.initialCandidates(it ->
                                recorded.initialState().hasPart(StateSnapshot.of(it, network)))
                        .toList();
        var start =
                Collections.min(
                        candidates.isEmpty()
                                ? stepper.initialCandidates(_ -> true).limit(1).toList()
                                : candidates,
                        Comparator.comparingInt(
                                it -> differences(it, original, recorded.initialState()).size()));
        var trace = new Trace(start, List.of());
        var differences = differences(start, original, recorded.initialState());
        for (var step : recorded.steps()) {
            if (!differences.isEmpty()) {
                break;
            }
            var closest =
                    stepper.successors(trace.last()).stream()
                            .filter(it ->
                                    hasSameInput(TraceEvent.of(it.step(), instance), step.event()))
                            .min(
                                    Comparator.comparingInt(it ->
                                            differences(it.after(), original, step.stateAfter())
                                                    .size()));
            if (closest.isEmpty()) {
                var reason =
                        disabledReason(
                                stepper.disabledActions(trace.last()), instance, step.event());
                return new Correction(
                        model, instance, trace, OptionalInt.of(trace.length()), reason);
            }
            trace = trace.then(closest.get());
            differences = differences(trace.last(), original, step.stateAfter());
        }
        return differences.isEmpty()
                ? new Correction(model, instance, trace, OptionalInt.empty(), "")
                : new Correction(
                        model,
                        instance,
                        trace,
                        OptionalInt.of(trace.length() - 1),
                        "its state differs in " + nameFields(differences));
    }

    /// The model keeps its own network unless the user chose one, because a variant may change it.
    static Instance withSettingsOf(Instance original, Model model) {
        var settings = BoundsType.settingsOf(original.bounds());
        settings.keySet().retainAll(Values.map(model.bounds().bounds(), BoundsType.Bound::name));
        var declaredNetwork = original.model().within(original.bounds()).setup().network();
        return model.within(
                settings,
                Optional.of(original.setup().network()).filter(it -> it != declaredNetwork));
    }

    private static List<StateDifference> differences(
            GlobalState state, Instance original, StateSnapshot recorded) {
        return StateDifference.between(
                StateSnapshot.of(state, original.setup().network()), recorded);
    }

    private static String nameFields(List<StateDifference> differences) {
        var paths = differences.stream().map(StateDifference::valuePath).distinct().toList();
        var names = new ArrayList<>(paths.subList(0, Math.min(paths.size(), MAX_NAMED_FIELDS)));
        if (paths.size() > MAX_NAMED_FIELDS) {
            names.add((paths.size() - MAX_NAMED_FIELDS) + " more");
        }
        return TextFormat.joinWithAnd(names);
    }

    static boolean hasSameInput(TraceEvent event, TraceEvent recorded) {
        if (event instanceof TraceEvent.ActionStep one
                && recorded instanceof TraceEvent.ActionStep other) {
            return one.hostName().equals(other.hostName())
                    && one.actionName().equals(other.actionName())
                    && one.parameters().equals(other.parameters())
                    && one.receivedPacket().equals(other.receivedPacket());
        }
        return event.equals(recorded);
    }

    static String disabledReason(List<Disabled> disabled, Instance instance, TraceEvent event) {
        return disabled.stream()
                .filter(it -> hasSameInput(TraceEvent.of(attemptedStep(it), instance), event))
                .findFirst()
                .map(it ->
                        "%s is disabled (%s)"
                                .formatted(it.action().getClass().getSimpleName(), it.reason()))
                .orElse("it has no such step in that state");
    }

    private static Step attemptedStep(Disabled disabled) {
        return disabled.host()
                .<Step>map(host ->
                        new Step.Taken(host, disabled.action(), disabled.packet(), List.of()))
                .orElseGet(() -> new Step.Shared(disabled.action()));
    }
}
