package dev.ironwright.workbench.actions;

import dev.ironwright.diagrams.ExportResult;
import dev.ironwright.diagrams.ExportableTrace;
import dev.ironwright.diagrams.FileFormats;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.reports.itf.ItfWriter;
import dev.ironwright.reports.itf.StoredPaths;
import dev.ironwright.reports.itf.StoredStall;
import dev.ironwright.reports.itf.TraceInterventions;
import dev.ironwright.reports.itf.TraceNote;
import dev.ironwright.reports.itf.TraceOrigin;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.workbench.explore.ExploreViewModel;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.files.ModelConsent;
import dev.ironwright.workbench.files.TraceFileNames;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.state.WindowState;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.model.DisplayedTrace.InjectedFaults;
import dev.ironwright.workbench.trace.model.DisplayedTrace.TraceOutcome;
import dev.ironwright.workbench.trace.sequence.CondensedSequence;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Exports the displayed trace, and opens saved traces by replaying them against their model.
public final class TraceFiles {

    private final WindowState workbench;
    private final ModelSwitcher switcher;
    private final TraceReader reader;
    private final ExportWriter fileOutputs;
    private final Threads threads;
    private final PageContents pageContents;

    public TraceFiles(
            WindowState workbench,
            ModelSwitcher switcher,
            BackendServices.ModelLoader modelOpener,
            Threads threads) {
        this.workbench = workbench;
        reader = new TraceReader(modelOpener);
        this.switcher = switcher;
        fileOutputs = workbench.fileOutputs();
        this.threads = threads;
        pageContents = new PageContents(workbench);
    }

    /// True while there is an execution or a result to save.
    public BooleanBinding canSaveTrace() {
        return Bindings.createBooleanBinding(
                () -> currentTrace().isPresent() || pageContents.hasResults(),
                workbench.claims().rowsProperty(),
                workbench.claims().proof().resultProperty(),
                workbench.searchRun().stateProperty(),
                workbench.searchRun().resultOutdatedProperty(),
                workbench.pageProperty(),
                workbench.trace().availableTracesProperty(),
                workbench.explore().positionChangeCountProperty());
    }

    /// Returns the active branch of the Explore page, or else the latest trace of the checker.
    private Optional<DisplayedTrace> currentTrace() {
        return showsOwnPath()
                ? exploredTrace(workbench.explore())
                : workbench.trace().latestTrace();
    }

    private boolean showsOwnPath() {
        return workbench.pageProperty().get() == Page.EXPLORE
                && !workbench.explore().branches().isOnCheckedTrace();
    }

    private static Optional<DisplayedTrace> exploredTrace(ExploreViewModel explore) {
        var exploredPath = explore.explorationTree().map(ExplorationTree::activePath);
        return explore.configuredModel()
                .flatMap(subject ->
                        exploredPath.map(nodes ->
                                exploredTrace(
                                        subject,
                                        nodes.getLast(),
                                        explore.scenario().titleProperty().get())));
    }

    private static DisplayedTrace exploredTrace(
            ConfiguredModel subject, ExplorationNode lastNode, String scenarioTitle) {
        var firstViolation =
                lastNode.claimResults().stream()
                        .flatMap(it -> it.violations().stream())
                        .findFirst();
        var title =
                firstViolation
                        .map(violatedClaim -> "violates " + violatedClaim.property())
                        .orElse(scenarioTitle.isBlank() ? "explored by hand" : scenarioTitle);
        return new DisplayedTrace(
                subject,
                lastNode.traceFromRoot(),
                firstViolation.isPresent() ? TraceOutcome.VIOLATED : TraceOutcome.REACHED,
                title,
                "",
                firstViolation.map(it -> it.property()));
    }

    /// Prompts for a file, and exports the current trace and results in its format.
    public void save(FileChoosers choosers) {
        currentTrace()
                .map(it -> it.configuredModel().loadedModel())
                .or(() -> workbench.claims().currentModel())
                .flatMap(it -> choosers.chooseTraceSaveFile(it.model().name() + ".html"))
                .ifPresent(file -> save(file, choosers));
    }

    private void save(Path file, FileChoosers choosers) {
        var page = workbench.pageProperty().get();
        var trace = currentTrace();
        // The trace of an earlier version takes precedence only while it is in view.
        boolean isTraceWanted =
                trace.isPresent()
                        && (page == Page.EXPLORE
                                || pageContents.isCurrent(
                                        trace.get().configuredModel().loadedModel()));
        var pageFormat = FileFormats.SUMMARY_FORMATS.findForFile(file);
        if (!isTraceWanted && pageFormat.isPresent() && pageContents.hasResults()) {
            pageContents.summarizeResults(summary ->
                    write("page", () -> pageFormat.get().export(summary.get()), file, choosers));
        } else if (trace.isPresent()) {
            save(trace.get(), file, choosers);
        } else {
            workbench
                    .notices()
                    .showInformation(
                            "There is no trace to save. To export the result of a check or proof,"
                                    + " use the extension .html.");
        }
    }

    private void write(
            String contentName, Threads.Task<ExportResult> task, Path file, FileChoosers choosers) {
        var exporter = new DiagramExporter(fileOutputs, workbench.notices(), threads);
        threads.submit(
                task,
                export -> exporter.writeExport(contentName, export, file, () -> save(choosers)),
                workbench.notices()::reportError);
    }

    private void save(DisplayedTrace displayedTrace, Path file, FileChoosers choosers) {
        var format = FileFormats.TRACE_FORMATS.findForFile(file);
        if (format.isEmpty() && !TraceFileNames.isItfFile(file.toString())) {
            workbench
                    .notices()
                    .showInformation(
                            "Unsupported file extension. Use one of: %s, %s"
                                    .formatted(
                                            TraceFileNames.ITF_EXTENSION,
                                            FileFormats.TRACE_FORMATS.describeExtensions()));
            return;
        }
        if (format.isEmpty() && isPathOutOfBounds()) {
            workbench
                    .notices()
                    .showInformation(
                            "A trace file cannot store steps outside the checked bounds. Save a"
                                    + " scenario instead.");
            return;
        }
        var notes = explorationNotes();
        var execution =
                showsOwnPath()
                        ? workbench.explore().activeExecution()
                        : displayedTrace.injectedFaults().map(InjectedFaults::execution);
        if (format.isPresent()) {
            var exportable = prepareExport(displayedTrace, execution, file);
            write(
                    "trace",
                    () -> format.get().export(exportable.get().withNotes(notes)),
                    file,
                    choosers);
        } else {
            Supplier<String> json = () -> toItfJson(displayedTrace, notes, execution, file);
            write(
                    "trace",
                    () -> ExportResult.of(json.get().getBytes(StandardCharsets.UTF_8)),
                    file,
                    choosers);
        }
    }

    /// Reads what the window shows, and returns the task that builds the export from it.
    private Supplier<ExportableTrace> prepareExport(
            DisplayedTrace trace, Optional<ManualExecution> execution, Path file) {
        boolean isOwnPath = showsOwnPath();
        boolean isShown = isOwnPath || workbench.explore().branches().isOnCheckedTrace();
        var visibleSequence = CondensedSequence.of(workbench.trace());
        var fullSequence = workbench.trace().sequenceDiagramProperty().get();
        var pageParts = pageContents.pageParts(trace, isShown, file);
        var overview =
                trace.overviewSubject()
                        .withSuspectsOf(workbench.explore().suspects().analysedTrace());
        return () -> {
            var exportable = pageParts.apply(toExportable(trace, overview, execution, isOwnPath));
            return isShown
                    ? exportable.withFullSequence(fullSequence).withVisibleSequence(visibleSequence)
                    : exportable;
        };
    }

    private boolean isPathOutOfBounds() {
        return showsOwnPath()
                && workbench
                        .explore()
                        .explorationTree()
                        .filter(it -> it.activePath().getLast().isOutOfBounds())
                        .isPresent();
    }

    /// Returns the user's notes on the manually explored path, or an empty list if the Explore
    /// page is not open.
    private List<TraceNote> explorationNotes() {
        if (workbench.pageProperty().get() != Page.EXPLORE) {
            return List.of();
        }
        var scenario = workbench.explore().scenario();
        var notes =
                new ArrayList<>(
                        TraceNote.introductionNotes(
                                scenario.titleProperty().get(),
                                scenario.descriptionProperty().get()));
        var exploredPath =
                workbench
                        .explore()
                        .explorationTree()
                        .map(ExplorationTree::activePath)
                        .orElse(List.of());
        for (int stateIndex = 0; stateIndex < exploredPath.size(); stateIndex++) {
            for (var noteText : exploredPath.get(stateIndex).notes()) {
                notes.add(new TraceNote(stateIndex, noteText));
            }
        }
        return notes;
    }

    /// @param isOwnPath whether the user chose the steps, so that no check reproduces them
    private static ExportableTrace toExportable(
            DisplayedTrace displayedTrace,
            TraceOverview.Subject overview,
            Optional<ManualExecution> manualExecution,
            boolean isOwnPath) {
        var subject = displayedTrace.configuredModel();
        var detail = displayedTrace.violationDetail();
        boolean hasValues = displayedTrace.outcome() == TraceOutcome.VIOLATED && !detail.isEmpty();
        return ExportableTrace.of(
                subject.name() + " – " + displayedTrace.title(),
                List.of(
                                hasValues ? "In the last state: " + detail : detail,
                                isOwnPath ? "" : subject.commandLine())
                        .stream()
                        .filter(line -> !line.isEmpty())
                        .toList(),
                manualExecution.map(overview::withFaultsOf).orElse(overview));
    }

    private static String toItfJson(
            DisplayedTrace displayedTrace,
            List<TraceNote> notes,
            Optional<ManualExecution> manualExecution,
            Path file) {
        var subject = displayedTrace.configuredModel();
        var claimName =
                displayedTrace.title().substring(displayedTrace.title().lastIndexOf(' ') + 1);
        var traceOrigin =
                TraceOrigin.of(
                        subject.modelNameOrPath(),
                        subject.loadedModel(),
                        subject.instance(),
                        displayedTrace.outcome().verdictName(),
                        subject.instance().model().claim(claimName).map(ClaimType::name));
        var json =
                ItfWriter.traceJson(
                        traceOrigin,
                        TraceTree.of(displayedTrace.withinBounds(), subject.instance()));
        displayedTrace.stall().ifPresent(it -> StoredStall.addToTrace(json, it));
        displayedTrace.loopStartIndex().ifPresent(loopStart -> json.addProperty("loop", loopStart));
        manualExecution.ifPresent(execution -> TraceInterventions.addToTrace(json, execution));
        return ItfFile.formatWithChecksum(
                new StoredPaths(file).relativize(TraceNote.addToTrace(json, notes)));
    }

    /// Opens a trace file and its model, replaying the trace to validate it.
    public void open(Path file) {
        read(
                file,
                workbench.modelConsent(),
                displayedTrace -> {
                    var model = displayedTrace.configuredModel().modelNameOrPath();
                    if (!model.equals(workbench.source().modelNameOrPathProperty().get())) {
                        switcher.openModelOfTrace(model);
                    }
                    workbench.openTrace(displayedTrace);
                });
    }

    /// Compares the displayed trace with the one in a file.
    public void compareWithFile(Path file) {
        read(file, workbench.modelConsent(), workbench.trace()::compareWith);
    }

    private void read(Path file, ModelConsent consent, Consumer<DisplayedTrace> onRead) {
        threads.submit(
                () -> reader.read(file, consent),
                onRead,
                failure -> {
                    if (!consent.askAfter(failure, file, it -> read(file, it, onRead))) {
                        workbench.notices().reportError(failure);
                    }
                });
    }
}
