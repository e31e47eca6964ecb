package dev.ironwright.workbench.results;

import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.VerdictSentence;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.workbench.results.store.ResultStore;
import dev.ironwright.workbench.run.Banner;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.run.RunViewModel;
import dev.ironwright.workbench.run.SearchSummary;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.source.SourceViewModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Holds the traces of the latest search, stores its result, and restores that result when the
/// model is opened again.
public final class SearchResults {
    private final RunViewModel searchRun;
    private final SourceViewModel source;
    private final ObservableValue<String> commandLine;
    private final ResultStore store;
    private final BackgroundJob<Void> job;
    private final ReadOnlyObjectWrapper<List<DisplayedTrace>> traces =
            new ReadOnlyObjectWrapper<>(List.of());
    private Optional<Result> latest = Optional.empty();

    record SavedSearch(SearchSummary summary, List<RecordedTrace> traces) {}

    private record Result(Loaded version, SavedSearch saved) {}

    /// @param commandLine the command for the form's current settings
    public SearchResults(
            RunViewModel searchRun,
            SourceViewModel source,
            ObservableValue<String> commandLine,
            ResultStore store,
            Threads threads) {
        this.searchRun = searchRun;
        this.source = source;
        this.commandLine = commandLine;
        this.store = store;
        job = new BackgroundJob<>(threads);
    }

    /// The traces of the search that the banner describes, with its counterexample first.
    public ReadOnlyObjectProperty<List<DisplayedTrace>> tracesProperty() {
        return traces.getReadOnlyProperty();
    }

    /// Discards the result in memory, when another search starts or another model is opened.
    public void clear() {
        job.discardRun();
        latest = Optional.empty();
        traces.set(List.of());
    }

    /// Records a search, and stores it unless it started from a selected state.
    public void add(RunState.Finished search, LivenessReport report, ClaimEvidence evidence) {
        var subject = search.configuredModel();
        var found = DisplayedTrace.of(subject, report);
        traces.set(found);
        if (subject.prefixTrace().isPresent()) {
            return;
        }
        var banner =
                qualifiedBanner(subject, report, evidence)
                        .orElseGet(() -> Banner.of(subject.name(), subject.summaryOf(report)));
        save(
                subject.loadedModel(),
                SearchSummary.of(search, banner, searchRun.searchHistory()),
                List.of());
        if (!found.isEmpty()) {
            job.start(
                    () ->
                            found.stream()
                                    .map(RecordedTrace::of)
                                    .takeWhile(RecordedTrace::isStorable)
                                    .toList(),
                    recorded ->
                            latest.ifPresent(
                                    it -> save(it.version(), it.saved().summary(), recorded)),
                    _ -> {}); // The verdict remains stored without its traces.
        }
    }

    /// Returns the banner for a search whose own verdict would overstate what is known.
    public static Optional<Banner> qualifiedBanner(
            ConfiguredModel subject, LivenessReport report, ClaimEvidence evidence) {
        var verdict = new VerdictSentence(report.report()).headline();
        var qualified = evidence.qualify(verdict, subject.instance());
        if (qualified.equals(verdict)) {
            return Optional.empty();
        }
        var summary = subject.summaryOf(report);
        var document =
                new ReportDocument(summary.body(), summary.warnings(), List.of(qualified))
                        .withDoubts(subject.toCheckDocument(report).doubts());
        return Optional.of(Banner.of(subject.name(), document));
    }

    /// Amends the stored verdict if another analysis finds a failure in the same version.
    public void applyEvidence(ClaimEvidence evidence) {
        if (evidence.failures().isEmpty()
                || !(latest.orElse(null) instanceof Result(var version, var saved))
                || saved.summary().banner().severity() == Severity.BAD
                || !isCompiledVersion(version)) {
            return;
        }
        var headline = version.name() + " · Known failure: " + evidence.failures().getFirst();
        var banner =
                new Banner(Severity.BAD, headline, "The latest search found no violation.", "");
        var summary = saved.summary().withBanner(banner);
        save(version, summary, List.of());
        if (searchRun.stateProperty().get() instanceof RunState.Restored) {
            job.discardRun();
            traces.set(List.of());
            show(summary, true);
        }
    }

    private void save(Loaded version, SearchSummary summary, List<RecordedTrace> recorded) {
        var saved = new SavedSearch(summary, recorded);
        latest = Optional.of(new Result(version, saved));
        store.save(version, saved);
    }

    /// Shows the stored result of a model that has just been compiled, unless a search has run.
    ///
    /// @param onRestored runs after the verdict is shown, and again after its traces are
    public void restore(Loaded version, Runnable onRestored) {
        if (!hasNoSearch()) {
            return;
        }
        clear();
        var isStillWanted = job.isRunStillCurrent();
        store.load(
                version,
                SavedSearch.class,
                stored -> {
                    if (stored.isPresent() && isStillWanted.getAsBoolean() && hasNoSearch()) {
                        boolean isCurrent = stored.get().isCurrent() && isCompiledVersion(version);
                        show(stored.get().value().summary(), isCurrent);
                        if (isCurrent) {
                            restoreTraces(version, stored.get().value(), onRestored);
                            onRestored.run();
                        }
                    }
                });
    }

    private boolean hasNoSearch() {
        return searchRun.stateProperty().get().searchedModel().isEmpty();
    }

    private void show(SearchSummary summary, boolean isCurrent) {
        boolean isEdited = !isCurrent || source.hasUnsavedChangesProperty().get();
        searchRun.restore(summary, isEdited, commandLine.getValue());
    }

    private void restoreTraces(Loaded version, SavedSearch saved, Runnable onRestored) {
        latest = Optional.of(new Result(version, saved));
        var name = source.modelNameOrPathProperty().get();
        var replays = new TraceReplays(name, version, TraceReplays.STEP_TIMEOUT);
        job.start(
                () -> {
                    var restored = new ArrayList<DisplayedTrace>();
                    for (var recorded : saved.traces()) {
                        restored.add(replays.restore(recorded).orElseThrow());
                    }
                    return restored;
                },
                restored -> {
                    traces.set(List.copyOf(restored));
                    onRestored.run();
                },
                _ -> searchRun.markOutdated()); // The model does not behave as it did.
    }

    /// Returns true if this version has the sources and libraries of the editor's compiled model.
    public boolean isCompiledVersion(Loaded version) {
        if (!(source.compilationStateProperty().get()
                instanceof CompilationState.Ready(var compiled))) {
            return false;
        }
        var fingerprint = store.fingerprintOf(version);
        return fingerprint.isPresent()
                ? fingerprint.equals(store.fingerprintOf(compiled))
                : textsOf(version).equals(textsOf(compiled));
    }

    private static List<String> textsOf(Loaded version) {
        return version.sources().files().stream().map(SourceFile::text).sorted().toList();
    }
}
