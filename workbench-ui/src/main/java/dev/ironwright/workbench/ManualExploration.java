package dev.ironwright.workbench;

import dev.ironwright.explorer.Trace;
import dev.ironwright.workbench.ClaimActions.Instantiator;
import dev.ironwright.workbench.WorkbenchViewModel.Page;
import dev.ironwright.workbench.explore.ExplorationUpdate;
import dev.ironwright.workbench.run.Subject;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Starts interactive exploration of the open model, and detects edits that make it outdated.
public final class ManualExploration {

    private final WorkbenchViewModel window;
    private final Instantiator instantiator;
    private final ExplorationUpdate update;
    private final BooleanBinding outdated;

    /// The model that was open when the latest exploration began.
    private String modelAtStart = "";

    /// The explorations started from the editor's model rather than from a scenario.
    private final List<Subject> startedFromEditor = new ArrayList<>();

    ManualExploration(
            WorkbenchViewModel window, ExplorationUpdate update, Instantiator instantiator) {
        this.update = update;
        this.window = window;
        this.instantiator = instantiator;
        outdated =
                Bindings.createBooleanBinding(
                        this::computeOutdated,
                        window.explore().positionVersionProperty(),
                        window.source().stateProperty(),
                        window.source().dirtyProperty(),
                        window.form().command());
    }

    /// Saves edits, then explores the open model from an initial state.
    public void begin() {
        withCurrentSubject(window.explore()::begin);
    }

    /// Starts an exploration unless the open model already has one.
    public void beginIfNeeded() {
        var needsNewExploration =
                !window.explore().isOpen()
                        || !modelAtStart.equals(window.source().modelNameOrPathProperty().get());
        if (needsNewExploration && window.whyNotReady().isEmpty()) {
            begin();
        }
    }

    /// Replays the explored steps against the edited model.
    public void replay() {
        withCurrentSubject(update::replay);
    }

    private void withCurrentSubject(Consumer<Subject> callback) {
        modelAtStart = window.source().modelNameOrPathProperty().get();
        if (!window.whyNotReady().isEmpty()) {
            window.notices().inform(window.whyNotReady());
            return;
        }
        window.source()
                .withCurrentModel(model ->
                        instantiator.instantiate(
                                model,
                                subject -> {
                                    startedFromEditor.add(subject);
                                    callback.accept(subject);
                                }));
    }

    /// Starts exploring from the end of an execution.
    ///
    /// @param fromEditor whether the execution belongs to the editor's model and the form's
    /// bounds
    void begin(Subject subject, Trace execution, boolean fromEditor) {
        modelAtStart = window.source().modelNameOrPathProperty().get();
        if (fromEditor) {
            startedFromEditor.add(subject);
        }
        window.explore().begin(subject, execution);
        window.pageProperty().set(Page.EXPLORE);
    }

    /// Shows a scenario file on the Explore page, instead of the open model.
    void openScenario(Path file) {
        modelAtStart = window.source().modelNameOrPathProperty().get();
        window.explore().openScenario(file);
        window.pageProperty().set(Page.EXPLORE);
    }

    /// Shows the Explore page for a presentation, with the trace that the window was showing.
    void startPresentation() {
        var trace = window.trace();
        trace.displayedTraceProperty()
                .get()
                .filter(_ -> window.pageProperty().get() != Page.EXPLORE)
                .ifPresent(displayedTrace -> {
                    modelAtStart = window.source().modelNameOrPathProperty().get();
                    window.explore()
                            .begin(
                                    displayedTrace.subject(),
                                    displayedTrace.trace(),
                                    trace.selectedProperty().get());
                });
        window.pageProperty().set(Page.EXPLORE);
    }

    /// Whether the source or form has changed since the exploration began.
    public BooleanBinding isOutdated() {
        return outdated;
    }

    private boolean computeOutdated() {
        var source = window.source();
        var compiledModel = source.stateProperty().get().ready();
        return window.explore()
                .subject()
                .filter(startedFromEditor::contains)
                .filter(subject ->
                        subject.modelNameOrPath().equals(source.modelNameOrPathProperty().get()))
                .filter(subject ->
                        source.dirtyProperty().get()
                                || !subject.command().equals(window.form().command().get())
                                || compiledModel
                                        .filter(it -> !it.equals(subject.model()))
                                        .isPresent())
                .isPresent();
    }
}
