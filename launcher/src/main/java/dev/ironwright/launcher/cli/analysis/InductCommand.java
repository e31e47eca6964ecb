package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.launcher.cli.common.AcceptedDoubts;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.launcher.json.DoubtJson;
import dev.ironwright.launcher.json.InductionJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.operations.induct.InductionDocument;
import dev.ironwright.operations.induct.InductionDoubts;
import dev.ironwright.reports.text.DocumentTextRenderer;

import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.Set;

/// The `induct` command, which checks that invariants are inductive and imply given properties.
public final class InductCommand implements Command {

    @Override
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Checks whether invariants are inductive: preserved by every"
                        + " step from every type-correct state, reachable or not.",
                OptionSpecs.listOf(
                        OptionSpecs.repeatableOption(
                                "--invariant",
                                "NAME",
                                "an invariant to include in the conjunction",
                                "(may be repeated; default: all invariants)"),
                        OptionSpecs.repeatableOption(
                                "--property",
                                "NAME",
                                "a claim or refinement that the invariants must imply (may"
                                        + " be repeated)"),
                        OptionSpecs.setBoundOption(),
                        OptionSpecs.networkOption(),
                        OptionSpecs.timeOption(
                                "--max-time",
                                "time limit, such as 60s; unfinished checks remain undecided",
                                "(default: 10m)"),
                        OptionSpecs.workersOption(),
                        OptionSpecs.countOption(
                                "--max-states",
                                Long.MAX_VALUE,
                                "state limit for testing whether counterexamples are reachable",
                                "(default: 2000000)"),
                        InductArguments.expectOption(),
                        AcceptedDoubts.option(),
                        OptionSpecs.formatOption()),
                List.of(
                        "induct lock --invariant HolderIsLast --property MutualExclusion",
                        "induct lock --set hosts=2 --format json"),
                OptionSpecs.modelParameter());
    }

    @Override
    public ExitCode run(ParsedOptions options, Console console) {
        var searchControl = new Control();
        InterruptHandler.onFirstInterrupt(searchControl::stop);
        var inductArguments =
                InductArguments.parse("induct", options, options.allValues("--invariant"));
        var timeLimit = new TimeLimit(inductArguments.limits().totalTimeLimit(), searchControl);
        boolean isJsonOutput = options.outputFormat() == OutputFormat.JSON;
        var loadedModel =
                timeLimit.runWithinLimit(
                        "loading",
                        () ->
                                inductArguments
                                        .modelChoice()
                                        .loadForClaims(options.allValues("--invariant")));
        loadedModel.ifPresent(it -> it.warnOfAmbiguities(console));
        if (loadedModel.isEmpty()) {
            var reason = InductArguments.notLoadedReason(searchControl.stopped());
            var modelName = inductArguments.modelChoice().modelName();
            console.print(
                    isJsonOutput
                            ? List.of(
                                    Json.serialize(
                                            InductionJson.ofUndecided(
                                                    modelName, reason, timeLimit.elapsed())))
                            : new DocumentTextRenderer(console.outStyle())
                                    .renderLines(InductionDocument.undecidedReport(reason)));
            return inductArguments.exitCode(
                    "unknown", Set.of(), List.of(), searchControl.stopped(), console);
        }
        var report =
                runCheck(inductArguments, loadedModel.get(), timeLimit, searchControl, console);
        var doubts =
                InductionDoubts.of(
                        loadedModel.get().compiledModel(),
                        report,
                        inductArguments.invariantNames());
        var doubtsJson = DoubtJson.of(doubts, inductArguments.acceptedDoubts().kinds());
        console.print(
                isJsonOutput
                        ? List.of(
                                Json.serialize(
                                        InductionJson.of(
                                                loadedModel.get().modelName(), report, doubtsJson)))
                        : new DocumentTextRenderer(console.outStyle())
                                .renderLines(
                                        new InductionDocument(report)
                                                .fullReport()
                                                .withDoubts(doubts)));
        return inductArguments.exitCode(
                report.verdict(), report.brokenClaimNames(), doubts, report.cancelled(), console);
    }

    private static InductionReport runCheck(
            InductArguments inductArguments,
            ModelChoice.LoadedModel loadedModel,
            TimeLimit timeLimit,
            Control searchControl,
            Console console) {
        var inductionCheck =
                inductArguments.createInductionCheck(loadedModel.instance(), timeLimit.timeLeft());
        inductArguments.printHeader(loadedModel, console);
        return TerminalRunner.run(
                console,
                searchControl,
                progressLine ->
                        inductionCheck.run(
                                searchControl,
                                progressText -> progressLine.print(() -> progressText)));
    }
}
