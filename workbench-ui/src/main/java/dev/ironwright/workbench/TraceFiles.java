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

    /// How the names of stored traces end that can be opened again.
    public static final String STORED = ".itf.json";

    private final WorkbenchViewModel window;
    private final Services.Opener opener;
    private final Outputs outputs;
    private final Threads threads;

    TraceFiles(
            WorkbenchViewModel window, Services.Opener opener, Outputs outputs, Threads threads) {
        this.window = window;
        this.opener = opener;
        this.outputs = outputs;
        this.threads = threads;
    }

    /// True while there is an execution to save.
    BooleanBinding savable() {
        return Bindings.createBooleanBinding(
                () -> shown().isPresent(),
                window.pageProperty(),
                window.trace().showingProperty(),
                window.explore().movesProperty());
    }

    /// What the page shows: the path that was taken by hand, or else the trace.
    private Optional<DisplayedTrace> shown() {
        return window.pageProperty().get() == Page.EXPLORE
                ? explored(window.explore())
                : window.trace().showingProperty().get();
    }

    private static Optional<DisplayedTrace> explored(ExploreViewModel explore) {
        var path = explore.visits().map(ExplorationTree::path);
        return explore.subject()
                .flatMap(subject ->
                        path.map(all ->
                                explored(
                                        subject,
                                        all.getLast(),
                                        explore.scenario().titleProperty().get())));
    }

    private static DisplayedTrace explored(Subject subject, ExplorationNode last, String story) {
        var broken = last.standing().stream().flatMap(it -> it.broken().stream()).findFirst();
        var title =
                broken.map(claim -> "violates " + claim.property())
                        .orElse(story.isBlank() ? "explored by hand" : story);
        return new DisplayedTrace(
                subject,
                last.trace(),
                broken.isPresent() ? Ending.VIOLATED : Ending.REACHED,
                title,
                "");
    }

    /// Writes the execution that is shown to a file of the kind that its name says.
    public void save(Choosers choosers) {
        shown().ifPresent(it ->
                choosers.saveTrace(it.subject().model().model().name() + ".html")
                        .ifPresent(file -> save(it, file, choosers)));
    }

    private void save(DisplayedTrace shown, Path file, Choosers choosers) {
        var format = FileFormats.EXECUTION.of(file);
        if (format.isEmpty() && !isStored(file.toString())) {
            window.notices()
                    .tell(
                            "Unsupported file extension. Use one of: %s, %s"
                                    .formatted(STORED, FileFormats.EXECUTION.allEndings()));
            return;
        }
        if (format.isEmpty() && leavesBounds()) {
            window.notices()
                    .tell(
                            "A trace file cannot store steps outside the checked bounds. Save a"
                                    + " scenario instead.");
            return;
        }
        var diagram = CondensedSequence.of(selection());
        var notes = notes();
        var files = new DrawingFiles(outputs, window.notices(), threads);
        threads.ask(
                () ->
                        format.map(it ->
                                        it.export(
                                                execution(shown).showing(diagram).withNotes(notes)))
                                .orElseGet(() ->
                                        Export.of(
                                                stored(shown, notes)
                                                        .getBytes(StandardCharsets.UTF_8))),
                export -> files.write("trace", export, file, () -> save(choosers)),
                window.notices()::fault);
    }

    private boolean leavesBounds() {
        return window.pageProperty().get() == Page.EXPLORE
                && window.explore().visits().filter(it -> it.path().getLast().beyond()).isPresent();
    }

    private TraceSelection selection() {
        return window.pageProperty().get() == Page.EXPLORE
                ? window.explore().path()
                : window.trace();
    }

    /// Returns the notes on the explored path. Other traces have none.
    private List<TraceNote> notes() {
        if (window.pageProperty().get() != Page.EXPLORE) {
            return List.of();
        }
        var scenario = window.explore().scenario();
        var notes =
                new ArrayList<>(
                        TraceNote.introduction(
                                scenario.titleProperty().get(), scenario.storyProperty().get()));
        var path = window.explore().visits().map(ExplorationTree::path).orElse(List.of());
        for (int state = 0; state < path.size(); state++) {
            for (var text : path.get(state).notes()) {
                notes.add(new TraceNote(state, text));
            }
        }
        return notes;
    }

    private static Execution execution(DisplayedTrace shown) {
        var subject = shown.subject();
        return Execution.of(
                subject.name() + " – " + shown.title(),
                List.of(shown.detail(), subject.command()).stream()
                        .filter(line -> !line.isEmpty())
                        .toList(),
                shown.trace(),
                subject.instance(),
                shown.loop());
    }

    private static String stored(DisplayedTrace shown, List<TraceNote> notes) {
        var subject = shown.subject();
        var claim = shown.title().substring(shown.title().lastIndexOf(' ') + 1);
        var origin =
                Origin.of(
                        subject.spec(),
                        subject.model(),
                        subject.instance(),
                        shown.ending().verdict(),
                        subject.instance().model().claim(claim).map(ClaimType::name));
        var json = ItfTrace.json(origin, TraceTree.of(shown.trace(), subject.instance()));
        shown.loop().ifPresent(place -> json.addProperty("loop", place));
        return ItfFile.sealed(TraceNote.addTo(json, notes));
    }

    /// True of the name of a stored trace.
    static boolean isStored(String name) {
        return name.endsWith(STORED);
    }

    /// Opens a stored trace with its model, which replays it.
    void open(Path file) {
        threads.ask(
                () -> replayed(file),
                shown -> {
                    if (!shown.subject().spec().equals(window.source().specProperty().get())) {
                        window.show(shown.subject().spec());
                    }
                    window.openTrace(shown);
                },
                window.notices()::fault);
    }

    /// Shows a stored trace beside the one that is walked.
    void compare(Path file) {
        threads.ask(() -> replayed(file), window.trace()::compareWith, window.notices()::fault);
    }

    private DisplayedTrace replayed(Path file) throws IOException {
        var stored = ItfFile.read(InputFile.TRACE.read(file));
        var spec =
                stored.model()
                        .map(name -> ModelPlace.beside(file, name))
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        file
                                                + " does not name its model. Open a trace"
                                                + " saved by Ironwright."));
        var loaded = opener.open(spec, stored.classPath());
        var instance = loaded.model().within(stored.settings(), stored.foundOver());
        if (!(new ItfReplay(instance).follow(stored.story())
                instanceof ItfReplay.Answer.Accepted(var trace))) {
            throw new IllegalArgumentException(
                    ("The model %s cannot replay this trace. Run ./ironwright trace %s"
                                    + " to find the mismatch.")
                            .formatted(spec, file));
        }
        var subject =
                new Subject(spec, loaded, instance, Plan.DEFAULT, "./ironwright trace " + file);
        var verdict = stored.verdict().orElse("");
        return new DisplayedTrace(
                subject,
                trace,
                Ending.of(verdict.split(" ", 2)[0]),
                verdict.isEmpty() ? String.valueOf(file.getFileName()) : verdict,
                "",
                Optional.empty(),
                stored.loop().map(OptionalInt::of).orElseGet(OptionalInt::empty));
    }
}
