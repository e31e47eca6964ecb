package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.invariants.internal.simulate.SimulationDocument;
import dev.ironwright.invariants.internal.simulate.SimulationRequest;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.cli.trace.ScenarioFile;
import dev.ironwright.launcher.cli.trace.StartState;
import dev.ironwright.launcher.cli.trace.TraceFile;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.SimulationJson;
import dev.ironwright.launcher.text.HeaderText;

import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The `simulate` command, which checks claims along seeded, reproducible random walks.
public final class SimulateCommand implements Command {

    private static final int WALKS = 100;
    private static final int DEPTH = 100;

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Checks claims along random walks. Random simulation can miss"
                                + " rare bugs.",
                        Options.list(
                                Options.value(
                                        "--seed", "N", "random seed, to reproduce an earlier run"),
                                Options.value(
                                        "--walks", "N", "number of random walks (default: 100)"),
                                Options.value(
                                        "--max-depth",
                                        "N",
                                        "maximum number of states per walk (default: 100)"),
                                Options.value(
                                        "--max-time",
                                        "TIME",
                                        "time limit, such as 500ms, 60s, 5m or 1h"),
                                Options.choice(
                                        "--guided",
                                        List.of("on", "off"),
                                        "on: prefers the steps taken least often so far;",
                                        "off: chooses steps uniformly at random"),
                                Options.from(),
                                Options.set(),
                                Options.property(),
                                Options.network(),
                                Options.deadlock(),
                                Options.format(),
                                Options.trace(),
                                Options.scenario("writes the walk as a scenario to edit"),
                                OutputFile.forceOption()),
                        List.of(
                                "simulate two-phase-commit --set resourceManagers=20",
                                "simulate paxos:forgets-vote --seed 7 --walks 10000"))
                .addPositional(Options.model());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var choice = ModelChoice.of(options);
        var plan = plan(options);
        var file = TraceFile.of(options);
        var scenarioFile = ScenarioFile.of(options);
        file.rejectStdoutConflict(options.format());
        var limit = new TimeLimit(options.time("--max-time").orElse(Plan.DEFAULT.maxTime()));
        var loadedModel = limit.load(choice::load);
        var textConsole = file.isStandardOutput() ? console.redirectedToErr() : console;
        if (options.format() == Format.TEXT) {
            textConsole.print(
                    new HeaderText(textConsole.style())
                            .header(
                                    loadedModel.spec(),
                                    loadedModel.instance(),
                                    rerunCommand(choice, plan, options)));
            textConsole.print("");
        }
        var startTrace = StartState.of(options).map(it -> it.execution(loadedModel.instance()));
        var request =
                new SimulationRequest(loadedModel.instance(), plan, limit.timeLeft(), startTrace);
        var control = new Control();
        var report =
                TerminalRunner.run(console, control, line -> request.run(control, line::print));
        var trace = loadedModel.trace(report.verdict());
        var writtenTrace = file.write(trace, console);
        switch (options.format()) {
            case TEXT ->
                    textConsole.print(
                            new SimulationDocument(
                                            loadedModel.instance(),
                                            loadedModel.loaded().sources(),
                                            report)
                                    .full()
                                    .withNote(writtenTrace.note()));
            default -> {
                var sources = loadedModel.loaded().sources();
                var json =
                        SimulationJson.of(
                                loadedModel.spec(), loadedModel.instance(), sources, report, trace);
                console.print(Json.write(json));
                writtenTrace.note().ifPresent(console::printErr);
            }
        }
        var foundBy = rerunCommand(choice, plan, options);
        var savedScenario =
                scenarioFile.write(
                        () -> ScenarioFile.of(loadedModel, report.verdict(), foundBy), console);
        return Stream.of(writtenTrace.exit(), savedScenario)
                .filter(code -> code != ExitCode.OK)
                .findFirst()
                .orElseGet(() -> ExitCode.of(report.verdict()));
    }

    private static WalkPlan plan(ParsedOptions options) {
        return new WalkPlan(
                options.seed("--seed").orElseGet(() -> new SplittableRandom().nextLong(1L << 32)),
                options.number("--walks").orElse(WALKS),
                options.number("--max-depth").orElse(DEPTH),
                options.search().deadlock(),
                options.choice("--guided", List.of("on", "off")).equals("on")
                        ? WalkPlan.Choice.GUIDED
                        : WalkPlan.Choice.UNIFORM);
    }

    private static String rerunCommand(ModelChoice choice, WalkPlan plan, ParsedOptions options) {
        return new CommandLineBuilder("simulate")
                .parameter(choice.spec())
                .classPath(choice.classPath())
                .settings(choice.settings())
                .all("--property", choice.properties())
                .option("--network", options.text("--network"))
                .option("--deadlock", options.text("--deadlock").filter("off"::equals))
                .option("--seed", Optional.of(plan.seed()))
                .option("--walks", options.text("--walks"))
                .option("--max-depth", options.text("--max-depth"))
                .option("--max-time", options.text("--max-time"))
                .option("--guided", options.text("--guided").filter("off"::equals))
                .option("--from", options.text("--from"))
                .toString();
    }
}
