package dev.ironwright.workbench.trace.detail;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.GeneratedImplementation;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.Optional;

/// Locates the selected step's code in both the model and the generated implementation.
public final class StepCodeViewModel {

    private static final StepCodeLocation NO_SELECTION =
            new StepCodeLocation.Unavailable("Select a step to see its code.");

    private final BackendServices.CodeGenerator codeGenerator;
    private final BackgroundJob<Void> generationJob;
    private final ReadOnlyObjectWrapper<StepCodeLocation> modelCodeLocation =
            new ReadOnlyObjectWrapper<>(NO_SELECTION);
    private final ReadOnlyObjectWrapper<StepCodeLocation> generatedCodeLocation =
            new ReadOnlyObjectWrapper<>(NO_SELECTION);
    private Optional<Loaded> loadedModel = Optional.empty();
    private Optional<GeneratedImplementation> implementation = Optional.empty();
    private Optional<String> generationError = Optional.empty();
    private Optional<Step> selectedStep = Optional.empty();

    public StepCodeViewModel(BackendServices.CodeGenerator codeGenerator, Threads threads) {
        this.codeGenerator = codeGenerator;
        generationJob = new BackgroundJob<>(threads);
    }

    /// The action in the model's source.
    public ReadOnlyObjectProperty<StepCodeLocation> modelCodeLocationProperty() {
        return modelCodeLocation.getReadOnlyProperty();
    }

    /// The same action in the generated implementation.
    public ReadOnlyObjectProperty<StepCodeLocation> generatedCodeLocationProperty() {
        return generatedCodeLocation.getReadOnlyProperty();
    }

    /// Shows the code of this step; without one, the code of the initial state.
    public void showStep(Loaded checkedModel, Optional<Step> step) {
        selectedStep = step;
        if (loadedModel.filter(checkedModel::equals).isEmpty()) {
            loadedModel = Optional.of(checkedModel);
            implementation = Optional.empty();
            generationError = Optional.empty();
            generateImplementation(checkedModel);
        }
        modelCodeLocation.set(locateInModel(checkedModel, step));
        generatedCodeLocation.set(locateInGeneratedCode());
    }

    public void clear() {
        modelCodeLocation.set(NO_SELECTION);
        generatedCodeLocation.set(NO_SELECTION);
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
