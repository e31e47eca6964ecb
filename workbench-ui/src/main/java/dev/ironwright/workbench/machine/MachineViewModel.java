package dev.ironwright.workbench.machine;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.diagram.Exported;
import dev.ironwright.invariants.report.diagram.FileFormats;
import dev.ironwright.invariants.report.diagram.FileFormats.WalkedMachine;
import dev.ironwright.invariants.report.machine.Machines;
import dev.ironwright.invariants.report.machine.TracePath;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Derives each host's state machine from the last search, once a view of it becomes visible.
public final class MachineViewModel {

    private final BackgroundJob<Void> job;

    private final ReadOnlyObjectWrapper<List<String>> subjects =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<ShownMachine>> shownMachine =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Highlights> highlights =
            new ReadOnlyObjectWrapper<>(Highlights.NOTHING);
    private Optional<Report> report = Optional.empty();
    private Optional<Machines> machines = Optional.empty();
    private Optional<Trace> trace = Optional.empty();
    private TracePath path = TracePath.NONE;
    private String modelName = "";
    private int selected;
    private int visibleViews;
    private boolean busy;

    public MachineViewModel(Threads threads) {
        job = new BackgroundJob<>(threads);
        shownMachine.subscribe(this::updateHighlights);
    }

    /// The hosts and roles that have a state machine; see [Machines#subjects].
    ReadOnlyObjectProperty<List<String>> subjectsProperty() {
        return subjects.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<Optional<ShownMachine>> shownMachineProperty() {
        return shownMachine.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<Highlights> highlightsProperty() {
        return highlights.getReadOnlyProperty();
    }

    /// Shows the state machines of a search, or nothing.
    ///
    /// @param modelNameOrPath the model's command-line name
    public void show(String modelNameOrPath, Optional<Report> searchReport) {
        modelName = modelNameOrPath;
        report = searchReport;
        machines = Optional.empty();
        job.discard();
        busy = false;
        subjects.set(List.of());
        shownMachine.set(Optional.empty());
        loadIfVisible();
    }

    /// Sets the trace to highlight.
    public void setTrace(Optional<Trace> newTrace) {
        trace = newTrace;
        updateHighlights();
    }

    /// Shows where hosts are after this step of the trace.
    public void select(int step) {
        selected = step;
        highlights.set(Highlights.of(path, step));
    }

    /// Records that a view became visible or hidden.
    void setVisible(boolean visible) {
        visibleViews += visible ? 1 : -1;
        loadIfVisible();
    }

    private void loadIfVisible() {
        if (visibleViews <= 0 || machines.isPresent() || busy || report.isEmpty()) {
            return;
        }
        var searchReport = report.get();
        runInBackground(() -> {
            var loadedMachines = Machines.of(searchReport);
            var first =
                    ShownMachine.of(
                            loadedMachines, loadedMachines.subjects().getFirst(), Optional.empty());
            return () -> {
                machines = Optional.of(loadedMachines);
                subjects.set(loadedMachines.subjects());
                shownMachine.set(Optional.of(first));
            };
        });
    }

    /// Shows this host, or all hosts of a role.
    void selectSubject(String subject) {
        if (shownMachine
                .get()
                .filter(current -> current.machine().subject().equals(subject))
                .isEmpty()) {
            draw(subject, Optional.empty());
        }
    }

    /// Sets whether a field distinguishes the machine's states.
    void setFieldIncluded(String field, boolean included) {
        shownMachine
                .get()
                .ifPresent(current -> {
                    var fields = new ArrayList<>(current.availableFields());
                    fields.removeIf(each ->
                            each.equals(field)
                                    ? !included
                                    : !current.machine().fields().contains(each));
                    draw(current.machine().subject(), Optional.of(fields));
                });
    }

    private void draw(String subject, Optional<List<String>> fields) {
        machines.ifPresent(loadedMachines ->
                runInBackground(() -> {
                    var next = ShownMachine.of(loadedMachines, subject, fields);
                    return () -> shownMachine.set(Optional.of(next));
                }));
    }

    private void runInBackground(Threads.Task<Runnable> task) {
        busy = true;
        job.start(
                task,
                update -> {
                    busy = false;
                    update.run();
                });
    }

    private void updateHighlights() {
        path =
                shownMachine
                        .get()
                        .flatMap(current -> trace.map(it -> TracePath.of(current.machine(), it)))
                        .orElse(TracePath.NONE);
        select(selected);
    }

    /// Returns a warning if the graph may be incomplete, or an empty string.
    String warning() {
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
    Optional<Exported<?>> exported() {
        return shownMachine
                .get()
                .filter(current -> current.machine().isReadable())
                .map(current ->
                        new Exported<>(
                                FileFormats.MACHINE, new WalkedMachine(current.machine(), path)));
    }

    /// The command that saves what is shown.
    String command() {
        return shownMachine
                .get()
                .map(current ->
                        "./ironwright states %s --host %s --fields %s --save-as %s.svg"
                                .formatted(
                                        modelName,
                                        current.machine().subject(),
                                        String.join(",", current.machine().fields()),
                                        current.machine().subject()))
                .orElse("");
    }
}
