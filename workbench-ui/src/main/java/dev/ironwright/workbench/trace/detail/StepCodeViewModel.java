package dev.ironwright.workbench.trace.detail;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.explain.Explainer;
import dev.ironwright.invariants.report.explain.MissingFairness;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.GeneratedImplementation;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import java.util.Optional;

/// Locates and explains the code of the selected step and of a trace's claim, and locates the
/// step in the generated implementation.
public final class StepCodeViewModel {

    private static final StepCodeLocation NO_SELECTION =
            new StepCodeLocation.Unavailable("Select a step to see its code.");

    private final BackendServices.CodeGenerator codeGenerator;
    private final BackgroundJob<Void> generationJob;
    private final BackgroundJob<Void> fairnessJob;
    private final ExplainedCode stepCode;
    private final ExplainedCode claimCode;
    private final ReadOnlyStringWrapper fairness = new ReadOnlyStringWrapper("");
    private final ReadOnlyObjectWrapper<StepCodeLocation> generatedCodeLocation =
            new ReadOnlyObjectWrapper<>(NO_SELECTION);
    private Optional<Loaded> loadedModel = Optional.empty();
    private Optional<Explainer> explainer = Optional.empty();
    private Optional<GeneratedImplementation> implementation = Optional.empty();
    private Optional<String> generationError = Optional.empty();
    private Optional<Step> selectedStep = Optional.empty();

    public StepCodeViewModel(BackendServices.CodeGenerator codeGenerator, Threads threads) {
        this.codeGenerator = codeGenerator;
        generationJob = new BackgroundJob<>(threads);
        fairnessJob = new BackgroundJob<>(threads);
        stepCode = new ExplainedCode(threads, NO_SELECTION);
        claimCode = new ExplainedCode(threads, NO_SELECTION);
    }

    /// The action in the model's source.
    public ReadOnlyObjectProperty<StepCodeLocation> modelCodeLocationProperty() {
        return stepCode.locationProperty();
    }

    /// The same action in the generated implementation.
    public ReadOnlyObjectProperty<StepCodeLocation> generatedCodeLocationProperty() {
        return generatedCodeLocation.getReadOnlyProperty();
    }

    /// The claim that the trace violates, or the goal that it reaches.
    public ReadOnlyObjectProperty<StepCodeLocation> claimCodeLocationProperty() {
        return claimCode.locationProperty();
    }

    /// The steps that a liveness counterexample avoids forever; empty for other traces.
    public ReadOnlyStringProperty fairnessProperty() {
        return fairness.getReadOnlyProperty();
    }

    /// Code is explained only while it is visible.
    public void setVisible(boolean visible) {
        stepCode.setVisible(visible);
        claimCode.setVisible(visible);
    }

    /// Shows the code of the step that leads to a state of the trace, or else that of the setup.
    public void showStep(ConfiguredModel model, Trace trace, int stateIndex) {
        var transition =
                stateIndex == 0
                        ? Optional.<Trace.Transition>empty()
                        : Optional.of(trace.transitions().get(stateIndex - 1));
        selectedStep = transition.map(Trace.Transition::step);
        var modelExplainer = selectModel(model.loadedModel());
        stepCode.show(locateInModel(model.loadedModel(), selectedStep));
        transition.ifPresent(it ->
                stepCode.explain(() ->
                        modelExplainer.explainStep(
                                model.instance(), trace.states().get(stateIndex - 1), it)));
        generatedCodeLocation.set(locateInGeneratedCode());
    }

    public void showStep(DisplayedTrace shown, int stateIndex) {
        showStep(shown.configuredModel(), shown.trace(), stateIndex);
        if (stateIndex == 0 && shown.outcome() == DisplayedTrace.TraceOutcome.NOT_INDUCTIVE) {
            stepCode.show(
                    new StepCodeLocation.Unavailable(
                            "No code leads to this state, which may be unreachable."));
        }
    }

    /// Shows the claim that a trace is about, with its values at the end of the trace.
    public void showClaim(DisplayedTrace shown) {
        clearClaim();
        var loaded = shown.configuredModel().loadedModel();
        var instance = shown.configuredModel().instance();
        var modelExplainer = selectModel(loaded);
        shown.claim()
                .ifPresent(claim -> {
                    claimCode.show(
                            codeLocation(claim.name(), loaded.sources().locate(claim.record())));
                    claimCode.explain(() ->
                            modelExplainer.explainClaim(instance, shown.trace(), claim.name()));
                });
        if (shown.outcome() == DisplayedTrace.TraceOutcome.LIVENESS_VIOLATED) {
            shown.loopStartIndex()
                    .ifPresent(loopStart ->
                            fairnessJob.start(
                                    () ->
                                            MissingFairness.describe(
                                                    instance, shown.trace(), loopStart),
                                    sentences -> fairness.set(String.join("\n", sentences))));
        }
    }

    private Explainer selectModel(Loaded checkedModel) {
        if (loadedModel.filter(checkedModel::equals).isEmpty()) {
            loadedModel = Optional.of(checkedModel);
            explainer = Optional.of(Explainer.of(checkedModel));
            implementation = Optional.empty();
            generationError = Optional.empty();
            generateImplementation(checkedModel);
        }
        return explainer.orElseThrow();
    }

    public void clear() {
        stepCode.show(NO_SELECTION);
        generatedCodeLocation.set(NO_SELECTION);
        clearClaim();
    }

    private void clearClaim() {
        claimCode.show(NO_SELECTION);
        fairnessJob.discardRun();
        fairness.set("");
    }

    private void generateImplementation(Loaded checkedModel) {
        generationJob.start(
                () -> codeGenerator.generate(checkedModel),
                generatedCode -> {
                    implementation = Optional.of(generatedCode);
                    generatedCodeLocation.set(locateInGeneratedCode());
                },
                failure -> {
                    generationError = Optional.of(generationErrorText(failure));
                    generatedCodeLocation.set(locateInGeneratedCode());
                });
    }

    private static String generationErrorText(Throwable failure) {
        return "No code was generated: "
                + (failure.getMessage() == null ? failure.toString() : failure.getMessage());
    }

    private static StepCodeLocation locateInModel(Loaded checkedModel, Optional<Step> step) {
        var modelClass = checkedModel.model().type();
        return switch (step.orElse(null)) {
            case null ->
                    codeLocation(
                            "setup",
                            checkedModel.sources().locate(Mistake.Site.of(modelClass, "setup")));
            case Step.Taken(_, var action, _, _) -> locateAction(checkedModel, action);
            case Step.Shared(var action) -> locateAction(checkedModel, action);
            case Step.Drop _ ->
                    new StepCodeLocation.Unavailable(
                            "The network lost a packet; no model code runs.");
            case Step.Environmental environmentStep ->
                    noCodeForEnvironmentStep(environmentStep, "model code");
        };
    }

    private static StepCodeLocation locateAction(Loaded checkedModel, Action<?> action) {
        return codeLocation(
                action.getClass().getSimpleName(),
                checkedModel.sources().locate(action.getClass()));
    }

    private static StepCodeLocation codeLocation(String actionName, Optional<Span> span) {
        return span.<StepCodeLocation>map(
                        foundSpan -> new StepCodeLocation.Available(actionName, foundSpan))
                .orElseGet(() ->
                        new StepCodeLocation.Unavailable(
                                ("The source of %s is unavailable because the model"
                                                + " was loaded from compiled classes.")
                                        .formatted(actionName)));
    }

    private StepCodeLocation locateInGeneratedCode() {
        return switch (selectedStep.orElse(null)) {
            case null ->
                    new StepCodeLocation.Unavailable(
                            "Select a step to see the method that implements it.");
            case Step.Taken(_, var action, _, _) ->
                    locateGeneratedMethod(action.getClass().getSimpleName());
            case Step.Shared(var action) ->
                    locateGeneratedMethod(action.getClass().getSimpleName());
            case Step.Drop _ ->
                    new StepCodeLocation.Unavailable(
                            "The network lost a packet; no generated code runs.");
            case Step.Environmental environmentStep ->
                    noCodeForEnvironmentStep(environmentStep, "generated code");
        };
    }

    private static StepCodeLocation noCodeForEnvironmentStep(
            Step.Environmental step, String codeDescription) {
        return new StepCodeLocation.Unavailable(
                "Environment step: %s; no %s runs.".formatted(step.words(), codeDescription));
    }

    private StepCodeLocation locateGeneratedMethod(String actionName) {
        if (generationError.isPresent()) {
            return new StepCodeLocation.Unavailable(generationError.get());
        }
        if (implementation.isEmpty()) {
            return new StepCodeLocation.Unavailable("Generating the implementation…");
        }
        return implementation
                .get()
                .methodSpanOf(actionName)
                .<StepCodeLocation>map(span -> new StepCodeLocation.Available(actionName, span))
                .orElseGet(() ->
                        new StepCodeLocation.Unavailable(
                                "%s has no generated method. Code is generated only for"
                                                .formatted(actionName)
                                        + " local host actions and message handlers."));
    }
}
