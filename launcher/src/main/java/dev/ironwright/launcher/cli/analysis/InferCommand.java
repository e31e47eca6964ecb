package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.internal.induct.InductionDocument;
import dev.ironwright.invariants.internal.induct.InferenceDocument;
import dev.ironwright.invariants.report.text.DocumentText;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.Interruption;
import dev.ironwright.launcher.json.InferenceJson;
import dev.ironwright.launcher.json.Json;

import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.Set;

/// The `infer` command, which finds lemmas that make properties inductive.
public final class InferCommand implements Command {

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Finds lemmas that make invariants inductive, and prints them as Java"
                                + " records.",
                        Options.list(
                                Options.repeatable(
                                        "--property",
                                        "NAME",
                                        "an invariant to make inductive; the others are ignored",
                                        "(may be repeated; default: all invariants)"),
                                Options.set(),
                                Options.network(),
                                Options.value(
                                        "--max-time",
                                        "TIME",
                                        "time limit, such as 60s",
                                        "(default: 10m)"),
                                Options.workers(),
                                Options.value(
                                        "--max-states",
                                        "N",
                                        "state limit of the search for a violation",
                                        "(default: 2000000)"),
                                InductArguments.expectOption(),
                                Options.format()),
                        List.of(
                                "infer lock --property MutualExclusion",
                                "infer paxos-proof --set lastBallot=3 --property Agreement"))
                .addPositional(Options.model());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var control = new Control();
        Interruption.onFirst(control::stop);
        var request = InductArguments.of("infer", options, List.of());
        var limit = new TimeLimit(request.limits().time(), control);
        var loadedModel = limit.wait("loading", () -> request.choice().load());
        if (loadedModel.isEmpty()) {
            var reason = InductArguments.notLoadedReason(control.stopped());
            console.print(
                    request.json()
                            ? List.of(
                                    Json.write(
                                            InferenceJson.undecided(
                                                    request.choice().spec(),
                                                    reason,
                                                    limit.elapsed())))
                            : new DocumentText(console.style())
                                    .lines(InductionDocument.undecided(reason)));
            return request.exitCode("unknown", Set.of(), control.stopped(), console);
        }
        var check = request.inference(loadedModel.get(), limit.timeLeft());
        request.printHeader(loadedModel.get(), console);
        var result =
                TerminalRunner.run(
                        console,
                        control,
                        line -> check.run(control, text -> line.print(() -> text)));
        console.print(
                request.json()
                        ? List.of(Json.write(InferenceJson.of(loadedModel.get().spec(), result)))
                        : new DocumentText(console.style())
                                .lines(new InferenceDocument(result).full()));
        return request.exitCode(
                result.outcome().verdict(), result.broken(), result.cancelled(), console);
    }
}
