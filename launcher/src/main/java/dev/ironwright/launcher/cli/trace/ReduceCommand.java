package dev.ironwright.launcher.cli.trace;

import com.google.common.base.Joiner;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.itf.ItfFile;
import dev.ironwright.invariants.itf.ItfReplay;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.invariants.reduction.EventLog;
import dev.ironwright.invariants.reduction.Interleaving;
import dev.ironwright.invariants.reduction.LiptonReduction;
import dev.ironwright.invariants.reduction.Obligation;
import dev.ironwright.invariants.reduction.ReductionReplay;
import dev.ironwright.invariants.reduction.ReductionViolation;
import dev.ironwright.invariants.report.FileChecksum;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.invariants.report.text.ReductionText;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.EventLogJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.ReductionJson;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The `reduce` command, which applies Lipton reduction to reorder a log of send and receive
/// events into atomic host steps.
public final class ReduceCommand implements Command {

    private static final long SEED = 1;
    private static final String REDUCED = "reduced";
    private static final String REFUSED = "refused";

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Reorders a log of sends and receives into equivalent atomic"
                                + " host steps, or reports the two events that prevent it.",
                        Options.list(
                                Options.set(),
                                Options.network(),
                                Options.value(
                                        "--seed",
                                        "N",
                                        "random seed for interleaving a trace's events"
                                                + " (default: 1)"),
                                Options.value(
                                        "--events",
                                        "FILE.jsonl",
                                        "writes the event log derived from the trace"),
                                Options.choice(
                                        "--expect",
                                        List.of(REDUCED, REFUSED),
                                        "exits with status 0 if this is the verdict,"
                                                + " otherwise 19;",
                                        "refused:RULE also specifies the violated rule"),
                                OutputFile.forceOption(),
                                Options.format()),
                        List.of(
                                "reduce bug.itf.json --seed 7 --events bug.jsonl",
                                "reduce bug.jsonl"))
                .addPositional(
                        Options.parameter(
                                0,
                                "1",
                                "FILE",
                                "a trace from check --trace, or a log with one event per line"))
                .addPositional(
                        Options.parameter(
                                1,
                                "0..1",
                                Options.MODEL,
                                "the model (default: the one named in the trace)"));
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) throws IOException {
        checkExpected(options);
        var path = options.parameter(0).orElseThrow();
        var text = TraceCommand.read(path);
        if (EventLogJson.isEventLog(text)) {
            return reduce(read(text), options, console);
        }
        return reduceTrace(ItfFile.read(text), options, console);
    }

    private static EventLog read(String text) {
        try {
            return EventLogJson.read(text);
        } catch (EventLogJson.UnreadableException e) {
            throw Failure.refused(
                    String.valueOf(e.getMessage()), "See docs/analysis.md for the log format.");
        }
    }

    private static ExitCode reduceTrace(ItfFile file, ParsedOptions options, Console console)
            throws IOException {
        var modelName =
                options.parameter(1)
                        .or(() -> TraceCommand.modelOf(options.parameter(0).orElseThrow(), file))
                        .orElseThrow(() ->
                                Failure.refused(
                                        "the trace names no model",
                                        "Specify the model after the file name."));
        var loadedModel = TraceCommand.choice(modelName, file, options).load();
        var trace = replay(loadedModel, file);
        var network = loadedModel.instance().setup().network();
        var refusal = Interleaving.refusal(trace, network);
        if (refusal.isPresent()) {
            throw Failure.refused(
                    "the trace cannot be reduced: " + refusal.get(),
                    "Use a model whose hosts communicate only by messages.");
        }
        var seed = options.seed("--seed").orElse(SEED);
        var log = Interleaving.of(trace, network, new SplittableRandom(seed));
        if (options.text("--events").isPresent()) {
            var lines = Joiner.on("\n").join(EventLogJson.lines(log)) + "\n";
            OutputFile.of("--events", options.text("--events").get(), lines, options)
                    .write(FileChecksum.inJson("{", lines));
        }
        if (new ReductionReplay(loadedModel.instance())
                .of(trace, LiptonReduction.of(log).steps())
                .isEmpty()) {
            throw new IllegalStateException("the model rejects the reduced steps for seed " + seed);
        }
        return reduce(log, options, console);
    }

    private static Trace replay(LoadedModel loadedModel, ItfFile file) {
        return switch (new ItfReplay(loadedModel.instance()).follow(file.story())) {
            case ItfReplay.Answer.Accepted(var trace) -> trace;
            case ItfReplay.Answer.NoSuchStart _, ItfReplay.Answer.Refused _ ->
                    throw Failure.refused(
                            "the trace does not match the model " + loadedModel.spec(),
                            "Run ./ironwright trace FILE to see which step differs.");
        };
    }

    private static ExitCode reduce(EventLog log, ParsedOptions options, Console console) {
        var file = options.parameter(0).orElseThrow();
        var text = new ReductionText(console.style());
        var json = options.format() == Format.JSON;
        var violation = Obligation.breach(log);
        if (violation.isPresent()) {
            console.print(
                    json
                            ? List.of(Json.write(ReductionJson.of(file, log, violation.get())))
                            : text.lines(violation.get()));
            var verdict = REFUSED + ":" + violation.get().rule().label();
            return exitCode(verdict, ExitCode.ASSUMPTION, options, console);
        }
        var reduced = LiptonReduction.of(log);
        if (json) {
            console.print(Json.write(ReductionJson.of(file, log, reduced)));
            return exitCode(REDUCED, ExitCode.OK, options, console);
        }
        console.print(text.lines(log, reduced));
        console.print("");
        console.print(LineWrapper.fold(text.sentence(log, reduced), "  "));
        return exitCode(REDUCED, ExitCode.OK, options, console);
    }

    private static void checkExpected(ParsedOptions options) {
        var rules =
                Arrays.stream(ReductionViolation.Rule.values())
                        .map(rule -> REFUSED + ":" + rule.label());
        var validVerdicts = Stream.concat(Stream.of(REDUCED, REFUSED), rules).toList();
        options.text("--expect")
                .filter(expectedVerdict -> !validVerdicts.contains(expectedVerdict))
                .ifPresent(expectedVerdict -> {
                    throw OptionException.noSuchValue(
                            "--expect", expectedVerdict, String.join(", ", validVerdicts));
                });
    }

    /// Returns the exit code, comparing the verdict with `--expect` if that was given.
    ///
    /// @param verdict `reduced`, or `refused:RULE` with the violated rule
    private static ExitCode exitCode(
            String verdict, ExitCode defaultCode, ParsedOptions options, Console console) {
        var expectedVerdict = options.text("--expect");
        if (expectedVerdict.isEmpty()) {
            return defaultCode;
        }
        if (verdict.equals(expectedVerdict.get())
                || verdict.startsWith(expectedVerdict.get() + ":")) {
            return ExitCode.OK;
        }
        console.printErr(
                LineWrapper.fold(
                        "Expected the verdict %s, but found %s."
                                .formatted(expectedVerdict.get(), verdict),
                        "  "));
        return ExitCode.UNEXPECTED;
    }
}
