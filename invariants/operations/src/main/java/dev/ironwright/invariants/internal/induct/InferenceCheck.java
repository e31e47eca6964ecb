package dev.ironwright.invariants.internal.induct;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Maps;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.Induction;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.InductionRequest;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.induction.inference.InferenceRequest;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A request to infer lemmas that make properties inductive. The printed lemmas are then compiled
/// into the model and checked by induction, as a user would check them.
///
/// @param plan the time limit, and the limits of the search for a violation
public record InferenceCheck(Loaded loaded, Instance instance, List<String> properties, Plan plan) {

    public InferenceResult run(Control control, Consumer<String> progress) {
        var stopwatch = Stopwatch.createStarted();
        var source = LemmaSource.of(loaded);
        var request =
                new InferenceRequest(
                        properties,
                        InductionLimits.DEFAULT.withTime(plan.maxTime()),
                        plan,
                        type -> source.filter(it -> it.imports(type)).isPresent());
        var outcome = Induction.infer(instance, request, control, progress);
        Optional<InductionReport> report = Optional.empty();
        Optional<String> unconfirmedReason = Optional.empty();
        if (outcome instanceof InferenceOutcome.Inductive inductiveResult) {
            progress.accept("confirming the lemmas with induct");
            var remainingTime = plan.maxTime().minus(stopwatch.elapsed());
            try {
                report = Optional.of(confirm(inductiveResult, remainingTime, control));
                unconfirmedReason = report.get().undecided().keySet().stream().findFirst();
            } catch (InductionException e) {
                unconfirmedReason = Optional.of(String.valueOf(e.getMessage()));
            } catch (LoadException | MistakeException e) {
                outcome = rejected("they do not compile or run in the model: " + e.getMessage());
            }
            if (report.filter(InductionReport::isRefuted).isPresent()) {
                outcome = rejected("induct refutes " + String.join(", ", report.get().broken()));
            }
        }
        return new InferenceResult(
                instance,
                request.properties(),
                outcome,
                report,
                unconfirmedReason,
                stopwatch.elapsed(),
                control.stopped());
    }

    private static InferenceOutcome rejected(String reason) {
        return new InferenceOutcome.Unknown("lemmas were found, but " + reason, Optional.empty());
    }

    private InductionReport confirm(
            InferenceOutcome.Inductive inductiveResult, Duration remainingTime, Control control) {
        if (!remainingTime.isPositive() || control.stopped()) {
            throw new InductionException(
                    control.stopped() ? "the check was interrupted" : "there was no time left");
        }
        var instanceWithLemmas = instance;
        if (!inductiveResult.lemmas().isEmpty()) {
            var editedFile =
                    LemmaSource.of(loaded)
                            .orElseThrow(() ->
                                    new InductionException("the model's source is unavailable"))
                            .with(inductiveResult.lemmas());
            var files =
                    loaded.sources().files().stream()
                            .map(file -> file.name().equals(editedFile.name()) ? editedFile : file)
                            .toList();
            var settings = Maps.transformValues(ModelWords.bounds(instance), ModelWords::setting);
            instanceWithLemmas =
                    Loader.recompile(loaded.model(), files)
                            .model()
                            .within(settings, Optional.of(instance.setup().network()));
        }
        var names = new ArrayList<>(properties);
        inductiveResult.lemmas().forEach(lemma -> names.add(lemma.name()));
        var request =
                new InductionRequest(
                        names,
                        List.of(),
                        InductionLimits.DEFAULT.withTime(remainingTime),
                        plan.withMaxTime(remainingTime),
                        false);
        return Induction.decide(instanceWithLemmas, request, control, Induction.Listener.SILENT);
    }
}
