package dev.ironwright.workbench.trace.detail;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.operations.code.GeneratedImplementation;
import dev.ironwright.operations.code.GeneratedImplementation.MethodStatus;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.explain.ChangedLines;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/// Locates the selected step in the generated implementation. The method, its path and a
/// variant's changes appear one after the other, because each needs the compiler.
final class GeneratedStepCode {
    private static final StepCodeLocation NO_SELECTION =
            new StepCodeLocation.Unavailable("Select a step to see the method that implements it.");

    record Selection(Instance instance, GlobalState before, Trace.Transition transition) {}

    private final BackendServices.CodeGenerator generator;
    private final BackgroundJob<Void> job;
    private final ExplainedCode code;
    private final ReadOnlyStringWrapper failure = new ReadOnlyStringWrapper("");
    private final ReadOnlyObjectWrapper<Optional<MethodStatus>> status =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private @Nullable Loaded modelToGenerate;
    private @Nullable GeneratedImplementation implementation;
    private Optional<Selection> selection = Optional.empty();
    private ChangedLines changes = ChangedLines.NONE;
    private boolean hasRequestedChanges;
    private boolean isActive;
    private boolean needsChanges;

    GeneratedStepCode(BackendServices.CodeGenerator generator, Threads threads) {
        this.generator = generator;
        job = new BackgroundJob<>(threads);
        code = new ExplainedCode(threads, NO_SELECTION, () -> {});
    }

    ReadOnlyObjectProperty<StepCodeLocation> locationProperty() {
        return code.locationProperty();
    }

    ReadOnlyStringProperty failureProperty() {
        return failure.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<Optional<MethodStatus>> statusProperty() {
        return status.getReadOnlyProperty();
    }

    void selectModel(Loaded model) {
        job.discardRun();
        modelToGenerate = model;
        implementation = null;
        changes = ChangedLines.NONE;
        hasRequestedChanges = false;
        failure.set("");
        select(Optional.empty());
    }

    void select(Optional<Selection> step) {
        selection = step;
        refresh();
    }

    /// Allows or suspends background work.
    ///
    /// @param runsChangedCode whether the selected step runs a method that the variant changes
    void setActive(boolean active, boolean runsChangedCode) {
        isActive = active;
        needsChanges = runsChangedCode;
        code.setVisible(active);
        startJob();
    }

    private void startJob() {
        var model = modelToGenerate;
        if (isActive && model != null) {
            modelToGenerate = null;
            job.start(
                    () -> generator.generate(model),
                    generated -> {
                        implementation = generated;
                        refresh();
                        startJob();
                    },
                    error -> {
                        failure.set(GeneratedImplementation.describeFailure(error));
                        refresh();
                    });
        } else if (isActive && implementation != null && needsChanges && !hasRequestedChanges) {
            hasRequestedChanges = true;
            job.start(
                    implementation::findChanges,
                    found -> {
                        changes = found;
                        refresh();
                    });
        }
    }

    private void refresh() {
        code.show(selection.map(it -> locate(it.transition().step())).orElse(NO_SELECTION));
        var generated = implementation;
        var marked = changes;
        status.set(
                generated != null
                                && locationProperty().get()
                                        instanceof StepCodeLocation.Available method
                        ? generated.statusOf(method.actionOrMethodName())
                        : Optional.empty());
        if (generated != null) {
            selection.ifPresent(it ->
                    code.explain(_ ->
                            generated.followStep(
                                    it.instance(), it.before(), it.transition(), marked)));
        }
    }

    private StepCodeLocation locate(Step step) {
        return switch (step) {
            case Step.Taken it -> locateMethod(it.action().getClass().getSimpleName());
            case Step.Shared it -> locateMethod(it.action().getClass().getSimpleName());
            case Step.Drop _ ->
                    new StepCodeLocation.Unavailable(
                            "The network lost a packet; no generated code runs.");
            case Step.Environmental it ->
                    new StepCodeLocation.Unavailable(
                            "Environment step: %s; no generated code runs.".formatted(it.words()));
        };
    }

    private StepCodeLocation locateMethod(String actionName) {
        if (implementation == null) {
            return new StepCodeLocation.Unavailable(
                    failure.get().isEmpty() ? "Generating the implementation…" : failure.get());
        }
        var span = implementation.methodSpanOf(actionName);
        return span.isPresent()
                ? new StepCodeLocation.Available(actionName, span.get(), changes)
                : new StepCodeLocation.Unavailable(
                        actionName
                                + " has no generated method. Code is generated only for local"
                                + " host actions and message handlers.");
    }
}
