package dev.ironwright.workbench.actions;

import dev.ironwright.invariants.estimate.UnboundedFieldDetector;
import dev.ironwright.invariants.estimate.UnboundedFieldDetector.Unbounded;
import dev.ironwright.operations.bound.SuggestedBound;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.source.OpenFile;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.state.WindowState;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;
import java.util.Optional;

/// Names the fields that keep a long search from ending, and bounds them in the editor.
public final class UnboundedFields {
    private final WindowState workbench;
    private final BackgroundJob<Void> job;
    private final ReadOnlyObjectWrapper<Optional<Diagnosis>> diagnosis =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    /// The fields that keep growing.
    ///
    /// @param bound present once it has been compiled and tried, if the user can edit the model
    public record Diagnosis(List<String> fieldNames, Optional<SuggestedBound> bound) {}

    public UnboundedFields(WindowState workbench, Threads threads) {
        this.workbench = workbench;
        job = new BackgroundJob<>(threads);
        List.of(
                        workbench.searchRun().longSearch(),
                        workbench.claims().longSearch(),
                        workbench.analyses().codeExport().longSearch())
                .forEach(it ->
                        it.subjectProperty()
                                .subscribe((_, search) -> search.ifPresent(this::diagnose)));
        // The command line names the model and its bounds.
        workbench.form().commandLine().subscribe(_ -> clear());
        var source = workbench.source();
        source.hasUnsavedChangesProperty().subscribe(_ -> clear());
        source.compilationStateProperty().subscribe(_ -> clear());
    }

    /// The diagnosis of the open model, until the model or its settings change.
    public ReadOnlyObjectProperty<Optional<Diagnosis>> diagnosisProperty() {
        return diagnosis.getReadOnlyProperty();
    }

    private void clear() {
        job.discardRun();
        diagnosis.set(Optional.empty());
    }

    private void diagnose(ConfiguredModel subject) {
        if (diagnosis.get().isEmpty()
                && !workbench.isOutdated(subject)
                && workbench.searchResults().isCompiledVersion(subject.loadedModel())) {
            job.start(
                    () -> UnboundedFieldDetector.find(subject.instance()),
                    quantities -> show(subject, quantities));
        }
    }

    private void show(ConfiguredModel subject, List<Unbounded> quantities) {
        if (quantities.isEmpty()) {
            return;
        }
        var names = UnboundedFieldDetector.partNamesOf(quantities);
        diagnosis.set(Optional.of(new Diagnosis(names, Optional.empty())));
        if (workbench.source().saveLocationProperty().get().isPresent()) {
            job.start(
                    () -> SuggestedBound.of(subject.loadedModel(), subject.instance(), quantities),
                    bound ->
                            diagnosis.set(
                                    Optional.of(
                                            new Diagnosis(
                                                    names,
                                                    bound.filter(
                                                            it -> editorOf(it).isPresent())))));
        }
    }

    /// Returns empty if the search has another text than the editor, as that of a variant does.
    private Optional<OpenFile> editorOf(SuggestedBound bound) {
        return workbench.source().openFilesProperty().get().stream()
                .filter(it ->
                        it.textProperty().get().lines().toList().equals(bound.original().lines()))
                .findFirst();
    }

    /// Stops the endless searches, and inserts and saves the bound. The editor can undo this.
    public void insert(SuggestedBound bound) {
        editorOf(bound)
                .ifPresent(file -> {
                    workbench.searchRun().stopSearch();
                    workbench.claims().cancel();
                    workbench.analyses().codeGeneration().cancel();
                    workbench.pageProperty().set(Page.MODEL);
                    // Only a file that has been shown has an undo history.
                    workbench.source().showFile(file.name());
                    file.textProperty().set(bound.edited().text().replaceAll("\r\n?", "\n"));
                    workbench.source().saveAndCompile();
                });
    }
}
