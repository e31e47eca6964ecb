package dev.ironwright.workbench.machine;

import dev.ironwright.diagrams.ExportableContent;
import dev.ironwright.diagrams.FileFormats;
import dev.ironwright.diagrams.FileFormats.MachineWithTracePath;
import dev.ironwright.diagrams.machine.StateMachineExtractor;
import dev.ironwright.diagrams.machine.TracePath;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.reports.options.CommandLineBuilder;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Derives each host's state machine from the last search, once a view of it becomes visible.
public final class StateMachineViewModel {

    private final BackgroundJob<Void> layoutJob;

    private final ReadOnlyObjectWrapper<List<String>> hostAndRoleNames =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<DisplayedStateMachine>> shownMachine =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<TraceHighlights> highlights =
            new ReadOnlyObjectWrapper<>(TraceHighlights.NONE);
    private Optional<Report> report = Optional.empty();
    private Optional<StateMachineExtractor> stateMachines = Optional.empty();
    private Optional<Trace> trace = Optional.empty();
    private TracePath tracePath = TracePath.NONE;
    private String modelName = "";
    private int selectedStepIndex;
    private int visibleViewCount;
    private boolean isComputing;

    public StateMachineViewModel(Threads threads) {
        layoutJob = new BackgroundJob<>(threads);
        shownMachine.subscribe(this::updateHighlights);
    }

    /// The hosts and roles that have a state machine; see [StateMachineExtractor#subjectNames].
    ReadOnlyObjectProperty<List<String>> hostAndRoleNamesProperty() {
        return hostAndRoleNames.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<Optional<DisplayedStateMachine>> shownMachineProperty() {
        return shownMachine.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<TraceHighlights> highlightsProperty() {
        return highlights.getReadOnlyProperty();
    }

    /// Shows the state machines of a search, or nothing.
    ///
    /// @param modelNameOrPath the model's command-line name
    public void showMachines(String modelNameOrPath, Optional<Report> searchReport) {
        modelName = modelNameOrPath;
        report = searchReport;
        stateMachines = Optional.empty();
        layoutJob.discardRun();
        isComputing = false;
        hostAndRoleNames.set(List.of());
        shownMachine.set(Optional.empty());
        loadIfVisible();
    }

    /// Sets the trace to highlight.
    public void setTrace(Optional<Trace> newTrace) {
        trace = newTrace;
        updateHighlights();
    }

    /// Shows where hosts are after this step of the trace.
    public void selectStep(int stepIndex) {
        selectedStepIndex = stepIndex;
        highlights.set(TraceHighlights.of(tracePath, stepIndex));
    }

    /// Records that a view became visible or hidden.
    void setVisible(boolean visible) {
        visibleViewCount += visible ? 1 : -1;
        loadIfVisible();
    }

    private void loadIfVisible() {
        if (visibleViewCount <= 0 || stateMachines.isPresent() || isComputing || report.isEmpty()) {
            return;
        }
        var searchReport = report.get();
        runInBackground(() -> {
            var loadedMachines = StateMachineExtractor.of(searchReport);
            var firstMachine =
                    DisplayedStateMachine.of(
                            loadedMachines,
                            loadedMachines.subjectNames().getFirst(),
                            Optional.empty());
            return () -> {
                stateMachines = Optional.of(loadedMachines);
                hostAndRoleNames.set(loadedMachines.subjectNames());
                shownMachine.set(Optional.of(firstMachine));
            };
        });
    }

    /// Shows this host, or all hosts of a role.
    void selectHostOrRole(String hostOrRole) {
        if (shownMachine
                .get()
                .filter(currentMachine -> currentMachine.machine().subjectName().equals(hostOrRole))
                .isEmpty()) {
            drawMachine(hostOrRole, Optional.empty());
        }
    }

    /// Sets whether a field distinguishes the machine's states.
    void setFieldIncluded(String fieldName, boolean isIncluded) {
        shownMachine
                .get()
                .ifPresent(currentMachine -> {
                    var includedFields = new ArrayList<>(currentMachine.availableFields());
                    includedFields.removeIf(availableField ->
                            availableField.equals(fieldName)
                                    ? !isIncluded
                                    : !currentMachine
                                            .machine()
                                            .fieldNames()
                                            .contains(availableField));
                    drawMachine(
                            currentMachine.machine().subjectName(), Optional.of(includedFields));
                });
    }

    private void drawMachine(String hostOrRole, Optional<List<String>> includedFields) {
        stateMachines.ifPresent(loadedMachines ->
                runInBackground(() -> {
                    var newMachine =
                            DisplayedStateMachine.of(loadedMachines, hostOrRole, includedFields);
                    return () -> shownMachine.set(Optional.of(newMachine));
                }));
    }

    private void runInBackground(Threads.Task<Runnable> task) {
        isComputing = true;
        layoutJob.start(
                task,
                uiUpdate -> {
                    isComputing = false;
                    uiUpdate.run();
                });
    }

    private void updateHighlights() {
        tracePath =
                shownMachine
                        .get()
                        .flatMap(currentMachine ->
                                trace.map(it -> TracePath.of(currentMachine.machine(), it)))
                        .orElse(TracePath.NONE);
        selectStep(selectedStepIndex);
    }

    /// Returns a warning if the graph may be incomplete, or an empty string.
    String incompletenessWarning() {
        return report.filter(it -> !it.exploredAll())
                .map(_ -> "The search ended early, so the graph may be incomplete")
                .or(() ->
                        report.filter(it -> it.symmetry().reduced() || it.partialOrder().reduced())
                                .map(_ ->
                                        "The search used reductions, so the graph may be"
                                                + " incomplete"))
                .orElse("");
    }

    /// The graph that is shown, to be saved; empty for a table.
    Optional<ExportableContent<?>> exportableGraph() {
        return shownMachine
                .get()
                .filter(currentMachine -> currentMachine.machine().isReadable())
                .map(currentMachine ->
                        new ExportableContent<>(
                                FileFormats.STATE_MACHINE_FORMATS,
                                new MachineWithTracePath(currentMachine.machine(), tracePath)));
    }

    /// The command that saves what is shown.
    String exportCommandLine() {
        return shownMachine
                .get()
                .map(it -> exportCommandLine(it.machine().subjectName(), it.machine().fieldNames()))
                .orElse("");
    }

    private String exportCommandLine(String hostName, List<String> fieldNames) {
        return new CommandLineBuilder("states")
                .addArgument(modelName)
                .addOption("--host", Optional.of(hostName))
                .addOption("--fields", Optional.of(String.join(",", fieldNames)))
                .addOption("--save-as", Optional.of(hostName + ".svg"))
                .toString();
    }
}
