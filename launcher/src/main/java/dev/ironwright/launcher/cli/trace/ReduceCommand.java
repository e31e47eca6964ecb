package dev.ironwright.launcher.cli.trace;

import com.google.common.base.Joiner;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.reduction.IoEventLog;
import dev.ironwright.invariants.reduction.LiptonReduction;
import dev.ironwright.invariants.reduction.RandomIoInterleaver;
import dev.ironwright.invariants.reduction.ReductionObligation;
import dev.ironwright.invariants.reduction.ReductionReplay;
import dev.ironwright.invariants.reduction.ReductionViolation;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.EventLogJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.ReductionJson;
import dev.ironwright.reports.FileChecksum;
import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.reports.itf.ItfReplay;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.text.LineWrapper;
import dev.ironwright.reports.text.LiptonReductionText;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The `reduce` command, which applies Lipton reduction to reorder a log of send and
/// receive events into atomic host steps.
public final class ReduceCommand implements Command {

    private static final long DEFAULT_SEED = 1;
    private static final String REDUCED_VERDICT = "reduced";
    private static final String REJECTED_VERDICT = "refused";

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Reorders a log of sends and receives into equivalent atomic"
                        + " host steps, or reports the two events that prevent it.",
                OptionSpecs.listOf(
                        OptionSpecs.setBoundOption(),
                        OptionSpecs.networkOption(),
                        OptionSpecs.valueOption(
                                "--seed",
                                "N",
                                "random seed for interleaving a trace's events (default: 1)"),
                        OptionSpecs.valueOption(
                                "--events",
                                "FILE.jsonl",
                                "writes the event log derived from the trace"),
                        OptionSpecs.expectOption(
                                List.of(REDUCED_VERDICT, REJECTED_VERDICT),
                                "refused:RULE also specifies the violated rule"),
                        OutputFile.forceOption(),
                        OptionSpecs.formatOption()),
                List.of("reduce bug.itf.json --seed 7 --events bug.jsonl", "reduce bug.jsonl"),
                OptionSpecs.positionalParameter(
                        0,
                        "1",
                        "FILE",
                        "a trace from check --trace, or a log with one event per line"),
                OptionSpecs.positionalParameter(
                        1,
                        "0..1",
                        OptionSpecs.MODEL_LABEL,
                        "the model (default: the one named in the trace)"));
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) throws IOException {
        validateExpectOption(options);
        var path = options.positionalArgument(0).orElseThrow();
        var fileText = TraceCommand.readTraceText(path);
        if (EventLogJson.isEventLog(fileText)) {
            return reduceAndPrint(parseEventLog(fileText), options, console);
        }
        var file = Path.of(options.positionalArgument(0).orElseThrow());
        return reduceTrace(ItfFile.read(fileText, file), options, console);
    }

    private static IoEventLog parseEventLog(String logText) {
        try {
            return EventLogJson.read(logText);
        } catch (EventLogJson.InvalidEventException e) {
            throw CommandFailure.usageError(
                    String.valueOf(e.getMessage()), "See docs/reference.md for the log format.");
        }
    }

    private static ExitCode reduceTrace(ItfFile itfFile, ParsedOptions options, Console console)
            throws IOException {
        var modelName =
                options.positionalArgument(1)
                        .or(itfFile::modelName)
                        .orElseThrow(() ->
                                CommandFailure.usageError(
                                        "the trace names no model",
                                        "Specify the model after the file name."));
        var loadedModel =
                ModelOfFile.load(
                        TraceCommand.modelChoice(modelName, itfFile, options), List.of(), options);
        var trace = replayTrace(loadedModel, itfFile);
        var network = loadedModel.instance().setup().network();
        var unsupportedReason = RandomIoInterleaver.unsupportedReason(trace, network);
        if (unsupportedReason.isPresent()) {
            throw CommandFailure.usageError(
                    "the trace cannot be reduced: " + unsupportedReason.get(),
                    "Use a model whose hosts communicate only by messages.");
        }
        var seed = options.longValue("--seed").orElse(DEFAULT_SEED);
        var eventLog = RandomIoInterleaver.interleave(trace, network, new SplittableRandom(seed));
        if (options.stringValue("--events").isPresent()) {
            var eventLogText = Joiner.on("\n").join(EventLogJson.toJsonLines(eventLog)) + "\n";
            OutputFile.of("--events", options.stringValue("--events").get(), eventLogText, options)
                    .write(FileChecksum.insertIntoJson("{", eventLogText));
        }
        if (new ReductionReplay(loadedModel.instance())
                .replayReordered(trace, LiptonReduction.reduce(eventLog).atomicSteps())
                .isEmpty()) {
            throw new IllegalStateException("the model rejects the reduced steps for seed " + seed);
        }
        return reduceAndPrint(eventLog, options, console);
    }

    private static Trace replayTrace(LoadedModel loadedModel, ItfFile file) {
        return switch (new ItfReplay(loadedModel.instance()).replay(file.trace())) {
            case ItfReplay.ReplayResult.Accepted(var trace) -> trace;
            case ItfReplay.ReplayResult.NoMatchingInitialState _,
                    ItfReplay.ReplayResult.Rejected _ ->
                    throw CommandFailure.usageError(
                            "the trace does not match the model " + loadedModel.modelName(),
                            "Run ./ironwright trace FILE to see which step differs.");
        };
    }

    private static ExitCode reduceAndPrint(
            IoEventLog eventLog, ParsedOptions options, Console console) {
        var inputPath = options.positionalArgument(0).orElseThrow();
        var reductionText = new LiptonReductionText(console.outStyle());
        var isJsonFormat = options.outputFormat() == OutputFormat.JSON;
        var violation = ReductionObligation.findViolation(eventLog);
        if (violation.isPresent()) {
            console.print(
                    isJsonFormat
                            ? List.of(
                                    Json.serialize(
                                            ReductionJson.of(inputPath, eventLog, violation.get())))
                            : reductionText.formatLines(violation.get()));
            var verdict = REJECTED_VERDICT + ":" + violation.get().rule().label();
            return exitCode(verdict, ExitCode.ASSUMPTION, options, console);
        }
        var reduction = LiptonReduction.reduce(eventLog);
        if (isJsonFormat) {
            console.print(Json.serialize(ReductionJson.of(inputPath, eventLog, reduction)));
            return exitCode(REDUCED_VERDICT, ExitCode.OK, options, console);
        }
        console.print(reductionText.formatLines(eventLog, reduction));
        console.print("");
        console.print(LineWrapper.wrap(reductionText.summarySentence(eventLog, reduction), "  "));
        return exitCode(REDUCED_VERDICT, ExitCode.OK, options, console);
    }

    private static void validateExpectOption(ParsedOptions options) {
        var ruleVerdicts =
                Arrays.stream(ReductionViolation.Rule.values())
                        .map(rule -> REJECTED_VERDICT + ":" + rule.label());
        var validVerdicts =
                Stream.concat(Stream.of(REDUCED_VERDICT, REJECTED_VERDICT), ruleVerdicts).toList();
        options.stringValue("--expect")
                .filter(expectedVerdict -> !validVerdicts.contains(expectedVerdict))
                .ifPresent(expectedVerdict -> {
                    throw OptionException.invalidValue(
                            "--expect", expectedVerdict, String.join(", ", validVerdicts));
                });
    }

    /// Returns `defaultExitCode` if `--expect` was not given, and otherwise an exit code that
    /// shows whether the verdict is the expected one.
    ///
    /// @param verdict `reduced` if the reduction succeeded, or `refused:` followed by the name
    /// of the rule that prevented it
    private static ExitCode exitCode(
            String verdict, ExitCode defaultExitCode, ParsedOptions options, Console console) {
        var expectedVerdict = options.stringValue("--expect");
        if (expectedVerdict.isEmpty()) {
            return defaultExitCode;
        }
        if (verdict.equals(expectedVerdict.get())
                || verdict.startsWith(expectedVerdict.get() + ":")) {
            return ExitCode.OK;
        }
        console.printErr(
                LineWrapper.wrap(
                        "Expected the verdict %s, but found %s."
                                .formatted(expectedVerdict.get(), verdict),
                        "  "));
        return ExitCode.UNEXPECTED;
    }
}
