package dev.ironwright.launcher.cli.server;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.invariants.conform.Logs;
import dev.ironwright.invariants.conform.RecentSteps;
import dev.ironwright.invariants.conform.UnreadableLogException;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.StateDifference;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.invariants.report.text.TraceText;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.trace.TraceFile;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.ConformanceJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.runtime.StepLog;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The `conform` command, which validates the step logs of running servers against their model.
public final class ConformCommand implements Command {

    /// The number of final steps to print. `--trace` saves the others too.
    private static final int PRINTED_STEPS = 5;

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Validates the logs of running hosts against their model, and"
                                + " checks its claims.",
                        Options.list(
                                Options.set(),
                                Options.network(),
                                Options.value(
                                        "--app",
                                        "FILE",
                                        "the Java file of the custom state machine"
                                                + " that the hosts ran"),
                                Options.value(
                                        "--trace",
                                        "FILE.itf.json",
                                        "writes the trace that leads to the mismatch"
                                                + " or violation"),
                                OutputFile.forceOption(),
                                Options.format()),
                        List.of(
                                "conform steps",
                                "conform steps MyProtocol.java --trace wrong.itf.json"))
                .addPositional(
                        Options.parameter(
                                0, "1", "DIR", "the folder that contains each host's log"))
                .addPositional(
                        Options.parameter(
                                1,
                                "0..1",
                                Options.MODEL,
                                "the model (default: the one named in the logs)"));
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) throws IOException {
        var folder = Path.of(options.parameter(0).orElseThrow());
        var file = TraceFile.of(options);
        file.rejectStdoutConflict(options.format());
        if (!Files.isDirectory(folder)) {
            throw Failure.refused(
                    "no such folder: " + folder,
                    "Specify the folder given by `log = FOLDER` in the hosts'" + " configuration.");
        }
        try (var logs = new Logs(folder, StepLog.ENDING)) {
            return validate(logs, folder, options, file, console);
        } catch (UnreadableLogException e) {
            throw Failure.refused(String.valueOf(e.getMessage()));
        }
    }

    private static ExitCode validate(
            Logs logs, Path folder, ParsedOptions options, TraceFile file, Console console)
            throws IOException {
        var fullModel = load(logs, options, console);
        var claims = logs.checkableClaims(fullModel.instance());
        var checkedModel = fullModel.claiming(claims, options.network("--network"));
        var result = logs.follow(checkedModel.instance());
        var recentSteps = recentSteps(result);
        var instance = recentSteps.map(RecentSteps::instance).orElse(checkedModel.instance());
        var loadedModel = new LoadedModel(checkedModel.spec(), checkedModel.loaded(), instance);
        var trace =
                recentSteps
                        .map(RecentSteps::trace)
                        .map(it -> loadedModel.trace(it, label(result), violatedProperty(result)));
        if (options.format() == Format.JSON) {
            var json =
                    ConformanceJson.of(
                            loadedModel.spec(),
                            loadedModel.instance(),
                            label(result),
                            result,
                            trace);
            console.print(Json.write(json));
        } else {
            console.print(lines(result, loadedModel, claims.size(), folder, console));
        }
        var writtenTrace = file.write(trace, console);
        writtenTrace.note().ifPresent(console::printErr);
        return writtenTrace.exit() == ExitCode.OK ? exitCode(result) : writtenTrace.exit();
    }

    private static LoadedModel load(Logs logs, ParsedOptions options, Console console)
            throws IOException {
        var choice =
                new ModelChoice(
                        options.parameter(1).orElseGet(logs::protocol),
                        options.settings("--set"),
                        logs.settings(),
                        List.of(),
                        options.network("--network"),
                        ClassPathOption.of(options));
        var loaded = choice.loaded();
        if (options.has("--app")) {
            var cache = GeneratedServers.cache(console.processEnvironment().environment());
            var source = Path.of(options.text("--app").orElseThrow());
            loaded = GeneratedServers.cached(loaded, cache).extend(loaded, source, cache);
        }
        var loadedModel = choice.load(loaded);
        var settings = new LinkedHashMap<>(choice.suggested());
        settings.putAll(choice.settings());
        var counts = logs.counts(loadedModel.loaded().model(), settings);
        if (counts.isEmpty()) {
            return loadedModel;
        }
        settings.putAll(counts);
        return new ModelChoice(
                        choice.spec(),
                        settings,
                        Map.of(),
                        List.of(),
                        choice.network(),
                        choice.classPath())
                .load(loaded);
    }

    private static ExitCode exitCode(ConformanceResult result) {
        return switch (result) {
            case ConformanceResult.Agrees _ -> ExitCode.OK;
            case ConformanceResult.Differs _ -> ExitCode.DIFFERS;
            case ConformanceResult.Violated _ -> ExitCode.VIOLATED;
        };
    }

    private static String label(ConformanceResult result) {
        return switch (result) {
            case ConformanceResult.Agrees _ -> "agrees";
            case ConformanceResult.Differs _ -> "differs";
            case ConformanceResult.Violated _ -> "violated";
        };
    }

    private static Optional<String> violatedProperty(ConformanceResult result) {
        return result instanceof ConformanceResult.Violated violated
                ? Optional.of(violated.violation().property())
                : Optional.empty();
    }

    private static Optional<RecentSteps> recentSteps(ConformanceResult result) {
        return switch (result) {
            case ConformanceResult.Agrees _ -> Optional.empty();
            case ConformanceResult.Differs differs -> Optional.of(differs.way());
            case ConformanceResult.Violated violated -> Optional.of(violated.way());
        };
    }

    private static List<String> lines(
            ConformanceResult result,
            LoadedModel loadedModel,
            int claims,
            Path folder,
            Console console) {
        var lines = new ArrayList<String>();
        var style = console.style();
        recentSteps(result)
                .map(RecentSteps::trace)
                .ifPresent(trace -> {
                    lines.addAll(lastSteps(trace, loadedModel, new TraceText(style)));
                    lines.add("");
                });
        var extent = result.extent();
        lines.addAll(
                LineWrapper.fold(
                        "%s of %s replayed; %s checked in %s."
                                .formatted(
                                        Words.count(extent.steps(), "step"),
                                        Words.count(extent.hosts(), "host"),
                                        Words.count(claims, "claim"),
                                        Words.count(extent.asked(), "state")),
                        "  "));
        if (!extent.slow().isEmpty()) {
            lines.addAll(
                    LineWrapper.fold(
                            "Claims skipped in the last states, because they are too"
                                    + " slow with this many packets: "
                                    + String.join(", ", extent.slow()),
                            "  "));
        }
        var verdictLine =
                switch (result) {
                    case ConformanceResult.Agrees _ ->
                            style.good("Agrees: ")
                                    + loadedModel.spec()
                                    + " allows every logged step.";
                    case ConformanceResult.Differs(var _, var location, var mismatch, var _) ->
                            style.bad("Differs: ") + location + ": " + mismatch;
                    case ConformanceResult.Violated(var _, var location, var violation, var _) ->
                            style.bad("Violated: ")
                                    + location
                                    + ": "
                                    + ModelWords.tuple(violation.tuple(), loadedModel.instance())
                                    + " is false after this step.";
                };
        lines.addAll(LineWrapper.fold(verdictLine, "  "));
        if (!(result instanceof ConformanceResult.Agrees)) {
            lines.add(
                    "See it in the window: ./ironwright window %s %s"
                            .formatted(loadedModel.spec(), folder));
        }
        return lines;
    }

    /// Formats the last few steps of a trace. The starting state is printed only if the whole
    /// trace is shown, because a later state would list every packet sent so far.
    private static List<String> lastSteps(Trace trace, LoadedModel loadedModel, TraceText text) {
        var steps = trace.transitions();
        int firstPrintedStep = Math.max(0, steps.size() - PRINTED_STEPS);
        if (firstPrintedStep == 0) {
            return text.lines(TraceTree.of(trace, loadedModel.instance()));
        }
        var traceSuffix =
                new Trace(
                        steps.get(firstPrintedStep - 1).after(),
                        steps.subList(firstPrintedStep, steps.size()));
        var tree = TraceTree.of(traceSuffix, loadedModel.instance());
        var lines = new ArrayList<String>();
        for (int i = 0; i < tree.later().size(); i++) {
            var step = tree.later().get(i);
            lines.addAll(text.step(TraceTree.number(firstPrintedStep + i + 1), step.event()));
            lines.addAll(text.changes(StateDifference.between(tree.before(i), step.after())));
        }
        return lines;
    }
}
