package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.internal.induct.InductionDocument;
import dev.ironwright.invariants.report.text.DocumentText;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.Interruption;
import dev.ironwright.launcher.json.InductionJson;
import dev.ironwright.launcher.json.Json;

import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.Set;

/// The `induct` command, which checks that invariants are inductive and imply given properties.
public final class InductCommand implements Command {

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Checks whether invariants are inductive: preserved by every"
                                + " step from every type-correct state, reachable or not.",
                        Options.list(
                                Options.repeatable(
                                        "--invariant",
                                        "NAME",
                                        "an invariant to include in the conjunction",
                                        "(may be repeated; default: all invariants)"),
                                Options.repeatable(
                                        "--property",
                                        "NAME",
                                        "a claim or refinement that the invariants must imply (may"
                                                + " be repeated)"),
                                Options.set(),
                                Options.network(),
                                Options.value(
                                        "--max-time",
                                        "TIME",
                                        "time limit, such as 60s; unfinished checks"
                                                + " remain undecided",
                                        "(default: 10m)"),
                                Options.workers(),
                                Options.value(
                                        "--max-states",
                                        "N",
                                        "state limit for testing whether"
                                                + " counterexamples are reachable",
                                        "(default: 2000000)"),
                                InductArguments.expectOption(),
                                Options.format()),
                        List.of(
                                "induct lock --invariant HolderIsLast --property MutualExclusion",
                                "induct lock --set hosts=2 --format json"))
                .addPositional(Options.model());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var control = new Control();
        Interruption.onFirst(control::stop);
        var request = InductArguments.of("induct", options, options.all("--invariant"));
        var limit = new TimeLimit(request.limits().time(), control);
        boolean json = options.format() == Format.JSON;
        var loadedModel = limit.wait("loading", () -> request.choice().load());
        if (loadedModel.isEmpty()) {
            var reason = InductArguments.notLoadedReason(control.stopped());
            var modelName = request.choice().spec();
            console.print(
                    json
                            ? List.of(
                                    Json.write(
                                            InductionJson.undecided(
                                                    modelName, reason, limit.elapsed())))
                            : new DocumentText(console.style())
                                    .lines(InductionDocument.undecided(reason)));
            return request.exitCode("unknown", Set.of(), control.stopped(), console);
        }
        var report = runCheck(request, loadedModel.get(), limit, control, console);
        console.print(
                json
                        ? List.of(Json.write(InductionJson.of(loadedModel.get().spec(), report)))
                        : new DocumentText(console.style())
                                .lines(new InductionDocument(report).full()));
        return request.exitCode(report.verdict(), report.broken(), report.cancelled(), console);
    }

    private static InductionReport runCheck(
            InductArguments request,
            ModelChoice.LoadedModel loadedModel,
            TimeLimit limit,
            Control control,
            Console console) {
        var check = request.inductionCheck(loadedModel.instance(), limit.timeLeft());
        request.printHeader(loadedModel, console);
        return TerminalRunner.run(
                console, control, line -> check.run(control, text -> line.print(() -> text)));
    }
}
