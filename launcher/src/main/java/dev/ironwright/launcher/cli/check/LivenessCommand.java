package dev.ironwright.launcher.cli.check;

import dev.ironwright.invariants.report.Expectation;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.console.Console;

import picocli.CommandLine.Model.CommandSpec;

import java.util.List;

/// The `liveness` command, which checks only liveness claims and reports the fairness they
/// need.
public final class LivenessCommand implements Command {

    @Override
    public CommandSpec spec() {
        var options =
                Options.list(
                        Options.set(),
                        Options.property(),
                        Options.network(),
                        Options.workers(),
                        Options.value("--max-depth", "N", "limits the search depth to N"),
                        Options.value("--max-states", "N", "stops after N distinct states"),
                        Options.value(
                                "--max-time", "TIME", "time limit, such as 500ms, 60s, 5m or 1h"),
                        Options.choice(
                                "--expect",
                                Expectation.labels(),
                                "exits with status 0 if this is the verdict, otherwise 19;",
                                "liveness:NAME also specifies the claim"),
                        Options.value(
                                "--at",
                                "FILE.itf.json[:N]",
                                "instead of checking, shows which link of each proof chain",
                                "holds in each state of a trace (or in state N)"),
                        Options.format(),
                        Options.trace(),
                        OutputFile.forceOption());
        return Options.spec(
                        "Checks liveness claims under the model's fairness assumptions.",
                        options,
                        List.of(
                                "liveness philosophers --set"
                                        + " rightHanded=true --set fair=STRONG",
                                "liveness peterson --set fair=true --property NobodyStarves",
                                "liveness lock --at trace.itf.json:3"))
                .addPositional(Options.model());
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) {
        if (parsedOptions.has("--at")) {
            return new ChainPositionQuery(parsedOptions, console).run();
        }
        var request = CheckArguments.ofLiveness(parsedOptions);
        request.trace().rejectStdoutConflict(parsedOptions.format());
        var limit = new TimeLimit(request.plan().maxTime());
        var loadedModel =
                limit.load(() -> withLivenessClaimsOnly(request.choice().load(), request.choice()));
        return CheckCommand.check(
                new CheckCommand.Run(request, loadedModel, limit, parsedOptions), console);
    }

    /// Restricts the model to its liveness claims.
    private static LoadedModel withLivenessClaimsOnly(LoadedModel loadedModel, ModelChoice choice) {
        var livenessClaims = ModelWords.temporal(loadedModel.instance().model());
        if (livenessClaims.isEmpty()) {
            throw Failure.refused(
                    "no liveness claim is enabled with these bounds in " + loadedModel.spec(),
                    "Add a LeadsTo, AlwaysEventually, EventuallyAlways or"
                            + " Chain claim, or enable one with --set.");
        }
        return loadedModel.claiming(livenessClaims, choice.network());
    }
}
