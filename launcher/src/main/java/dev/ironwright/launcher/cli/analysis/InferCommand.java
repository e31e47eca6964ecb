package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Control;
import dev.ironwright.launcher.cli.common.AcceptedDoubts;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.launcher.json.InferenceJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.operations.induct.InductionDocument;
import dev.ironwright.operations.induct.InferenceDocument;
import dev.ironwright.reports.text.DocumentTextRenderer;

import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.Set;

/// The `infer` command, which finds lemmas that make properties inductive.
public final class InferCommand implements Command {

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Finds lemmas that make invariants inductive, and prints them as Java records.",
                OptionSpecs.listOf(
                        OptionSpecs.repeatableOption(
                                "--property",
                                "NAME",
                                "an invariant to make inductive; the others are ignored",
                                "(may be repeated; default: all invariants)"),
                        OptionSpecs.setBoundOption(),
                        OptionSpecs.networkOption(),
                        OptionSpecs.timeOption(
                                "--max-time", "time limit, such as 60s", "(default: 10m)"),
                        OptionSpecs.workersOption(),
                        OptionSpecs.countOption(
                                "--max-states",
                                Long.MAX_VALUE,
                                "state limit of the search for a violation",
                                "(default: 2000000)"),
                        InductArguments.expectOption(),
                        AcceptedDoubts.option(),
                        OptionSpecs.formatOption()),
                List.of(
                        "infer lock --property MutualExclusion",
                        "infer paxos-proof --set lastBallot=3 --property Agreement"),
                OptionSpecs.modelParameter());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var searchControl = new Control();
        InterruptHandler.onFirstInterrupt(searchControl::stop);
        var inferArguments = InductArguments.parse("infer", options, List.of());
        var timeLimit = new TimeLimit(inferArguments.limits().totalTimeLimit(), searchControl);
        var loadedModel =
                timeLimit.runWithinLimit(
                        "loading",
                        () ->
                                inferArguments
                                        .modelChoice()
                                        .loadForClaims(options.allValues("--property")));
        loadedModel.ifPresent(it -> it.warnOfAmbiguities(console));
        if (loadedModel.isEmpty()) {
            var reason = InductArguments.notLoadedReason(searchControl.stopped());
            console.print(
                    inferArguments.isJsonOutput()
                            ? List.of(
                                    Json.serialize(
                                            InferenceJson.ofUndecided(
                                                    inferArguments.modelChoice().modelName(),
                                                    reason,
                                                    timeLimit.elapsed())))
                            : new DocumentTextRenderer(console.outStyle())
                                    .renderLines(InductionDocument.undecidedReport(reason)));
            return inferArguments.exitCode(
                    "unknown", Set.of(), List.of(), searchControl.stopped(), console);
        }
        var inferenceCheck =
                inferArguments.createInferenceCheck(loadedModel.get(), timeLimit.timeLeft());
        inferArguments.printHeader(loadedModel.get(), console);
        var inferenceResult =
                TerminalRunner.run(
                        console,
                        searchControl,
                        progressLine ->
                                inferenceCheck.run(
                                        searchControl,
                                        progressText -> progressLine.print(() -> progressText)));
        console.print(
                inferArguments.isJsonOutput()
                        ? List.of(
                                Json.serialize(
                                        InferenceJson.of(
                                                loadedModel.get().modelName(),
                                                inferenceResult,
                                                inferArguments.acceptedDoubts().kinds())))
                        : new DocumentTextRenderer(console.outStyle())
                                .renderLines(new InferenceDocument(inferenceResult).fullReport()));
        return inferArguments.exitCode(
                inferenceResult.outcome().verdict(),
                inferenceResult.brokenClaimNames(),
                inferenceResult.doubts(),
                inferenceResult.wasCancelled(),
                console);
    }
}
