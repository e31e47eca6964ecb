package dev.ironwright.launcher.cli.server;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.invariants.conform.LogReplayer;
import dev.ironwright.invariants.conform.RecentSteps;
import dev.ironwright.invariants.conform.StepLogs;
import dev.ironwright.invariants.conform.UnreadableLogException;
import dev.ironwright.launcher.cli.common.AcceptedDoubts;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.trace.TraceDestination;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.ConformanceJson;
import dev.ironwright.launcher.json.DoubtJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.options.CommandLineBuilder;
import dev.ironwright.reports.text.LineWrapper;
import dev.ironwright.reports.text.TraceText;
import dev.ironwright.runtime.StepLog;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The `conform` command, which validates the step logs of running servers against their model.
public final class ConformCommand implements Command {

    /// The number of final steps to print. `--trace` saves the others too.
    private static final int MAX_PRINTED_STEPS = 5;

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Validates the logs of running hosts against their model, and checks its claims.",
                optionSpecs(),
                List.of("conform steps", "conform steps MyProtocol.java --trace wrong.itf.json"),
                OptionSpecs.positionalParameter(
                        0, "1", "DIR", "the folder that contains each host's log"),
                OptionSpecs.positionalParameter(
                        1,
                        "0..1",
                        OptionSpecs.MODEL_LABEL,
                        "the model (default: the one named in the logs)"));
    }

    private static List<OptionSpec> optionSpecs() {
        return OptionSpecs.listOf(
                OptionSpecs.setBoundOption(),
                OptionSpecs.propertyOption(),
                OptionSpecs.networkOption(),
                OptionSpecs.valueOption(
                        "--app",
                        "FILE",
                        "the Java file of the custom state machine that the hosts ran"),
                OptionSpecs.valueOption(
                        "--trace",
                        "FILE.itf.json",
                        "writes the trace that leads to the mismatch or violation"),
                OptionSpecs.valueOption(
                        "--search-limit",
                        "N",
                        "the number of candidate steps to try when backtracking"
                                + " over partial logs (default: "
                                + LogReplayer.Effort.DEFAULT.searchLimit()
                                + ")"),
                OptionSpecs.valueOption(
                        "--claim-limit",
                        "N",
                        "the number of tuples and packets that a claim may read before it is"
                                + " given up (default: "
                                + LogReplayer.Effort.DEFAULT.claimLimit()
                                + ")"),
                OptionSpecs.flagOption("--no-sampling", "removes the --claim-limit"),
                OptionSpecs.valueOption(
                        "--max-skew",
                        "DURATION",
                        "the largest difference between the hosts' clocks, such as"
                                + " 50ms, or 0 on one machine (default: unlimited)"),
                AcceptedDoubts.option(),
                OutputFile.forceOption(),
                OptionSpecs.formatOption());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) throws IOException {
        var logFolder = Path.of(options.positionalArgument(0).orElseThrow());
        var traceFile = TraceDestination.of(options);
        traceFile.rejectStdoutConflict(options.outputFormat());
        if (!Files.isDirectory(logFolder)) {
            throw CommandFailure.usageError(
                    "no such folder: " + logFolder,
                    "Specify the folder given by `log = FOLDER` in the hosts'" + " configuration.");
        }
        try (var logs = new StepLogs(logFolder, StepLog.ENDING)) {
            return validateLogs(logs, logFolder, options, traceFile, console);
        } catch (UnreadableLogException e) {
            throw CommandFailure.usageError(String.valueOf(e.getMessage()));
        }
    }

    private static ExitCode validateLogs(
            StepLogs logs,
            Path logFolder,
            ParsedOptions options,
            TraceDestination traceFile,
            Console console)
            throws IOException {
        var effort = effort(options);
        var accepted = AcceptedDoubts.of(options);
        var checkedModel = loadModel(logs, options, console);
        var logged = logs.instantiate(checkedModel.instance(), options.nameValuePairs("--set"));
        var conformanceResult = logs.replayToEnd(logged.instance(), effort);
        var doubts = logged.doubtsOf(conformanceResult);
        boolean isInDoubt = !accepted.remaining(doubts).isEmpty();
        var label = resultLabel(conformanceResult, isInDoubt);
        var recentSteps = recentSteps(conformanceResult);
        var instance = recentSteps.map(RecentSteps::instanceWithClients).orElse(logged.instance());
        var loadedModel =
                new LoadedModel(checkedModel.modelName(), checkedModel.compiledModel(), instance);
        loadedModel.warnOfAmbiguities(console);
        boolean needsTrace =
                options.hasOption("--trace") || options.outputFormat() == OutputFormat.JSON;
        var trace =
                recentSteps
                        .filter(_ -> needsTrace)
                        .map(RecentSteps::traceToSave)
                        .map(it ->
                                loadedModel.toItfTrace(
                                        it, label, violatedProperty(conformanceResult)));
        if (options.outputFormat() == OutputFormat.JSON) {
            var json =
                    ConformanceJson.of(
                            loadedModel.modelName(),
                            loadedModel.instance(),
                            label,
                            conformanceResult,
                            trace,
                            DoubtJson.of(doubts, accepted.kinds()));
            console.print(Json.serialize(json));
        } else {
            console.print(
                    resultLines(
                            conformanceResult,
                            isInDoubt,
                            loadedModel,
                            remarks(logged, doubts),
                            logFolder,
                            console));
        }
        var writtenTrace = traceFile.write(trace, console);
        writtenTrace.userMessage().ifPresent(console::printErr);
        return writtenTrace.exitCode() == ExitCode.OK
                ? accepted.exitCode(exitCode(conformanceResult), doubts, console)
                : writtenTrace.exitCode();
    }

    private static LogReplayer.Effort effort(ParsedOptions options) {
        return new LogReplayer.Effort(
                options.positiveLong("--search-limit")
                        .orElse(LogReplayer.Effort.DEFAULT.searchLimit()),
                options.hasOption("--no-sampling")
                        ? Long.MAX_VALUE
                        : options.positiveLong("--claim-limit")
                                .orElse(LogReplayer.Effort.DEFAULT.claimLimit()),
                maxSkewMillis(options));
    }

    /// Unlike a time limit, the skew may be zero.
    private static long maxSkewMillis(ParsedOptions options) {
        return options.stringValue("--max-skew").orElse("").matches("0(ms|s|m|h)?")
                ? 0
                : options.durationValue("--max-skew")
                        .map(Duration::toMillis)
                        .orElse(LogReplayer.Effort.DEFAULT.maxSkewMillis());
    }

    private static Loaded compile(ModelChoice modelChoice, ParsedOptions options) {
        try {
            return modelChoice.compileModel();
        } catch (LoadException e) {
            if (options.positionalArgument(1).isPresent() || !e.isUnknownName()) {
                throw e;
            }
            throw CommandFailure.usageError(
                    "the logs name the model %s, which is not built in"
                            .formatted(modelChoice.modelName()),
                    "Give its source after the folder: ./ironwright conform DIR MODEL.java");
        }
    }

    private static List<String> remarks(StepLogs.LoggedInstance logged, List<Doubt> doubts) {
        // The doubts of an agreement include the assumption.
        return doubts.isEmpty()
                ? logged.assumption().stream().toList()
                : doubts.stream().map(Doubt::text).toList();
    }

    private static LoadedModel loadModel(StepLogs logs, ParsedOptions options, Console console)
            throws IOException {
        var modelChoice =
                new ModelChoice(
                        options.positionalArgument(1).orElseGet(logs::protocolName),
                        options.nameValuePairs("--set"),
                        logs.boundSettings(),
                        options.allValues("--property"),
                        options.networkOverride("--network"),
                        ClassPathOption.parseEntries(options));
        var compiledModel = compile(modelChoice, options);
        if (options.hasOption("--app")) {
            var cacheFolder =
                    GeneratedServers.cache(console.processEnvironment().environmentVariables());
            var appSourceFile = Path.of(options.stringValue("--app").orElseThrow());
            compiledModel =
                    GeneratedServers.cached(compiledModel, cacheFolder)
                            .extend(compiledModel, appSourceFile, cacheFolder);
        }
        return modelChoice.load(compiledModel);
    }

    private static ExitCode exitCode(ConformanceResult conformanceResult) {
        return switch (conformanceResult) {
            case ConformanceResult.Conforms _ -> ExitCode.OK;
            case ConformanceResult.StepMismatch _ -> ExitCode.DIFFERS;
            case ConformanceResult.Inconclusive _ -> ExitCode.LIMIT;
            case ConformanceResult.ClaimViolated it ->
                    it.violation().tuple() instanceof Refinement<?>
                            ? ExitCode.UNREFINED
                            : ExitCode.VIOLATED;
        };
    }

    private static String resultLabel(ConformanceResult conformanceResult, boolean isInDoubt) {
        return switch (conformanceResult) {
            case ConformanceResult.Conforms _ -> isInDoubt ? "inconclusive" : "agrees";
            case ConformanceResult.StepMismatch _ -> "differs";
            case ConformanceResult.Inconclusive _ -> "inconclusive";
            case ConformanceResult.ClaimViolated _ -> "violated";
        };
    }

    private static Optional<String> violatedProperty(ConformanceResult conformanceResult) {
        return conformanceResult instanceof ConformanceResult.ClaimViolated violation
                ? Optional.of(violation.violation().property())
                : Optional.empty();
    }

    private static Optional<RecentSteps> recentSteps(ConformanceResult conformanceResult) {
        return conformanceResult.finding().map(ConformanceResult.Finding::recentSteps);
    }

    private static List<String> resultLines(
            ConformanceResult conformanceResult,
            boolean isInDoubt,
            LoadedModel loadedModel,
            List<String> remarks,
            Path logFolder,
            Console console) {
        var lines = new ArrayList<String>();
        var style = console.outStyle();
        recentSteps(conformanceResult)
                .filter(_ -> !(conformanceResult instanceof ConformanceResult.Inconclusive))
                .map(RecentSteps::trace)
                .ifPresent(trace -> {
                    lines.addAll(lastStepLines(trace, loadedModel, new TraceText(style)));
                    lines.add("");
                });
        var replayStatistics = conformanceResult.coverage();
        lines.addAll(LineWrapper.wrap(countsSentence(replayStatistics), "  "));
        replayStatistics.caveats().forEach(it -> lines.addAll(LineWrapper.wrap(it, "  ")));
        if (conformanceResult instanceof ConformanceResult.StepMismatch mismatch) {
            lines.addAll(candidateLines(mismatch));
        }
        var verdictLine = verdict(conformanceResult, isInDoubt, loadedModel, console);
        lines.addAll(
                LineWrapper.wrap(
                        verdictLine
                                + (remarks.isEmpty() || verdictLine.endsWith(".") ? "" : ".")
                                + remarks.stream().map(" "::concat).collect(Collectors.joining())
                                + conformanceResult.qualifications(),
                        "  "));
        if (!(conformanceResult instanceof ConformanceResult.Conforms)) {
            var command =
                    new CommandLineBuilder("window")
                            .addArgument(loadedModel.modelName())
                            .addArgument(logFolder.toString());
            lines.add("See it in the window: " + command);
        }
        return lines;
    }

    private static String countsSentence(ConformanceResult.CheckCoverage coverage) {
        return "%s of %s replayed; %s checked in %s."
                .formatted(
                        TextFormat.formatCount(coverage.acceptedStepCount(), "step"),
                        TextFormat.formatCount(coverage.hostCount(), "host"),
                        TextFormat.formatCount(coverage.claimCount(), "claim"),
                        coverage.checkedStateCount() == 0
                                ? "the initial state"
                                : TextFormat.formatCount(coverage.checkedStateCount(), "state"));
    }

    private static String verdict(
            ConformanceResult conformanceResult,
            boolean isInDoubt,
            LoadedModel loadedModel,
            Console console) {
        var style = console.outStyle();
        return switch (conformanceResult) {
            case ConformanceResult.Conforms _ ->
                    (isInDoubt ? "Inconclusive: " : style.styleSuccess("Agrees: "))
                            + loadedModel.modelName()
                            + " allows every logged step.";
            case ConformanceResult.StepMismatch it ->
                    style.styleError("Differs: ") + it.logLocation() + ": " + it.problem();
            case ConformanceResult.Inconclusive it -> "Inconclusive: " + it.explanation();
            case ConformanceResult.ClaimViolated(var _, var location, var violation, var _) ->
                    style.styleError("Violated: ")
                            + location
                            + ": "
                            + ModelDescriptions.formatClaimInstance(
                                    violation.tuple(), loadedModel.instance())
                            + " is false after this step.";
        };
    }

    /// Formats the last few steps of a trace. The state before these steps is printed only if
    /// it is the initial state, because a later state would list every packet sent so far.
    private static List<String> lastStepLines(
            Trace trace, LoadedModel loadedModel, TraceText traceText) {
        var steps = trace.transitions();
        int firstPrintedStep = Math.max(0, steps.size() - MAX_PRINTED_STEPS);
        if (firstPrintedStep == 0) {
            return traceText.formatLines(TraceTree.of(trace, loadedModel.instance()));
        }
        var traceSuffix =
                new Trace(
                        steps.get(firstPrintedStep - 1).after(),
                        steps.subList(firstPrintedStep, steps.size()));
        return traceText.formatSuffix(
                TraceTree.of(traceSuffix, loadedModel.instance()), firstPrintedStep);
    }

    private static List<String> candidateLines(ConformanceResult.StepMismatch mismatch) {
        var lines = new ArrayList<String>();
        if (!mismatch.details().isEmpty()) {
            lines.add(
                    "The longest fitting prefix has %s. Candidates for the next step:"
                            .formatted(
                                    TextFormat.formatCount(
                                            mismatch.coverage().acceptedStepCount(), "step")));
            mismatch.details().forEach(it -> lines.addAll(LineWrapper.wrap("- " + it, "  ")));
        }
        return lines;
    }
}
