package dev.ironwright.launcher.cli.check;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.internal.check.ModelCheck;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.report.Expectation;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.cli.trace.ScenarioFile;
import dev.ironwright.launcher.cli.trace.StartState;
import dev.ironwright.launcher.cli.trace.TraceFile;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.text.ProgressText;

import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The `check` command, which checks a model's claims in every reachable state.
public final class CheckCommand implements Command {

    static final String SUMMARY =
            "Model-checks a protocol: checks its claims in every state within the bounds.";

    @Override
    public CommandSpec spec() {
        var options =
                Options.list(
                        Options.set(),
                        Options.property(),
                        Options.network(),
                        Options.deadlock(),
                        Options.choice(
                                "--symmetry",
                                List.of("auto", "on", "off"),
                                "symmetry reduction: merges states that differ only by",
                                "swapping interchangeable hosts or values;",
                                "auto: enabled for large models that declare symmetry"),
                        Options.search(),
                        Options.value(
                                "--goal",
                                "NAME",
                                "only searches for a shortest trace to this goal"),
                        Options.from(),
                        Options.choice(
                                "--por",
                                List.of("auto", "on", "off"),
                                "partial-order reduction: prunes redundant interleavings;",
                                "auto: enabled for large models"),
                        Options.workers(),
                        Options.value("--max-depth", "N", "limits the search depth to N"),
                        Options.value("--max-states", "N", "stops after N distinct states"),
                        Options.value(
                                "--max-time", "TIME", "time limit, such as 500ms, 60s, 5m or 1h"),
                        Options.choice(
                                "--expect",
                                Expectation.labels(),
                                "exits with status 0 if this is the verdict, otherwise 19;",
                                "violated:NAME also specifies the claim"),
                        Options.choice(
                                "--format",
                                List.of("text", "json", "junit", "sarif"),
                                "json: prints a single JSON object to standard output;",
                                "junit, sarif: a report for continuous integration"),
                        Options.trace(),
                        Options.scenario("writes the counterexample as a scenario to edit"),
                        OutputFile.forceOption(),
                        Options.flag(
                                "--keep-going", "reports a counterexample to every violated claim"),
                        Options.flag(
                                "--coverage", "prints which actions and claims were exercised"),
                        Options.cluster(),
                        Options.partitions());
        return Options.spec(
                        SUMMARY,
                        Options.withStorage(options),
                        List.of(
                                "check two-phase-commit --set resourceManagers=5",
                                "check paxos:forgets-vote --expect violated --trace bug.itf.json",
                                "check MyProtocol.java --max-time 60s --format json"))
                .addPositional(Options.model());
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) {
        if (ClusterProcess.isNeeded(parsedOptions)) {
            return new ClusterProcess(console).run("check", parsedOptions);
        }
        return run(
                CheckArguments.of(parsedOptions).withCheckpointOption(parsedOptions),
                parsedOptions,
                console);
    }

    public static ExitCode run(
            CheckArguments request, ParsedOptions parsedOptions, Console console) {
        request.trace().rejectStdoutConflict(parsedOptions.format());
        var limit = new TimeLimit(request.plan().maxTime());
        var loadedModel = load(request, limit, parsedOptions, console);
        if (loadedModel.isEmpty()) {
            return ExitCode.OK;
        }
        request.rejectUndeclaredSymmetry(loadedModel.get().instance());
        if (parsedOptions.text("--goal").isPresent()) {
            return new GoalSearch(
                            request.withMaxTime(limit.timeLeft()), loadedModel.get(), parsedOptions)
                    .run(console);
        }
        return check(
                new Run(
                        request.forVariant(loadedModel.get(), parsedOptions),
                        loadedModel.get(),
                        limit,
                        parsedOptions),
                console);
    }

    /// The arguments, loaded model and time limit of one check.
    record Run(
            CheckArguments request,
            LoadedModel loadedModel,
            TimeLimit timeLimit,
            ParsedOptions parsed) {}

    /// Runs the check, prints the result, and writes the requested files.
    static ExitCode check(Run run, Console console) {
        var request = run.request;
        var loadedModel = run.loadedModel;
        var scenarioFile = ScenarioFile.of(run.parsed);
        request.expectation().ifPresent(e -> e.checkAgainst(loadedModel.loaded().model()));
        CheckpointArguments.announceRecheck(loadedModel.instance(), request.plan(), console);
        var output = output(run.parsed, console, request.trace());
        output.begin(loadedModel, request);
        request.discardForced(run.parsed);
        var searchResult = search(run, console);
        var report = searchResult.report();
        var trace = loadedModel.trace(report.verdict());
        var closestTrace =
                searchResult.obstacles().stream().findFirst().map(loadedModel::goalTrace);
        var writtenTrace = request.trace().write(trace.or(() -> closestTrace), console);
        var additionalTraces =
                new AdditionalViolations(loadedModel, report).write(request.trace(), console);
        var notes =
                Stream.concat(Stream.of(writtenTrace), additionalTraces.stream())
                        .flatMap(it -> it.note().stream());
        output.end(
                loadedModel, searchResult, trace, notes.reduce((one, next) -> one + "\n  " + next));
        request.warnIfCheckpointLost(console);
        var savedScenario =
                scenarioFile.write(() -> counterexample(loadedModel, request, report), console);
        return Stream.concat(
                        Stream.of(writtenTrace.exit(), savedScenario),
                        additionalTraces.stream().map(TraceFile.Written::exit))
                .filter(code -> code != ExitCode.OK)
                .findFirst()
                .orElseGet(() -> exitCode(request, report.verdict(), console));
    }

    /// Runs the search with the time limit reduced by the time spent loading the model. The
    /// returned report still shows the limit that the user set.
    private static LivenessReport search(Run run, Console console) {
        var instance = run.loadedModel.instance();
        var startTrace = StartState.of(run.parsed).map(it -> it.execution(instance));
        var plan = run.request.withMaxTime(run.timeLimit.timeLeft()).plan();
        var master = run.parsed.search().cluster();
        var livenessClaims = ModelWords.temporal(instance.model());
        if (!livenessClaims.isEmpty() && (startTrace.isPresent() || master.isPresent())) {
            var option = startTrace.isPresent() ? "--from" : "--cluster";
            throw Failure.refused(
                    "%s does not support liveness claims: %s"
                            .formatted(option, Words.list(livenessClaims)),
                    "Omit %s, or select other claims with --property.".formatted(option));
        }
        var check = new ModelCheck(instance, plan, startTrace, master);
        var control = new Control();
        var searchResult =
                TerminalRunner.run(
                        console,
                        control,
                        line -> check.runAndAdvise(control, new ProgressText(line)));
        var requestedPlan = run.request.plan().withWorkers(searchResult.report().plan().workers());
        return searchResult.withReport(searchResult.report().withPlan(requestedPlan));
    }

    private static Optional<Scenario> counterexample(
            LoadedModel loadedModel, CheckArguments request, Report report) {
        return ScenarioFile.of(loadedModel, report.verdict(), request.rerunCommand());
    }

    /// Loads the model. If the model is invalid and the user passed `--expect error`, prints
    /// the error and returns empty instead of throwing.
    private static Optional<LoadedModel> load(
            CheckArguments request, TimeLimit limit, ParsedOptions parsedOptions, Console console) {
        try {
            return Optional.of(limit.load(request.choice()::load));
        } catch (RuntimeException e) {
            var failure = Failure.of(e);
            var expectedLabel = request.expectation().map(Expectation::label).orElse("");
            if (expectedLabel.equals("error") && failure.exit() == ExitCode.MODEL) {
                new FailureReport(failure)
                        .report(
                                parsedOptions.format(),
                                parsedOptions.parameter(0),
                                parsedOptions.words(),
                                console);
                return Optional.empty();
            }
            throw e;
        }
    }

    private static CheckOutput output(
            ParsedOptions parsedOptions, Console console, TraceFile trace) {
        if (parsedOptions.format() == Format.JSON) {
            return new CheckJsonOutput(console, parsedOptions);
        }
        if (parsedOptions.format().isReport()) {
            return new CheckReportOutput(console, parsedOptions.format(), parsedOptions.words());
        }
        return new CheckTextOutput(
                trace.isStandardOutput() ? console.redirectedToErr() : console, parsedOptions);
    }

    private static ExitCode exitCode(CheckArguments request, Verdict verdict, Console console) {
        var verdictExitCode = ExitCode.of(verdict);
        if (request.expectation().isEmpty() || verdictExitCode == ExitCode.INTERRUPTED) {
            return verdictExitCode;
        }
        var expectation = request.expectation().get();
        if (expectation.isMetBy(verdict)) {
            return ExitCode.OK;
        }
        console.printErr(
                LineWrapper.fold(
                        "Expected the verdict %s, but found %s."
                                .formatted(expectation, Expectation.found(verdict)),
                        "  "));
        return ExitCode.UNEXPECTED;
    }
}
