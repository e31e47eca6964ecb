package dev.ironwright.launcher.cli.trace;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;

import dev.ironwright.diagrams.ExportResult;
import dev.ironwright.diagrams.ExportableTrace;
import dev.ironwright.diagrams.FileFormats;
import dev.ironwright.diagrams.HistoryDiagram;
import dev.ironwright.diagrams.PageScenario;
import dev.ironwright.diagrams.PictureColours;
import dev.ironwright.diagrams.PictureDiagram;
import dev.ironwright.diagrams.PictureDrawing;
import dev.ironwright.diagrams.SequenceDiagramBuilder;
import dev.ironwright.diagrams.picture.StatePictures;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.operations.summary.SummaryBuilder;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.document.ModelSummary;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.reports.itf.TraceNote;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.overview.TraceOverview;

import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Implements `--save-as`, which exports a trace in the format given by the file extension.
///
/// @param pictureStateNumber the number of the state to draw, if `--picture` was given
/// @param hiddenActions the names of the actions whose steps the diagram omits
record TraceExport(
        OutputFile file,
        TraceExport.ExportContent exportContent,
        Optional<Integer> pictureStateNumber,
        Set<String> hiddenActions) {

    private static final String SAVE_AS_OPTION = "--save-as";
    private static final String PICTURE_OPTION = "--picture";
    private static final String HISTORY_OPTION = "--history";
    private static final String HIDE_OPTION = "--hide";

    /// The content to export: the whole trace, a picture of one state, or the client history.
    enum ExportContent {
        ALL,
        PICTURE,
        HISTORY;

        private FileFormats<?> supportedFormats() {
            return switch (this) {
                case ALL -> FileFormats.TRACE_FORMATS;
                case PICTURE -> FileFormats.DRAWING_FORMATS;
                case HISTORY -> FileFormats.HISTORY_FORMATS;
            };
        }
    }

    static OptionSpec saveAsOption() {
        return OptionSpecs.valueOption(
                SAVE_AS_OPTION,
                "FILE",
                "exports the trace as a web page (.html), an image (.svg, .png,"
                        + " .pdf), Mermaid (.mmd) or PlantUML (.puml)");
    }

    static OptionSpec pictureOption() {
        return OptionSpecs.valueOption(
                PICTURE_OPTION,
                "N",
                "with --save-as: exports the model's picture of state N (.svg, .png, .pdf)");
    }

    static OptionSpec hideOption() {
        return OptionSpecs.valueOption(
                HIDE_OPTION, "ACTION,...", "with --save-as: omits these actions from the diagram");
    }

    static OptionSpec historyOption() {
        return OptionSpecs.flagOption(
                HISTORY_OPTION,
                "with --save-as: exports a timeline of client calls and responses"
                        + " (.svg, .png, .pdf, .mmd, .puml)");
    }

    static Optional<TraceExport> of(ParsedOptions options) {
        if (options.stringValue(SAVE_AS_OPTION).isPresent() && options.hasOption("--no-replay")) {
            throw CommandFailure.usageError(
                    "%s cannot be combined with --no-replay".formatted(SAVE_AS_OPTION),
                    "Omit --no-replay.");
        }
        if (options.hasOption(HIDE_OPTION) && !options.hasOption(SAVE_AS_OPTION)) {
            throw CommandFailure.usageError(
                    "%s requires %s".formatted(HIDE_OPTION, SAVE_AS_OPTION), "Add --save-as FILE.");
        }
        return options.stringValue(SAVE_AS_OPTION).map(fileName -> of(fileName, options));
    }

    private static TraceExport of(String fileName, ParsedOptions options) {
        var pictureStateNumber = options.positiveInt(PICTURE_OPTION, Integer.MAX_VALUE);
        boolean exportsHistory = options.hasOption(HISTORY_OPTION);
        if (exportsHistory && pictureStateNumber.isPresent()) {
            throw CommandFailure.usageError(
                    "%s cannot be combined with %s; specify only one"
                            .formatted(PICTURE_OPTION, HISTORY_OPTION));
        }
        var exportContent =
                exportsHistory
                        ? ExportContent.HISTORY
                        : pictureStateNumber.isPresent()
                                ? ExportContent.PICTURE
                                : ExportContent.ALL;
        var supportedFormats = exportContent.supportedFormats();
        if (supportedFormats.findForFile(Path.of(fileName)).isEmpty()) {
            throw OptionException.invalidValue(
                    SAVE_AS_OPTION,
                    fileName,
                    "a name that ends with one of " + supportedFormats.describeExtensions());
        }
        return new TraceExport(
                OutputFile.of(SAVE_AS_OPTION, fileName, options),
                exportContent,
                pictureStateNumber,
                ImmutableSet.copyOf(
                        Splitter.on(',')
                                .trimResults()
                                .omitEmptyStrings()
                                .split(options.stringValue(HIDE_OPTION).orElse(""))));
    }

    boolean isPage() {
        return FileFormats.SUMMARY_FORMATS.findForFile(file.path()).isPresent();
    }

    /// Exports a stored trace.
    void write(ItfFile itfFile, TraceOverview.Subject subject, LoadedModel model, Console console)
            throws IOException {
        write(
                () -> toExecution(itfFile, subject, model),
                subject.trace(),
                model.instance(),
                console);
    }

    /// Exports a replayed scenario, with its faults and refused packets.
    ///
    /// @param scenario the scenario with any continuation, and with the bounds that were used
    void write(
            ReplayResult replayResult,
            Scenario scenario,
            ManualExecution execution,
            LoadedModel model,
            Console console)
            throws IOException {
        var summary = new SummaryBuilder(model.compiledModel(), model.instance());
        write(
                () ->
                        ExportableTrace.of(
                                        model.compiledModel().name() + " – " + scenario.title(),
                                        List.of(),
                                        TraceOverview.Subject.of(execution))
                                .withFullSequence(SequenceDiagramBuilder.of(execution))
                                .withNotes(TraceNote.notesOf(replayResult))
                                .withSummary(() ->
                                        summarize(
                                                summary, execution.trace(), scenario, replayResult))
                                .withScenario(() ->
                                        new PageScenario(
                                                scenario, file.path(), summary::summarizeBranch)),
                execution.trace(),
                execution.instance(),
                console);
    }

    /// Writes the files, and prints a confirmation and any warnings.
    private void write(
            Supplier<ExportableTrace> traceSupplier,
            Trace trace,
            Instance instance,
            Console console)
            throws IOException {
        var exportedFiles =
                switch (exportContent) {
                    case PICTURE ->
                            exportPicture(pictureStateNumber.orElseThrow(), trace, instance);
                    case HISTORY -> exportHistory(trace, instance);
                    case ALL ->
                            FileFormats.TRACE_FORMATS
                                    .findForFile(file.path())
                                    .orElseThrow()
                                    .export(withoutHiddenActions(traceSupplier.get(), instance));
                };
        file.writeAll(exportedFiles.contentsByFile(file.path()));
        console.print("Saved to " + exportedFiles.describeDestination(file.path()) + ".");
        console.printErr(exportedFiles.warnings());
    }

    private ExportableTrace withoutHiddenActions(
            ExportableTrace exportableTrace, Instance instance) {
        var actionNames = instance.model().actions().stream().map(ActionType::name).toList();
        for (var actionName : hiddenActions) {
            if (!actionNames.contains(actionName)) {
                throw OptionException.invalidValue(
                        HIDE_OPTION, actionName, "one of " + String.join(", ", actionNames));
            }
        }
        return exportableTrace.withVisibleSequence(
                exportableTrace.visibleSequence().withoutActions(hiddenActions));
    }

    private ExportResult exportHistory(Trace trace, Instance instance) {
        var historyDiagram =
                HistoryDiagram.of(trace.last(), instance)
                        .orElseThrow(() ->
                                CommandFailure.usageError(
                                        "no client history is recorded by the model "
                                                + instance.model().name(),
                                        "Record a History in a Ghost; see" + " docs/language.md."));
        return FileFormats.HISTORY_FORMATS
                .findForFile(file.path())
                .orElseThrow()
                .export(historyDiagram);
    }

    private ExportResult exportPicture(int stateNumber, Trace trace, Instance instance) {
        if (stateNumber > trace.length()) {
            throw CommandFailure.usageError(
                    "the trace has no state %s; choose a state from 1 to %s"
                            .formatted(stateNumber, trace.length()));
        }
        if (!StatePictures.hasPictures(instance)) {
            throw CommandFailure.usageError(
                    "no state picture is defined by the model " + instance.model().name(),
                    "Add `record …(At<…> host) implements Picture`; see" + " docs/language.md.");
        }
        // As in the window, the picture depends on the other states of the trace.
        var diagram =
                PictureDiagram.layOutAll(StatePictures.drawStates(instance, trace.states()))
                        .get(stateNumber - 1);
        return FileFormats.DRAWING_FORMATS
                .findForFile(file.path())
                .orElseThrow()
                .export(new PictureDrawing(diagram, PictureColours.LIGHT));
    }

    private static ModelSummary summarize(
            SummaryBuilder summary, Trace trace, Scenario scenario, ReplayResult replay) {
        summary.addTrace(trace, "", scenario.stepCountWithinBounds());
        if (!replay.passed()) {
            summary.addRemark(
                    Sentence.bad(
                            "The scenario failed: ",
                            "it does not match this model, so its notes may not apply."));
        }
        return summary.build();
    }

    private static ExportableTrace toExecution(
            ItfFile itfFile, TraceOverview.Subject subject, LoadedModel model) {
        var trace = subject.trace();
        var instance = model.instance();
        var title =
                model.compiledModel().name()
                        + itfFile.recordedVerdict()
                                .filter(it -> !it.equals("replayed"))
                                .map(" – trace saved as “%s”"::formatted)
                                .orElse("");
        var manualExecution = itfFile.manualExecution(instance, trace);
        var execution =
                ExportableTrace.of(
                        title,
                        List.of(),
                        manualExecution.map(subject::withFaultsOf).orElse(subject));
        if (manualExecution.isPresent()) {
            execution =
                    execution.withFullSequence(
                            SequenceDiagramBuilder.of(manualExecution.get())
                                    .withLoopTo(execution.fullSequence().loopStartRow()));
        }
        return execution
                .withNotes(itfFile.notes())
                .withSummary(() -> {
                    var summary = new SummaryBuilder(model.compiledModel(), instance);
                    summary.addTrace(trace, itfFile.recordedVerdict().orElse(""));
                    return summary.build();
                })
                .withVisibleSequence(
                        execution.visibleSequence().withEndsInError(endsInError(itfFile)));
    }

    private static boolean endsInError(ItfFile itfFile) {
        return switch (itfFile.recordedVerdict().orElse("").split(" ", 2)[0]) {
            case "violated", "not-inductive", "deadlock", "error" -> true;
            case "liveness" ->
                    itfFile.loopStartIndex().stream()
                            .allMatch(it -> it == itfFile.trace().stateCount() - 1);
            default -> false;
        };
    }
}
