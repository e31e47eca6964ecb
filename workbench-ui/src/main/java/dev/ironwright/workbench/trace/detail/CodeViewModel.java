package dev.ironwright.workbench.trace.detail;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Implementation;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.Optional;

/// Locates the selected step's code in both the model and the generated implementation.
public final class CodeViewModel {

    private static final CodeSpot NO_SELECTION =
            new CodeSpot.Unavailable("Select a step to see its code.");

    private final Services.CodeGenerator generator;
    private final BackgroundJob<Void> job;
    private final ReadOnlyObjectWrapper<CodeSpot> model = new ReadOnlyObjectWrapper<>(NO_SELECTION);
    private final ReadOnlyObjectWrapper<CodeSpot> generatedCodeLocation =
            new ReadOnlyObjectWrapper<>(NO_SELECTION);
    private Optional<Loaded> loadedModel = Optional.empty();
    private Optional<Implementation> implementation = Optional.empty();
    private Optional<String> generationError = Optional.empty();
    private Optional<Step> selected = Optional.empty();

    public CodeViewModel(Services.CodeGenerator generator, Threads threads) {
        this.generator = generator;
        job = new BackgroundJob<>(threads);
    }

    /// The action in the model's source.
    public ReadOnlyObjectProperty<CodeSpot> modelProperty() {
        return model.getReadOnlyProperty();
    }

    /// The same action in the generated implementation.
    public ReadOnlyObjectProperty<CodeSpot> generatedProperty() {
        return generatedCodeLocation.getReadOnlyProperty();
    }

    /// Shows the code of this step; without one, the code of the initial state.
    public void show(Loaded checkedModel, Optional<Step> step) {
        selected = step;
        if (loadedModel.filter(checkedModel::equals).isEmpty()) {
            loadedModel = Optional.of(checkedModel);
            implementation = Optional.empty();
            generationError = Optional.empty();
            generate(checkedModel);
        }
        model.set(locateInModel(checkedModel, step));
        generatedCodeLocation.set(locateInGeneratedCode());
    }

    public void clear() {
        model.set(NO_SELECTION);
        generatedCodeLocation.set(NO_SELECTION);
    }

    private void generate(Loaded checkedModel) {
        job.start(
                () -> generator.generate(checkedModel),
                code -> {
                    implementation = Optional.of(code);
                    generatedCodeLocation.set(locateInGeneratedCode());
                },
                thrown -> {
                    generationError = Optional.of(reason(thrown));
                    generatedCodeLocation.set(locateInGeneratedCode());
                });
    }

    private static String reason(Throwable thrown) {
        return "No code was generated: "
                + (thrown.getMessage() == null ? thrown.toString() : thrown.getMessage());
    }

    private static CodeSpot locateInModel(Loaded checkedModel, Optional<Step> step) {
        var type = checkedModel.model().type();
        return switch (step.orElse(null)) {
            case null ->
                    codeLocation(
                            "setup", checkedModel.sources().locate(Mistake.Site.of(type, "setup")));
            case Step.Taken(_, var action, _, _) -> locateAction(checkedModel, action);
            case Step.Shared(var action) -> locateAction(checkedModel, action);
            case Step.Drop _ ->
                    new CodeSpot.Unavailable("The network lost a packet; no model code runs.");
            case Step.Environmental environmental -> environmentStep(environmental, "model code");
        };
    }

    private static CodeSpot locateAction(Loaded checkedModel, Action<?> action) {
        return codeLocation(
                action.getClass().getSimpleName(),
                checkedModel.sources().locate(action.getClass()));
    }

    private static CodeSpot codeLocation(String name, Optional<Span> span) {
        return span.<CodeSpot>map(lines -> new CodeSpot.Found(name, lines))
                .orElseGet(() ->
                        new CodeSpot.Unavailable(
                                ("The source of %s is unavailable because the model"
                                                + " was loaded from compiled classes.")
                                        .formatted(name)));
    }

    private CodeSpot locateInGeneratedCode() {
        return switch (selected.orElse(null)) {
            case null ->
                    new CodeSpot.Unavailable("Select a step to see the method that implements it.");
            case Step.Taken(_, var action, _, _) ->
                    generatedMethod(action.getClass().getSimpleName());
            case Step.Shared(var action) -> generatedMethod(action.getClass().getSimpleName());
            case Step.Drop _ ->
                    new CodeSpot.Unavailable("The network lost a packet; no generated code runs.");
            case Step.Environmental environmental ->
                    environmentStep(environmental, "generated code");
        };
    }

    private static CodeSpot environmentStep(Step.Environmental step, String code) {
        return new CodeSpot.Unavailable(
                "Environment step: %s; no %s runs.".formatted(step.words(), code));
    }

    private CodeSpot generatedMethod(String action) {
        if (generationError.isPresent()) {
            return new CodeSpot.Unavailable(generationError.get());
        }
        if (implementation.isEmpty()) {
            return new CodeSpot.Unavailable("Generating the implementation…");
        }
        return implementation
                .get()
                .of(action)
                .<CodeSpot>map(span -> new CodeSpot.Found(action, span))
                .orElseGet(() ->
                        new CodeSpot.Unavailable(
                                "%s has no generated method. Code is generated only for"
                                                .formatted(action)
                                        + " local host actions and message handlers."));
    }
}
