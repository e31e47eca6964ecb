package dev.ironwright.workbench;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.itf.ItfFile;
import dev.ironwright.invariants.itf.ItfReplay;
import dev.ironwright.invariants.itf.ItfTrace;
import dev.ironwright.invariants.itf.Origin;
import dev.ironwright.invariants.itf.TraceNote;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.diagram.Execution;
import dev.ironwright.invariants.report.diagram.Export;
import dev.ironwright.invariants.report.diagram.FileFormats;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.internal.source.InputFile;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.workbench.WorkbenchViewModel.Page;
import dev.ironwright.workbench.explore.ExploreViewModel;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.files.Outputs;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.Choosers;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.model.DisplayedTrace.Ending;
import dev.ironwright.workbench.trace.model.TraceSelection;
import dev.ironwright.workbench.trace.sequence.CondensedSequence;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Exports the displayed trace, and opens saved traces by replaying them against their model.
public final class TraceFiles {

    /// The extension of trace files that can be reopened.
    public static final String ITF_EXTENSION = ".itf.json";

    private final WorkbenchViewModel window;
    private final Services.Opener modelOpener;
    private final Outputs outputs;
    private final Threads threads;

    TraceFiles(
            WorkbenchViewModel window,
            Services.Opener modelOpener,
            Outputs outputs,
            Threads threads) {
        this.window = window;
        this.modelOpener = modelOpener;
        this.outputs = outputs;
        this.threads = threads;
    }

    /// True while there is an execution to save.
    BooleanBinding savable() {
        return Bindings.createBooleanBinding(
                () -> currentTrace().isPresent(),
                window.pageProperty(),
                window.trace().displayedTraceProperty(),
                window.explore().positionVersionProperty());
    }

    /// Returns the trace that the user is looking at: the manually explored path if the
    /// Explore page is open, otherwise the trace of the Trace page.
    private Optional<DisplayedTrace> currentTrace() {
        return window.pageProperty().get() == Page.EXPLORE
                ? exploredTrace(window.explore())
                : window.trace().displayedTraceProperty().get();
    }

    private static Optional<DisplayedTrace> exploredTrace(ExploreViewModel explore) {
        var path = explore.tree().map(ExplorationTree::path);
        return explore.subject()
                .flatMap(subject ->
                        path.map(nodes ->
                                exploredTrace(
                                        subject,
                                        nodes.getLast(),
                                        explore.scenario().titleProperty().get())));
    }

    private static DisplayedTrace exploredTrace(
            Subject subject, ExplorationNode last, String scenarioTitle) {
        var violation =
                last.claimResults().stream().flatMap(it -> it.violations().stream()).findFirst();
        var title =
                violation
                        .map(claim -> "violates " + claim.property())
                        .orElse(scenarioTitle.isBlank() ? "explored by hand" : scenarioTitle);
        return new DisplayedTrace(
                subject,
                last.trace(),
                violation.isPresent() ? Ending.VIOLATED : Ending.REACHED,
                title,
                "");
    }

    /// Prompts for a file, and exports the current trace in the format of its extension.
    public void save(Choosers choosers) {
        currentTrace()
                .ifPresent(it ->
                        choosers.saveTrace(it.subject().model().model().name() + ".html")
                                .ifPresent(file -> save(it, file, choosers)));
    }

    private void save(DisplayedTrace displayedTrace, Path file, Choosers choosers) {
        var format = FileFormats.EXECUTION.of(file);
        if (format.isEmpty() && !isItfFile(file.toString())) {
            window.notices()
                    .inform(
                            "Unsupported file extension. Use one of: %s, %s"
                                    .formatted(ITF_EXTENSION, FileFormats.EXECUTION.allEndings()));
            return;
        }
        if (format.isEmpty() && leavesBounds()) {
            window.notices()
                    .inform(
                            "A trace file cannot store steps outside the checked bounds. Save a"
                                    + " scenario instead.");
            return;
        }
        var diagram = CondensedSequence.of(selection());
        var notes = notes();
        var files = new DrawingFiles(outputs, window.notices(), threads);
        threads.submit(
                () ->
                        format.map(it ->
                                        it.export(
                                                execution(displayedTrace)
                                                        .showing(diagram)
                                                        .withNotes(notes)))
                                .orElseGet(() ->
                                        Export.of(
                                                toItfJson(displayedTrace, notes)
                                                        .getBytes(StandardCharsets.UTF_8))),
                export -> files.write("trace", export, file, () -> save(choosers)),
                window.notices()::reportError);
    }

    private boolean leavesBounds() {
        return window.pageProperty().get() == Page.EXPLORE
                && window.explore()
                        .tree()
                        .filter(it -> it.path().getLast().outOfBounds())
                        .isPresent();
    }

    private TraceSelection selection() {
        return window.pageProperty().get() == Page.EXPLORE
                ? window.explore().path()
                : window.trace();
    }

    /// Returns the user's notes on the manually explored path, or an empty list if the Explore
    /// page is not open.
    private List<TraceNote> notes() {
        if (window.pageProperty().get() != Page.EXPLORE) {
            return List.of();
        }
        var scenario = window.explore().scenario();
        var notes =
                new ArrayList<>(
                        TraceNote.introduction(
                                scenario.titleProperty().get(),
                                scenario.descriptionProperty().get()));
        var path = window.explore().tree().map(ExplorationTree::path).orElse(List.of());
        for (int state = 0; state < path.size(); state++) {
            for (var text : path.get(state).notes()) {
                notes.add(new TraceNote(state, text));
            }
        }
        return notes;
    }

    private static Execution execution(DisplayedTrace displayedTrace) {
        var subject = displayedTrace.subject();
        return Execution.of(
                subject.name() + " – " + displayedTrace.title(),
                List.of(displayedTrace.detail(), subject.command()).stream()
                        .filter(line -> !line.isEmpty())
                        .toList(),
                displayedTrace.trace(),
                subject.instance(),
                displayedTrace.loop());
    }

    private static String toItfJson(DisplayedTrace displayedTrace, List<TraceNote> notes) {
        var subject = displayedTrace.subject();
        var claim = displayedTrace.title().substring(displayedTrace.title().lastIndexOf(' ') + 1);
        var origin =
                Origin.of(
                        subject.modelNameOrPath(),
                        subject.model(),
                        subject.instance(),
                        displayedTrace.ending().verdict(),
                        subject.instance().model().claim(claim).map(ClaimType::name));
        var json = ItfTrace.json(origin, TraceTree.of(displayedTrace.trace(), subject.instance()));
        displayedTrace.loop().ifPresent(loopStart -> json.addProperty("loop", loopStart));
        return ItfFile.sealed(TraceNote.addTo(json, notes));
    }

    static boolean isItfFile(String name) {
        return name.endsWith(ITF_EXTENSION);
    }

    /// Opens a trace file and its model, replaying the trace to validate it.
    void open(Path file) {
        threads.submit(
                () -> readAndReplay(file),
                displayedTrace -> {
                    if (!displayedTrace
                            .subject()
                            .modelNameOrPath()
                            .equals(window.source().modelNameOrPathProperty().get())) {
                        window.show(displayedTrace.subject().modelNameOrPath());
                    }
                    window.openTrace(displayedTrace);
                },
                window.notices()::reportError);
    }

    /// Compares the displayed trace with the one in a file.
    void compare(Path file) {
        threads.submit(
                () -> readAndReplay(file),
                window.trace()::compareWith,
                window.notices()::reportError);
    }

    private DisplayedTrace readAndReplay(Path file) throws IOException {
        var storedTrace = ItfFile.read(InputFile.TRACE.read(file));
        var modelNameOrPath =
                storedTrace
                        .model()
                        .map(name -> ModelPlace.beside(file, name))
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        file
                                                + " does not name its model. Open a trace"
                                                + " saved by Ironwright."));
        var loadedModel = modelOpener.open(modelNameOrPath, storedTrace.classPath());
        var instance = loadedModel.model().within(storedTrace.settings(), storedTrace.foundOver());
        if (!(new ItfReplay(instance).follow(storedTrace.story())
                instanceof ItfReplay.Answer.Accepted(var trace))) {
            throw new IllegalArgumentException(
                    ("The model %s cannot replay this trace. Run ./ironwright trace %s"
                                    + " to find the mismatch.")
                            .formatted(modelNameOrPath, file));
        }
        var subject =
                new Subject(
                        modelNameOrPath,
                        loadedModel,
                        instance,
                        Plan.DEFAULT,
                        "./ironwright trace " + file);
        var verdict = storedTrace.verdict().orElse("");
        return new DisplayedTrace(
                subject,
                trace,
                Ending.of(verdict.split(" ", 2)[0]),
                verdict.isEmpty() ? String.valueOf(file.getFileName()) : verdict,
                "",
                Optional.empty(),
                storedTrace.loop().map(OptionalInt::of).orElseGet(OptionalInt::empty));
    }
}
