package dev.ironwright.workbench.trace.detail;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.operations.code.GeneratedImplementation.MethodStatus;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.reports.explain.ChangedLines;
import dev.ironwright.reports.explain.Explainer;
import dev.ironwright.reports.explain.Explanation;
import dev.ironwright.reports.explain.LoopChoice;
import dev.ironwright.reports.explain.MissingFairness;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;

import java.util.Optional;

/// Locates and explains the code of the selected step and of a trace's claim, and locates the
/// step in the generated implementation.
public final class StepCodeViewModel {

    private static final StepCodeLocation NO_SELECTION =
            new StepCodeLocation.Unavailable("Select a step to see its code.");

    private static final String SHOWS_GENERATED_KEY = "trace.generatedCode";

    private final GeneratedStepCode generatedCode;
    private final CorrectionViewModel correction;
    private final BackgroundJob<Void> fairnessJob;
    private final ExplainedCode stepCode;
    private final ExplainedCode claimCode;
    private final ReadOnlyStringWrapper fairness = new ReadOnlyStringWrapper("");
    private final BooleanProperty showsGeneratedCode = new SimpleBooleanProperty(true);
    private final BooleanProperty concealsVariant = new SimpleBooleanProperty();
    private final BooleanProperty isLastState = new SimpleBooleanProperty();
    private final BooleanProperty runsAction = new SimpleBooleanProperty();
    private Optional<Loaded> loadedModel = Optional.empty();
    private Optional<Explainer> explainer = Optional.empty();
    private ChangedLines changes = ChangedLines.NONE;
    private Optional<DisplayedTrace> shownTrace = Optional.empty();
    private Runnable showStepAgain = () -> {};
    private boolean isVisible = true;

    public StepCodeViewModel(BackendServices.CodeGenerator codeGenerator, Threads threads) {
        generatedCode = new GeneratedStepCode(codeGenerator, threads);
        correction = new CorrectionViewModel(threads);
        fairnessJob = new BackgroundJob<>(threads);
        stepCode = new ExplainedCode(threads, NO_SELECTION, this::scheduleGeneration);
        claimCode = new ExplainedCode(threads, NO_SELECTION, this::scheduleGeneration);
        showsGeneratedCode.subscribe((_, _) -> scheduleGeneration());
        concealsVariant.subscribe((_, _) -> {
            loadedModel = Optional.empty();
            shownTrace.ifPresent(this::showClaim);
            showStepAgain.run();
        });
    }

    /// Restores whether generated code is shown, and stores each later choice.
    public void persistIn(Settings settings) {
        settings.get(SHOWS_GENERATED_KEY)
                .ifPresent(it -> showsGeneratedCode.set(!it.equals("false")));
        showsGeneratedCode.subscribe(
                (_, shows) -> settings.put(SHOWS_GENERATED_KEY, shows.toString()));
    }

    public BooleanProperty showsGeneratedCodeProperty() {
        return showsGeneratedCode;
    }

    /// True while the user is to find a variant's bug without marks or its correction.
    public BooleanProperty concealsVariantProperty() {
        return concealsVariant;
    }

    public CorrectionViewModel correction() {
        return correction;
    }

    ReadOnlyBooleanProperty lastStateProperty() {
        return isLastState;
    }

    /// False in the initial state, and after a step of the environment.
    ReadOnlyBooleanProperty runsActionProperty() {
        return runsAction;
    }

    /// Why the model cannot be exported, or an empty text.
    ReadOnlyStringProperty generationFailureProperty() {
        return generatedCode.failureProperty();
    }

    /// The action in the model's source.
    public ReadOnlyObjectProperty<StepCodeLocation> modelCodeLocationProperty() {
        return stepCode.locationProperty();
    }

    /// The same action in the generated implementation.
    public ReadOnlyObjectProperty<StepCodeLocation> generatedCodeLocationProperty() {
        return generatedCode.locationProperty();
    }

    /// Whether that method is proved equal to the action.
    ReadOnlyObjectProperty<Optional<MethodStatus>> generatedCodeStatusProperty() {
        return generatedCode.statusProperty();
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
        isVisible = visible;
        scheduleGeneration();
    }

    /// Generated code waits for the values of the step and the claim, so as not to delay them.
    private void scheduleGeneration() {
        boolean isExplaining = stepCode.isRunning() || claimCode.isRunning();
        generatedCode.setActive(
                isVisible && showsGeneratedCode.get() && !isExplaining,
                stepCode.locationProperty().get() instanceof StepCodeLocation.Available code
                        && code.showsChange());
    }

    /// Shows the code of the step that leads to a state of the trace, or else that of the setup.
    public void showStep(ConfiguredModel model, Trace trace, int stateIndex) {
        var transition =
                stateIndex == 0
                        ? Optional.<Trace.Transition>empty()
                        : Optional.of(trace.transitions().get(stateIndex - 1));
        showStepAgain = () -> showStep(model, trace, stateIndex);
        runsAction.set(
                transition.filter(it -> !(it.step() instanceof Step.Environmental)).isPresent());
        isLastState.set(stateIndex == trace.length() - 1);
        var modelExplainer = selectModel(model.loadedModel());
        stepCode.show(locateInModel(model.loadedModel(), transition.map(Trace.Transition::step)));
        transition.ifPresent(_ ->
                stepCode.explain(choice ->
                        modelExplainer.explainStep(model.instance(), trace, stateIndex, choice)));
        scheduleGeneration();
        generatedCode.select(
                transition.map(it ->
                        new GeneratedStepCode.Selection(
                                model.instance(), trace.states().get(stateIndex - 1), it)));
    }

    public void showStep(DisplayedTrace shown, int stateIndex) {
        showStep(shown.configuredModel(), shown.trace(), stateIndex);
        showStepAgain = () -> showStep(shown, stateIndex);
        if (stateIndex == 0 && shown.outcome() == DisplayedTrace.TraceOutcome.NOT_INDUCTIVE) {
            stepCode.show(
                    new StepCodeLocation.Unavailable(
                            "No code leads to this state, which may be unreachable."));
        }
    }

    /// Shows the iterations of the step's loops that produced a followed value.
    public void showOrigin(ValueOriginViewModel.Origin origin) {
        stepCode.choose(
                LoopChoice.ofValue(
                        origin.statements(),
                        Values.map(origin.origins(), ValueOriginViewModel.Written::location)));
    }

    void showStepIteration(Explanation.Iteration iteration) {
        stepCode.showIteration(iteration);
    }

    void showClaimIteration(Explanation.Iteration iteration) {
        claimCode.showIteration(iteration);
    }

    /// Shows the claim that a trace is about, with its values at the end of the trace.
    public void showClaim(DisplayedTrace shown) {
        clearClaim();
        shownTrace = Optional.of(shown);
        correction.offer(shownTrace.filter(_ -> !concealsVariant.get()));
        var loaded = shown.configuredModel().loadedModel();
        var instance = shown.configuredModel().instance();
        var modelExplainer = selectModel(loaded);
        shown.claim()
                .ifPresent(claim -> {
                    claimCode.show(
                            codeLocation(claim.name(), loaded.sources().locate(claim.record())));
                    claimCode.explain(choice ->
                            modelExplainer.explainClaim(
                                    instance, shown.trace(), claim.name(), choice));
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
            changes = concealsVariant.get() ? ChangedLines.NONE : ChangedLines.of(checkedModel);
            explainer = Optional.of(Explainer.of(checkedModel, changes));
            generatedCode.selectModel(checkedModel);
        }
        return explainer.orElseThrow();
    }

    public void clear() {
        stepCode.show(NO_SELECTION);
        generatedCode.select(Optional.empty());
        shownTrace = Optional.empty();
        showStepAgain = () -> {};
        correction.offer(shownTrace);
        clearClaim();
    }

    private void clearClaim() {
        claimCode.show(NO_SELECTION);
        fairnessJob.discardRun();
        fairness.set("");
    }

    private StepCodeLocation locateInModel(Loaded checkedModel, Optional<Step> step) {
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
            case Step.Environmental it ->
                    new StepCodeLocation.Unavailable(
                            "Environment step: %s; no model code runs.".formatted(it.words()));
        };
    }

    private StepCodeLocation locateAction(Loaded checkedModel, Action<?> action) {
        return codeLocation(
                action.getClass().getSimpleName(),
                checkedModel.sources().locate(action.getClass()));
    }

    private StepCodeLocation codeLocation(String actionName, Optional<Span> span) {
        return span.<StepCodeLocation>map(
                        foundSpan -> new StepCodeLocation.Available(actionName, foundSpan, changes))
                .orElseGet(() ->
                        new StepCodeLocation.Unavailable(
                                ("The source of %s is unavailable because the model"
                                                + " was loaded from compiled classes.")
                                        .formatted(actionName)));
    }
}
