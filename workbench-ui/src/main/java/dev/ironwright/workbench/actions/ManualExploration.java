package dev.ironwright.workbench.actions;

import dev.ironwright.explorer.Trace;
import dev.ironwright.workbench.explore.ExplorationReplayer;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.LibraryEntry;
import dev.ironwright.workbench.state.ModelPaths;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.state.WindowState;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Starts interactive exploration of the open model, and detects edits that make it outdated.
public final class ManualExploration {

    private final WindowState workbench;
    private final ModelSwitcher switcher;
    private final ExplorationReplayer explorationUpdate;
    private final BooleanBinding isOutdated;

    /// The model that was open when the latest exploration began.
    private String modelNameAtStart = "";

    private Optional<ConfiguredModel> lastExploredModel = Optional.empty();

    /// The explorations started from the editor's model rather than from a scenario.
    private final List<ConfiguredModel> editorSubjects = new ArrayList<>();

    public ManualExploration(
            WindowState workbench, ModelSwitcher switcher, ExplorationReplayer explorationUpdate) {
        this.explorationUpdate = explorationUpdate;
        this.workbench = workbench;
        this.switcher = switcher;
        isOutdated =
                Bindings.createBooleanBinding(
                        this::computeOutdated,
                        workbench.explore().positionChangeCountProperty(),
                        workbench.source().compilationStateProperty(),
                        workbench.source().hasUnsavedChangesProperty(),
                        workbench.form().commandLine());
        workbench.explore().positionChangeCountProperty().subscribe(_ -> openExploredModel());
        workbench
                .trace()
                .displayedTraceProperty()
                .subscribe(trace ->
                        trace.ifPresent(_ ->
                                modelNameAtStart =
                                        workbench.source().modelNameOrPathProperty().get()));
        // A counterexample would give the bug away.
        workbench
                .explore()
                .bugHuntModeProperty()
                .subscribe((_, isHunting) -> {
                    if (isHunting && hasCheckedTrace()) {
                        beginExploration();
                    }
                });
    }

    private boolean hasCheckedTrace() {
        return workbench
                .explore()
                .explorationTree()
                .flatMap(ExplorationTree::latestCheckedTrace)
                .isPresent();
    }

    /// Opens in the editor the model that the user has started to explore step by step, for
    /// example by opening a scenario. The Run command then checks the model that the user
    /// sees.
    private void openExploredModel() {
        var exploredModel = workbench.explore().configuredModel();
        if (exploredModel.equals(lastExploredModel)) {
            return;
        }
        lastExploredModel = exploredModel;
        var editorModelName = workbench.source().modelNameOrPathProperty().get();
        exploredModel
                .filter(_ -> workbench.pageProperty().get() == Page.EXPLORE && !hasCheckedTrace())
                // A replay under a variant is a detour, after which the editor must be unchanged.
                .filter(_ -> workbench.explore().presentation().whatIf().variantName().isEmpty())
                // The user may have opened another model while this exploration was starting.
                .filter(it ->
                        !editorSubjects.contains(it) || modelNameAtStart.equals(editorModelName))
                .filter(it -> !ModelPaths.isSameModel(it.modelNameOrPath(), editorModelName))
                .ifPresent(it -> switcher.confirmDiscardingEdits(() -> openInEditor(it)));
    }

    private void openInEditor(ConfiguredModel exploredModel) {
        modelNameAtStart = exploredModel.modelNameOrPath();
        workbench.form().suggestBounds(modelNameAtStart, exploredModel.instance());
        switcher.openInBackground(modelNameAtStart);
    }

    /// Saves edits, then explores the open model from an initial state.
    public void beginExploration() {
        withCurrentSubject(workbench.explore()::beginExploration);
    }

    /// Starts an exploration unless the open model already has one.
    public void beginIfNeeded() {
        var needsNewExploration =
                !workbench.explore().isOpen()
                        || !modelNameAtStart.equals(
                                workbench.source().modelNameOrPathProperty().get());
        if (needsNewExploration && workbench.notReadyReason().isEmpty()) {
            var shownTrace = workbench.trace().displayedTraceProperty();
            var traceBefore = shownTrace.get();
            withCurrentSubject(subject -> {
                // A trace may have been opened while the model was loading.
                if (shownTrace.get().equals(traceBefore)) {
                    workbench.explore().beginExploration(subject);
                }
            });
        }
    }

    /// Replays the explored steps against the edited model.
    public void replayOnEditedModel() {
        withCurrentSubject(explorationUpdate::replayAgainst);
    }

    private void withCurrentSubject(Consumer<ConfiguredModel> callback) {
        modelNameAtStart = workbench.source().modelNameOrPathProperty().get();
        if (!workbench.notReadyReason().isEmpty()) {
            workbench.notices().showInformation(workbench.notReadyReason());
            return;
        }
        workbench
                .source()
                .withCurrentModel(model ->
                        workbench.instantiateModel(
                                model,
                                subject -> {
                                    editorSubjects.add(subject);
                                    callback.accept(subject);
                                }));
    }

    /// Starts exploring from the end of an execution.
    public void beginExploration(ConfiguredModel subject, Trace execution) {
        modelNameAtStart = workbench.source().modelNameOrPathProperty().get();
        workbench.explore().beginExploration(subject, execution);
        workbench.pageProperty().set(Page.EXPLORE);
    }

    /// Shows a built-in scenario on the Explore page, and opens its model.
    void openScenario(LibraryEntry.BundledScenario scenario) {
        modelNameAtStart = workbench.source().modelNameOrPathProperty().get();
        workbench.explore().scenario().replaceExploration(scenario.name(), scenario.sourceText());
        workbench.pageProperty().set(Page.EXPLORE);
    }

    /// Shows a scenario file on the Explore page, and opens its model.
    void openScenario(Path file) {
        modelNameAtStart = workbench.source().modelNameOrPathProperty().get();
        workbench.explore().openScenario(file);
        workbench.pageProperty().set(Page.EXPLORE);
    }

    /// Whether the source or form has changed since the exploration began.
    public BooleanBinding isOutdated() {
        return isOutdated;
    }

    private boolean computeOutdated() {
        if (workbench.explore().branches().isOnCheckedTrace()) {
            return false; // The banner reports whether a trace of the checker is outdated.
        }
        if (hasCheckedTrace()
                && workbench
                        .explore()
                        .configuredModel()
                        .filter(workbench::isOutdated)
                        .isPresent()) {
            return true;
        }
        var source = workbench.source();
        var compiledModel = source.compilationStateProperty().get().compiledModel();
        return workbench
                .explore()
                .configuredModel()
                .filter(editorSubjects::contains)
                .filter(subject ->
                        subject.modelNameOrPath().equals(source.modelNameOrPathProperty().get()))
                .filter(subject ->
                        source.hasUnsavedChangesProperty().get()
                                || !subject.commandLine()
                                        .equals(workbench.form().commandLine().get())
                                || compiledModel
                                        .filter(it -> !it.equals(subject.loadedModel()))
                                        .isPresent())
                .isPresent();
    }
}
