package dev.ironwright.operations.induct;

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
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.Prover;
import dev.ironwright.reports.ModelDescriptions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A request to infer lemmas that make properties inductive. The printed lemmas are then compiled
/// into the model and checked by induction, as a user would check them.
///
/// @param searchPlan the time limit, and the limits of the search for a violation
/// @param requestedTime the time limit before the time for loading was deducted
public record InferenceCheck(
        Loaded loadedModel,
        Instance instance,
        List<String> propertyNames,
        Plan searchPlan,
        Duration requestedTime) {

    public InferenceCheck(
            Loaded loadedModel, Instance instance, List<String> propertyNames, Plan searchPlan) {
        this(loadedModel, instance, propertyNames, searchPlan, searchPlan.maxTime());
    }

    public InferenceResult run(Control control, Consumer<String> progressListener) {
        var stopwatch = Stopwatch.createStarted();
        var lemmaSource = LemmaInserter.of(loadedModel);
        var request =
                new InferenceRequest(
                        propertyNames,
                        InductionLimits.DEFAULT
                                .withTotalTimeLimit(searchPlan.maxTime())
                                .plannedFor(requestedTime),
                        searchPlan,
                        type -> lemmaSource.filter(it -> it.importsType(type)).isPresent());
        var outcome = Induction.infer(instance, request, control, progressListener);
        Optional<InductionReport> confirmationReport = Optional.empty();
        Optional<String> unconfirmedReason = Optional.empty();
        if (outcome instanceof InferenceOutcome.Inductive inductiveResult) {
            progressListener.accept("confirming the lemmas " + Advice.WITH_INDUCTION.text());
            var remainingTime = searchPlan.maxTime().minus(stopwatch.elapsed());
            try {
                confirmationReport =
                        Optional.of(confirmByInduction(inductiveResult, remainingTime, control));
                unconfirmedReason =
                        confirmationReport.get().undecidedByReason().keySet().stream().findFirst();
            } catch (InductionException e) {
                unconfirmedReason = Optional.of(String.valueOf(e.getMessage()));
            } catch (LoadException | MistakeException e) {
                outcome =
                        rejectedOutcome(
                                "they do not compile or run in the model: " + e.getMessage());
            }
            if (confirmationReport.filter(InductionReport::isRefuted).isPresent()) {
                outcome =
                        rejectedOutcome(
                                Advice.INDUCTION_NAME.text()
                                        + " refutes "
                                        + String.join(
                                                ", ", confirmationReport.get().brokenClaimNames()));
            } else if (!inductiveResult.withheldLemmas().isEmpty()) {
                confirmationReport = Optional.empty();
                unconfirmedReason =
                        Optional.of("the lemmas that are false at other bounds are withheld");
            }
        }
        return new InferenceResult(
                instance,
                request.propertyNames(),
                outcome,
                confirmationReport,
                unconfirmedReason,
                stopwatch.elapsed(),
                control.stopped(),
                InductionDoubts.of(
                        loadedModel,
                        propertyNames,
                        outcome,
                        confirmationReport.filter(InductionReport::isInductive).isPresent()));
    }

    private static InferenceOutcome rejectedOutcome(String reason) {
        return new InferenceOutcome.Unknown("lemmas were found, but " + reason, Optional.empty());
    }

    private InductionReport confirmByInduction(
            InferenceOutcome.Inductive inductiveResult, Duration remainingTime, Control control) {
        if (!remainingTime.isPositive() || control.stopped()) {
            throw new InductionException(
                    control.stopped() ? "the check was interrupted" : "there was no time left");
        }
        var instanceWithLemmas = instance;
        if (!inductiveResult.lemmas().isEmpty()) {
            var modelWithLemmas =
                    LemmaInserter.of(loadedModel)
                            .orElseThrow(() ->
                                    new InductionException("the model's source is unavailable"))
                            .compileWithLemmas(loadedModel, inductiveResult.lemmas());
            var settings =
                    Maps.transformValues(
                            ModelDescriptions.boundValues(instance),
                            ModelDescriptions::formatBoundValue);
            boolean needsProofOnly =
                    propertyNames.stream()
                            .anyMatch(it -> modelWithLemmas.model().claim(it).isEmpty());
            var model =
                    needsProofOnly
                            ? Prover.modelWithProofOnlyClaims(modelWithLemmas)
                            : modelWithLemmas.model();
            instanceWithLemmas = model.within(settings, Optional.of(instance.setup().network()));
        }
        var invariantNames = new ArrayList<>(propertyNames);
        inductiveResult.lemmas().forEach(lemma -> invariantNames.add(lemma.name()));
        var request =
                new InductionRequest(
                        invariantNames,
                        List.of(),
                        InductionLimits.DEFAULT
                                .withTotalTimeLimit(remainingTime)
                                .plannedFor(requestedTime),
                        searchPlan.withMaxTime(remainingTime),
                        false);
        return Induction.decide(instanceWithLemmas, request, control, Induction.Listener.SILENT);
    }
}
