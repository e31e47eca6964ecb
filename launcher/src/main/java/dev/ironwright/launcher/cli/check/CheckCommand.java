package dev.ironwright.launcher.cli.check;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.store.FingerprintSet;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.launcher.cli.common.AcceptedDoubts;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TerminalSuspects;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.cli.trace.ScenarioFile;
import dev.ironwright.launcher.cli.trace.SearchTraces;
import dev.ironwright.launcher.cli.trace.StartState;
import dev.ironwright.launcher.cli.trace.TraceDestination;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.text.ProgressText;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.operations.check.SymmetryHint;
import dev.ironwright.reports.ExpectedVerdict;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.CheckDoubts;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The `check` command, which checks a model's claims in every reachable state.
public final class CheckCommand implements Command {

    static final String SUMMARY =
            "Model-checks a protocol: checks its claims in every state within the bounds.";

    @Override
    public CommandSpec commandSpec() {
        var options =
                OptionSpecs.listOf(
                        OptionSpecs.setBoundOption(),
                        OptionSpecs.propertyOption(),
                        OptionSpecs.lemmasOption(),
                        OptionSpecs.networkOption(),
                        OptionSpecs.deadlockOption(),
                        OptionSpecs.choiceOption(
                                "--symmetry",
                                List.of("auto", "on", "off"),
                                "symmetry reduction: merges states that differ only by",
                                "swapping interchangeable hosts or values;",
                                "auto: enabled for large models that declare symmetry"),
                        OptionSpecs.searchOrderOption(),
                        OptionSpecs.valueOption(
                                "--goal",
                                "NAME",
                                "only searches for a shortest trace to this goal"),
                        OptionSpecs.startStateOption(),
                        partialOrderOption(),
                        OptionSpecs.randomSearchOption(),
                        OptionSpecs.seedOption(),
                        OptionSpecs.workersOption(),
                        OptionSpecs.maxDepthOption(),
                        OptionSpecs.maxStatesOption(),
                        OptionSpecs.maxTimeOption(),
                        OptionSpecs.expectOption(
                                ExpectedVerdict.verdictLabels(),
                                "violated:NAME also specifies the claim"),
                        AcceptedDoubts.option(),
                        OptionSpecs.reportFormatOption(),
                        OptionSpecs.traceFileOption(),
                        OptionSpecs.scenarioFileOption(
                                "writes the counterexample as a scenario to edit"),
                        OutputFile.forceOption(),
                        OptionSpecs.flagOption(
                                "--keep-going", "reports a counterexample to every violated claim"),
                        OptionSpecs.flagOption(
                                "--coverage", "prints which actions and claims were exercised"),
                        TerminalSuspects.option(),
                        OptionSpecs.flagOption(
                                ModelWatcher.OPTION, "checks again whenever a source is saved"),
                        OptionSpecs.clusterOption(),
                        OptionSpecs.partitionsOption());
        var command =
                OptionSpecs.commandSpec(
                        SUMMARY,
                        OptionSpecs.withStorageOptions(options),
                        List.of(
                                "check two-phase-commit --set resourceManagers=5",
                                "check paxos:forgets-vote --expect violated --trace bug.itf.json",
                                "check MyProtocol.java --max-time 60s --format json"),
                        OptionSpecs.modelParameter());
        return CheckHelp.grouped(command);
    }

    private static OptionSpec partialOrderOption() {
        return OptionSpecs.choiceOption(
                "--por",
                List.of("auto", "on", "off"),
                "partial-order reduction: prunes redundant interleavings;",
                "auto: enabled for large models");
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) {
        if (parsedOptions.hasOption(ModelWatcher.OPTION)) {
            return new ModelWatcher(ModelWatcher.Activity.CHECK, parsedOptions, console)
                    .repeat(
                            CheckArguments.of(parsedOptions).modelChoice(),
                            () -> run(CheckArguments.of(parsedOptions), parsedOptions, console));
        }
        if (ClusterProcess.needsChildJvm(parsedOptions)) {
            return new ClusterProcess(console).run("check", parsedOptions);
        }
        return run(
                CheckArguments.of(parsedOptions).withCheckpointOption(parsedOptions),
                parsedOptions,
                console);
    }

    public static ExitCode run(
            CheckArguments checkArguments, ParsedOptions parsedOptions, Console console) {
        checkArguments.traceFile().rejectStdoutConflict(parsedOptions.outputFormat());
        var timeLimit = new TimeLimit(checkArguments.searchPlan().maxTime());
        var loadedModel = loadModel(checkArguments, timeLimit, parsedOptions, console);
        if (loadedModel.isEmpty()) {
            return ExitCode.OK;
        }
        checkArguments.rejectUndeclaredSymmetry(loadedModel.get().instance());
        if (parsedOptions.stringValue("--goal").isPresent()) {
            return new GoalSearch(
                            checkArguments.withMaxTime(timeLimit.timeLeft()),
                            loadedModel.get(),
                            parsedOptions)
                    .run(console);
        }
        return checkAndReport(
                new CheckRun(
                        checkArguments.forVariant(loadedModel.get(), parsedOptions),
                        loadedModel.get(),
                        timeLimit,
                        parsedOptions,
                        false),
                console);
    }

    /// The arguments, loaded model and time limit of one check.
    record CheckRun(
            CheckArguments checkArguments,
            LoadedModel loadedModel,
            TimeLimit timeLimit,
            ParsedOptions parsedOptions,
            boolean checksOnlyLiveness) {}

    /// Runs the check, prints the result, and writes the requested files.
    static ExitCode checkAndReport(CheckRun checkRun, Console console) {
        var checkArguments = checkRun.checkArguments;
        var loadedModel = checkRun.loadedModel;
        var scenarioFile = ScenarioFile.of(checkRun.parsedOptions);
        var accepted = AcceptedDoubts.of(checkRun.parsedOptions);
        checkArguments
                .expectedVerdict()
                .ifPresent(expectation ->
                        expectation.requireDeclaredProperty(loadedModel.compiledModel().model()));
        CheckpointArguments.announceRecheck(
                loadedModel.instance(), checkArguments.searchPlan(), console);
        var output = createOutput(checkRun, console);
        output.beforeSearch(loadedModel, checkArguments);
        checkArguments.discardCheckpointIfForced(checkRun.parsedOptions);
        var searchResult = runSearch(checkRun, console);
        var report = searchResult.report();
        var traces = new SearchTraces(loadedModel, report.verdict(), searchResult.stalls());
        boolean needsItfTrace =
                !(output instanceof CheckTextOutput
                        && checkArguments.traceFile() instanceof TraceDestination.NotSaved);
        var trace = needsItfTrace ? traces.counterexampleItf() : Optional.<JsonObject>empty();
        var closestGoalTrace =
                searchResult.goalObstacles().stream().findFirst().map(loadedModel::goalTraceItf);
        var writtenTrace =
                checkArguments
                        .traceFile()
                        .write(trace.or(() -> closestGoalTrace).or(traces::suspicionItf), console);
        var additionalTraces =
                new AdditionalViolations(loadedModel, report)
                        .writeTraces(checkArguments.traceFile(), console);
        var traceNotes =
                Stream.concat(Stream.of(writtenTrace), additionalTraces.stream())
                        .flatMap(it -> it.userMessage().stream());
        output.printResult(
                loadedModel,
                searchResult,
                trace,
                traceNotes.reduce((joinedNotes, nextNote) -> joinedNotes + "\n  " + nextNote));
        checkArguments.warnIfCheckpointLost(console);
        var scenarioExitCode =
                scenarioFile.write(() -> traces.scenario(checkArguments.rerunCommand()), console);
        var commandExitCode =
                Stream.concat(
                                Stream.of(writtenTrace.exitCode(), scenarioExitCode),
                                additionalTraces.stream()
                                        .map(TraceDestination.WriteResult::exitCode))
                        .filter(exitCode -> exitCode != ExitCode.OK)
                        .findFirst()
                        .orElseGet(() -> exitCode(checkRun, searchResult, accepted, console));
        output.afterResult(report.verdict());
        return commandExitCode;
    }

    private static ExitCode exitCode(
            CheckRun checkRun, LivenessReport result, AcceptedDoubts accepted, Console console) {
        var verdict = result.report().verdict();
        var exitCode = ExitCode.of(verdict, checkRun.checkArguments.expectedVerdict(), console);
        // An incomplete search succeeds only if that weaker verdict is expected.
        return verdict instanceof Verdict.HoldsWithin
                ? exitCode
                : accepted.exitCode(
                        exitCode,
                        CheckDoubts.of(
                                checkRun.loadedModel.compiledModel(),
                                result,
                                checkRun.parsedOptions.hasOption("--from")),
                        console);
    }

    /// Runs the search with the time limit reduced by the time spent loading the model. The
    /// returned report still shows the limit that the user set.
    private static LivenessReport runSearch(CheckRun checkRun, Console console) {
        var instance = checkRun.loadedModel.instance();
        var startTrace = StartState.of(checkRun.parsedOptions).map(it -> it.replayPrefix(instance));
        var searchPlan =
                checkRun.checkArguments.withMaxTime(checkRun.timeLimit.timeLeft()).searchPlan();
        var sparkMaster = checkRun.parsedOptions.searchOptions().clusterOptions();
        var livenessClaims = ModelDescriptions.livenessNames(instance.model());
        if (!checkRun.checksOnlyLiveness
                && !livenessClaims.isEmpty()
                && (startTrace.isPresent() || sparkMaster.isPresent())) {
            var conflictingOption = startTrace.isPresent() ? "--from" : "--cluster";
            throw CommandFailure.usageError(
                    "%s does not support liveness claims: %s"
                            .formatted(conflictingOption, TextFormat.joinWithAnd(livenessClaims)),
                    "Omit %s, or select other claims with --property.".formatted(conflictingOption)
                            + (startTrace.isPresent()
                                    ? " The liveness command supports --from."
                                    : ""));
        }
        var seededCheck =
                new ModelCheck(instance, searchPlan, startTrace, sparkMaster)
                        .withSeed(checkRun.parsedOptions.seedOrRandom());
        var modelCheck =
                checkRun.checksOnlyLiveness && startTrace.isPresent()
                        ? seededCheck.withLivenessAfterTrace()
                        : seededCheck;
        var searchControl = new Control();
        var searchResult =
                TerminalRunner.run(
                        console,
                        searchControl,
                        progressLine ->
                                modelCheck
                                        .withSuspicionListener(
                                                TerminalRunner.suspicionPrinter(
                                                        instance, progressLine))
                                        .runAndAdvise(
                                                searchControl,
                                                new ProgressText(
                                                        progressLine,
                                                        SymmetryHint.of(instance, searchPlan)),
                                                checkRun.checkArguments::acceptsRandomFinding));
        var requestedPlan =
                checkRun.checkArguments
                        .searchPlan()
                        .withWorkers(searchResult.report().plan().workers());
        return searchResult.withReport(searchResult.report().withPlan(requestedPlan));
    }

    /// Loads the model. If the model is invalid and the user passed `--expect error`, prints
    /// the error and returns empty instead of throwing.
    private static Optional<LoadedModel> loadModel(
            CheckArguments checkArguments,
            TimeLimit timeLimit,
            ParsedOptions parsedOptions,
            Console console) {
        try {
            return Optional.of(
                    timeLimit.loadWithinLimit(
                            () -> checkArguments.modelChoice().loadWithLemmas(parsedOptions),
                            FingerprintSet::linkNativeFunctions));
        } catch (RuntimeException e) {
            if (FailureReport.printIfExpected(
                    e, checkArguments.expectedVerdict(), parsedOptions, console)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static CheckOutput createOutput(CheckRun checkRun, Console console) {
        var options = checkRun.parsedOptions;
        var reportConsole =
                checkRun.checkArguments.traceFile().isStandardOutput()
                        ? console.redirectedToErr()
                        : console;
        var suspects =
                TerminalSuspects.of(
                        options, checkRun.loadedModel, checkRun.timeLimit, reportConsole);
        if (options.outputFormat() == OutputFormat.JSON) {
            return new CheckJsonOutput(console, options, suspects);
        }
        if (options.outputFormat().isCiReport()) {
            return new CiReportOutput(console, options.outputFormat(), options);
        }
        return new CheckTextOutput(reportConsole, options, suspects);
    }
}
