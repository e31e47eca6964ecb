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
    private final ReadOnlyObjectWrapper<Optional<ShownMachine>> drawn =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Highlights> highlights =
            new ReadOnlyObjectWrapper<>(Highlights.NOTHING);
    private Optional<Report> report = Optional.empty();
    private Optional<Machines> machines = Optional.empty();
    private Optional<Trace> trace = Optional.empty();
    private TracePath path = TracePath.NONE;
    private String model = "";
    private int selected;
    private int watchers;
    private boolean working;

    public MachineViewModel(Threads threads) {
        job = new BackgroundJob<>(threads);
        drawn.subscribe(this::light);
    }

    /// Whose state machines there are; see [Machines#subjects].
    ReadOnlyObjectProperty<List<String>> subjectsProperty() {
        return subjects.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<Optional<ShownMachine>> drawnProperty() {
        return drawn.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<Highlights> highlightsProperty() {
        return highlights.getReadOnlyProperty();
    }

    /// Shows the hosts of another search, or nothing.
    ///
    /// @param spec what names the model on the command line
    public void show(String spec, Optional<Report> searched) {
        model = spec;
        report = searched;
        machines = Optional.empty();
        job.drop();
        working = false;
        subjects.set(List.of());
        drawn.set(Optional.empty());
        read();
    }

    /// Lights up the way of a trace.
    public void follow(Optional<Trace> shown) {
        trace = shown;
        light();
    }

    /// Shows where hosts are after this step of the trace.
    public void select(int step) {
        selected = step;
        highlights.set(Highlights.of(path, step));
    }

    /// Records that a view became visible or hidden.
    void watch(boolean shown) {
        watchers += shown ? 1 : -1;
        read();
    }

    private void read() {
        if (watchers <= 0 || machines.isPresent() || working || report.isEmpty()) {
            return;
        }
        var searched = report.get();
        ask(() -> {
            var read = Machines.of(searched);
            var first = ShownMachine.of(read, read.subjects().getFirst(), Optional.empty());
            return () -> {
                machines = Optional.of(read);
                subjects.set(read.subjects());
                drawn.set(Optional.of(first));
            };
        });
    }

    /// Shows this host, or all hosts of a role.
    void choose(String subject) {
        if (drawn.get().filter(now -> now.machine().subject().equals(subject)).isEmpty()) {
            draw(subject, Optional.empty());
        }
    }

    /// Tells states apart by this field too, or no longer.
    void choose(String field, boolean wanted) {
        drawn.get()
                .ifPresent(now -> {
                    var fields = new ArrayList<>(now.known());
                    fields.removeIf(each ->
                            each.equals(field) ? !wanted : !now.machine().fields().contains(each));
                    draw(now.machine().subject(), Optional.of(fields));
                });
    }

    private void draw(String subject, Optional<List<String>> fields) {
        machines.ifPresent(read ->
                ask(() -> {
                    var next = ShownMachine.of(read, subject, fields);
                    return () -> drawn.set(Optional.of(next));
                }));
    }

    private void ask(Threads.Task<Runnable> task) {
        working = true;
        job.start(
                task,
                update -> {
                    working = false;
                    update.run();
                });
    }

    private void light() {
        path =
                drawn.get()
                        .flatMap(now -> trace.map(it -> TracePath.of(now.machine(), it)))
                        .orElse(TracePath.NONE);
        select(selected);
    }

    /// Returns a warning if the graph may be incomplete, or an empty string.
    String remark() {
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
        return drawn.get()
                .filter(now -> now.machine().isReadable())
                .map(now ->
                        new Exported<>(
                                FileFormats.MACHINE, new WalkedMachine(now.machine(), path)));
    }

    /// The command that saves what is shown.
    String command() {
        return drawn.get()
                .map(now ->
                        "./ironwright states %s --host %s --fields %s --save-as %s.svg"
                                .formatted(
                                        model,
                                        now.machine().subject(),
                                        String.join(",", now.machine().fields()),
                                        now.machine().subject()))
                .orElse("");
    }
}
