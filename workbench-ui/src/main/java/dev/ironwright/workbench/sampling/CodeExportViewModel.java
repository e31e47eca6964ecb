package dev.ironwright.workbench.sampling;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Progress;
import dev.ironwright.operations.generate.CodeGeneration;
import dev.ironwright.operations.generate.GenerationResult.WrittenProject;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.generator.GenerationException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.run.Banner;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.run.ControlWording;
import dev.ironwright.workbench.run.LongSearch;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Generates a model's implementation in the background, and holds the verdict and what the
/// user can do next.
public final class CodeExportViewModel {

    /// What the user can do after an export.
    ///
    /// @param folderWithEdits the output folder, if manual edits in it prevented the export
    public record FollowUp(
            Optional<WrittenProject> writtenProject,
            Optional<DisplayedTrace> counterexample,
            Optional<Path> folderWithEdits) {

        static final FollowUp NONE =
                new FollowUp(Optional.empty(), Optional.empty(), Optional.empty());
    }

    private record Outcome(
            ReportDocument document,
            FollowUp followUp,
            Function<ClaimEvidence, ClaimEvidence> addEvidence) {}

    private final AnalysisViewModel analysis;
    private final FilePreview preview;
    private final LongSearch longSearch = new LongSearch();
    private final BiConsumer<Loaded, UnaryOperator<ClaimEvidence>> evidenceSink;
    private final ReadOnlyObjectWrapper<FollowUp> followUp =
            new ReadOnlyObjectWrapper<>(FollowUp.NONE);
    private final ReadOnlyObjectWrapper<Optional<Banner>> banner =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    CodeExportViewModel(
            Threads threads, BiConsumer<Loaded, UnaryOperator<ClaimEvidence>> evidenceSink) {
        this.evidenceSink = evidenceSink;
        analysis = new AnalysisViewModel(threads);
        preview = new FilePreview(threads);
        analysis.isBusy()
                .subscribe(isBusy -> {
                    if (!isBusy
                            && banner.get()
                                    .filter(it -> it.severity() == Severity.WORKING)
                                    .isPresent()) {
                        dismissBanner(); // The export crashed or was discarded.
                    }
                });
    }

    /// The progress and the report.
    public AnalysisViewModel analysis() {
        return analysis;
    }

    public ReadOnlyObjectProperty<FollowUp> followUpProperty() {
        return followUp.getReadOnlyProperty();
    }

    /// The status of the export, until a later operation or change supersedes it.
    public ReadOnlyObjectProperty<Optional<Banner>> bannerProperty() {
        return banner.getReadOnlyProperty();
    }

    public LongSearch longSearch() {
        return longSearch;
    }

    FilePreview preview() {
        return preview;
    }

    public void dismissBanner() {
        banner.set(Optional.empty());
    }

    void clear() {
        analysis.clear();
        followUp.set(FollowUp.NONE);
        dismissBanner();
    }

    /// Generates the implementation, and writes it if it conforms to the model.
    public void start(
            ConfiguredModel model, ExportedProofs proofs, CodeGeneration.OutputOptions output) {
        if (analysis.isBusy().get()) {
            return;
        }
        followUp.set(FollowUp.NONE);
        longSearch.reset();
        banner.set(
                Optional.of(
                        new Banner(
                                Severity.WORKING,
                                "Generating the implementation of " + model.name(),
                                "",
                                "")));
        analysis.startAnalysis(
                "Generating",
                (jobControl, onProgress) -> generate(model, proofs, output, jobControl, onProgress),
                outcome -> {
                    followUp.set(outcome.followUp());
                    evidenceSink.accept(model.loadedModel(), outcome.addEvidence()::apply);
                    banner.set(
                            Optional.of(createBanner(model, outcome))
                                    .filter(_ -> !analysis.outdatedProperty().get()));
                    return ReportLine.of(model, outcome.document(), output.commandLine());
                });
    }

    private Outcome generate(
            ConfiguredModel model,
            ExportedProofs proofs,
            CodeGeneration.OutputOptions output,
            Control jobControl,
            Consumer<String> onProgress) {
        var addProofs = proofs.repeat(model, jobControl, onProgress);
        var request =
                new CodeGeneration(
                        model.modelNameOrPath(),
                        model.loadedModel(),
                        model.checkRequest(),
                        Set.of(),
                        Optional.empty(),
                        output,
                        CodeGeneration.ClaimOptions.of(addProofs.apply(proofs.evidence())));
        try {
            var result =
                    request.run(
                            jobControl,
                            event -> {
                                BackgroundAnalyses.stateCountListener(onProgress).on(event);
                                if (event instanceof Progress.Snapshot snapshot) {
                                    analysis.post(
                                            jobControl,
                                            () -> longSearch.onProgress(model, snapshot));
                                } else if (event instanceof Progress.Ended) {
                                    onProgress.accept("Comparing the code with the model");
                                }
                            });
            var counterexample = result.counterexample().map(it -> DisplayedTrace.of(model, it));
            return new Outcome(
                    ControlWording.during(() -> proofs.reportOf(result)),
                    new FollowUp(result.writtenProject(), counterexample, Optional.empty()),
                    addProofs.andThen(it -> it.withViolationsOf(result.evidence())));
        } catch (GenerationException e) {
            return rejectedOutcome(e, output, addProofs);
        }
    }

    private static Outcome rejectedOutcome(
            GenerationException rejection,
            CodeGeneration.OutputOptions output,
            Function<ClaimEvidence, ClaimEvidence> addProofs) {
        var reason =
                rejection
                        .editedFile()
                        .map(file ->
                                output.keepsEditedFiles()
                                        ? "you have edited %s, which the model no longer generates. Move it out of the project."
                                                .formatted(file)
                                        : "you have edited %s. Keep your edits to test them against the model, or move the file to have it regenerated."
                                                .formatted(output.folder().relativize(file)))
                        .orElse(String.valueOf(rejection.getMessage()));
        var folderWithEdits =
                rejection
                        .editedFile()
                        .filter(_ -> !output.keepsEditedFiles())
                        .map(_ -> output.folder());
        return new Outcome(
                new ReportDocument(
                        List.of(),
                        List.of(),
                        List.of(Sentence.bad("Nothing was written: ", reason))),
                new FollowUp(Optional.empty(), Optional.empty(), folderWithEdits),
                addProofs);
    }

    /// Reports the export in the headline, and the model's verdict in the detail. A violation
    /// makes the banner red even though the project was written.
    private static Banner createBanner(ConfiguredModel model, Outcome outcome) {
        var conclusion = outcome.document().conclusion();
        boolean hasFailed = conclusion.stream().anyMatch(it -> it.severity() == Severity.BAD);
        var summary =
                outcome.followUp()
                        .writtenProject()
                        .map(project ->
                                "Exported %s to %s"
                                                .formatted(
                                                        TextFormat.formatCount(
                                                                project.filePaths().size(), "file"),
                                                        project.folder().getFileName())
                                        + (hasFailed ? ", but the model has a known failure" : ""))
                        .orElse("Not exported");
        return new Banner(
                hasFailed ? Severity.BAD : conclusion.getFirst().severity(),
                model.name() + " · " + summary,
                conclusion.getLast().toString(),
                "",
                outcome.document().warnings().stream()
                        .findFirst()
                        .map(Sentence::toString)
                        .orElse(""));
    }
}
