package dev.ironwright.launcher.cli.trace;

import dev.ironwright.explorer.Plan;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ExplainedReport;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalSuspects;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.text.ReplayText;
import dev.ironwright.protocols.loader.UndecodableException;
import dev.ironwright.protocols.loader.internal.source.InputFileKind;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.reports.itf.ItfReplay;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.reports.text.LineWrapper;
import dev.ironwright.reports.text.OverviewText;
import dev.ironwright.reports.text.TraceText;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The `trace` command, which prints a saved trace and replays it against a model.
public final class TraceCommand implements Command {

    private static final String GROUP_BY_OPTION = "--group-by";

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Prints a saved trace and checks that the model allows each of its steps.",
                OptionSpecs.listOf(
                        OptionSpecs.setBoundOption(),
                        OptionSpecs.networkOption(),
                        OptionSpecs.flagOption(
                                "--no-replay",
                                "prints the trace without checking it against a model"),
                        OptionSpecs.valueOption(
                                GROUP_BY_OPTION,
                                "FIELD",
                                "groups the printed overview by this field, or by none"),
                        TerminalSuspects.option(),
                        TraceExport.saveAsOption(),
                        TraceExport.hideOption(),
                        TraceExport.pictureOption(),
                        TraceExport.historyOption(),
                        OutputFile.forceOption()),
                List.of(
                        "trace bug.itf.json",
                        "trace bug.itf.json paxos",
                        "trace bug.itf.json --save-as bug.html",
                        "trace bug.itf.json --picture 4 --save-as state4.svg",
                        "trace bug.itf.json MyProtocol.java --set acceptors=3"),
                OptionSpecs.positionalParameter(
                        0, "1", "FILE.itf.json", "a trace that check --trace wrote"),
                OptionSpecs.positionalParameter(
                        1,
                        "0..1",
                        OptionSpecs.MODEL_LABEL,
                        "the model (default: the one named in the trace)"));
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) throws IOException {
        var path = options.positionalArgument(0).orElseThrow();
        var traceExport = TraceExport.of(options);
        // Of the exports, only a page shows suspects.
        boolean wantsSuspects =
                TerminalSuspects.isWanted(
                        options, traceExport.map(TraceExport::isPage).orElse(true), console);
        var itfFile = ItfFile.read(readTraceText(path), Path.of(path));
        console.print(headerLines(path, itfFile));
        console.print(
                new TraceText(console.outStyle())
                        .formatUnfolded(itfFile.trace(), itfFile.stallMarks()));
        itfFile.loopStartIndex()
                .ifPresent(loopStartIndex ->
                        console.print(describeLoop(loopStartIndex, itfFile.trace())));
        console.print("");
        console.out().flush();
        var modelName = options.positionalArgument(1).or(itfFile::modelName);
        if (options.hasOption("--no-replay")) {
            return ExitCode.OK;
        }
        if (modelName.isEmpty()) {
            console.print(
                    "Not replayed: the file names no model. Specify one after the file name, or add"
                            + " --no-replay.");
            return traceExport.isPresent() ? ExitCode.OPTIONS : ExitCode.LIMIT;
        }
        return replay(
                ModelOfFile.load(
                        modelChoice(modelName.get(), itfFile, options), List.of(), options),
                itfFile,
                options.stringValue(GROUP_BY_OPTION),
                traceExport,
                wantsSuspects && itfFile.recordsViolation(),
                console);
    }

    /// Reads a stored trace or event log.
    static String readTraceText(String path) {
        try {
            return InputFileKind.TRACE.read(Path.of(path));
        } catch (NoSuchFileException _) {
            throw CommandFailure.usageError(
                    "no such file: " + path,
                    "Create a trace with ./ironwright check MODEL --trace" + " FILE.itf.json.");
        } catch (UndecodableException e) {
            throw CommandFailure.usageError(e.getMessage());
        } catch (IOException e) {
            throw CommandFailure.usageError("cannot read %s: %s".formatted(path, e.getMessage()));
        }
    }

    /// Describes the cycle of a lasso-shaped trace.
    private static String describeLoop(int loopStartIndex, TraceTree trace) {
        var loopStartState =
                loopStartIndex == 0
                        ? trace.initialState()
                        : trace.steps().get(loopStartIndex - 1).stateAfter();
        var lastState =
                trace.steps().isEmpty()
                        ? trace.initialState()
                        : trace.steps().getLast().stateAfter();
        boolean endsAtLoopStart =
                lastState.equals(loopStartState) && loopStartIndex < trace.stateCount() - 1;
        return "The trace loops forever: %s state %s%s."
                .formatted(
                        endsAtLoopStart ? "the last state is" : "after the last state comes",
                        loopStartIndex + 1,
                        endsAtLoopStart ? " again" : "");
    }

    private static List<String> headerLines(String path, ItfFile itfFile) {
        var headerDetails = new ArrayList<String>();
        itfFile.modelName().ifPresent(headerDetails::add);
        itfFile.boundSettings().forEach((name, value) -> headerDetails.add(name + "=" + value));
        itfFile.recordedVerdict().ifPresent(headerDetails::add);
        headerDetails.add(TextFormat.formatCount(itfFile.trace().stateCount(), "state"));
        return LineWrapper.wrap(path + ": ", " · ", headerDetails);
    }

    public static ModelChoice modelChoice(
            String modelName, ItfFile itfFile, ParsedOptions options) {
        return new ModelChoice(
                modelName,
                options.nameValuePairs("--set"),
                itfFile.boundSettings(),
                List.of(),
                options.networkOverride("--network").or(() -> itfFile.recordedNetwork()),
                options.hasOption(ClassPathOption.NAME)
                        ? ClassPathOption.parseEntries(options)
                        : itfFile.classPath());
    }

    private static void printOverview(
            TraceOverview.Subject subject, Optional<String> groupField, Console console) {
        if (groupField.isPresent()) {
            var choices = new ArrayList<>(TraceOverview.of(subject).groupFields());
            choices.add("none");
            if (!choices.contains(groupField.get())) {
                throw OptionException.invalidValue(
                        GROUP_BY_OPTION, groupField.get(), "one of " + String.join(", ", choices));
            }
        }
        console.print(new OverviewText(console.outStyle()).formatLines(subject, groupField));
    }

    private static ExitCode replay(
            ModelChoice.LoadedModel loadedModel,
            ItfFile itfFile,
            Optional<String> groupField,
            Optional<TraceExport> traceExport,
            boolean wantsSuspects,
            Console console)
            throws IOException {
        var replayResult = new ItfReplay(loadedModel.instance()).replay(itfFile.trace());
        if (replayResult instanceof ItfReplay.ReplayResult.Accepted(var trace)) {
            printOverview(itfFile.subjectOf(loadedModel.instance(), trace), groupField, console);
            var rejection =
                    new ExplainedReport(console, loadedModel.compiledModel())
                            .rejectedStep(loadedModel.instance(), trace);
            console.print(new ReportDocument(rejection, List.of(), List.of()));
        }
        console.print(
                new ReplayText(loadedModel.modelName(), loadedModel.instance(), console.outStyle())
                        .lines(replayResult));
        if (replayResult instanceof ItfReplay.ReplayResult.Accepted(var trace)) {
            var timeLimit = new TimeLimit(Plan.DEFAULT.maxTime());
            var suspects = new TerminalSuspects(wantsSuspects, loadedModel, timeLimit, console);
            var subject = suspects.addTo(itfFile.subjectOf(loadedModel.instance(), trace));
            suspects.print(subject);
            if (traceExport.isPresent()) {
                traceExport.get().write(itfFile, subject, loadedModel, console);
            }
            return ExitCode.OK;
        }
        return ExitCode.DIFFERS;
    }
}
