package dev.ironwright.launcher.cli.check;

import dev.ironwright.launcher.cli.common.AcceptedDoubts;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.reports.ExpectedVerdict;
import dev.ironwright.reports.ModelDescriptions;

import picocli.CommandLine.Model.CommandSpec;

import java.util.List;

/// The `liveness` command, which checks only liveness claims and reports the fairness they
/// need.
public final class LivenessCommand implements Command {

    @Override
    public CommandSpec commandSpec() {
        var options =
                OptionSpecs.listOf(
                        OptionSpecs.setBoundOption(),
                        OptionSpecs.propertyOption(),
                        OptionSpecs.lemmasOption(),
                        OptionSpecs.networkOption(),
                        OptionSpecs.startStateOption(),
                        OptionSpecs.randomSearchOption(),
                        OptionSpecs.seedOption(),
                        OptionSpecs.workersOption(),
                        OptionSpecs.searchMemoryOption(),
                        OptionSpecs.maxDepthOption(),
                        OptionSpecs.maxStatesOption(),
                        OptionSpecs.maxTimeOption(),
                        OptionSpecs.expectOption(
                                ExpectedVerdict.verdictLabels(),
                                "liveness:NAME also specifies the claim"),
                        AcceptedDoubts.option(),
                        OptionSpecs.valueOption(
                                "--at",
                                "FILE.itf.json[:N]",
                                "instead of checking, shows which link of each proof chain",
                                "holds in each state of a trace (or in state N)"),
                        OptionSpecs.reportFormatOption(),
                        OptionSpecs.traceFileOption(),
                        OptionSpecs.scenarioFileOption(
                                "writes the steps to a stall or loop as a scenario"),
                        OutputFile.forceOption());
        return OptionSpecs.commandSpec(
                "Checks liveness claims under the model's fairness assumptions.",
                options,
                List.of(
                        "liveness philosophers --set rightHanded=true --set fair=STRONG",
                        "liveness peterson --set fair=true --property NobodyStarves",
                        "liveness lock --at trace.itf.json:3"),
                OptionSpecs.modelParameter());
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) {
        if (parsedOptions.hasOption("--at")) {
            if (parsedOptions.outputFormat().isCiReport()
                    || parsedOptions.hasOption("--from")
                    || parsedOptions.hasOption("--scenario")) {
                throw CommandFailure.usageError(
                        "--at cannot be combined with --from, --scenario or a CI report",
                        "Remove --at to run a search.");
            }
            return new ChainPositionQuery(parsedOptions, console).run();
        }
        var checkArguments = CheckArguments.ofLiveness(parsedOptions);
        checkArguments.traceFile().rejectStdoutConflict(parsedOptions.outputFormat());
        var timeLimit = new TimeLimit(checkArguments.searchPlan().maxTime());
        var loadedModel =
                timeLimit.loadWithinLimit(() ->
                        withLivenessClaimsOnly(
                                checkArguments.modelChoice().loadWithLemmas(parsedOptions),
                                checkArguments.modelChoice()));
        return CheckCommand.checkAndReport(
                new CheckCommand.CheckRun(
                        checkArguments, loadedModel, timeLimit, parsedOptions, true),
                console);
    }

    /// Restricts the model to its liveness claims.
    private static LoadedModel withLivenessClaimsOnly(
            LoadedModel loadedModel, ModelChoice modelChoice) {
        var livenessClaims = ModelDescriptions.livenessNames(loadedModel.instance().model());
        if (livenessClaims.isEmpty()) {
            throw CommandFailure.usageError(
                    "no liveness claim is enabled in " + loadedModel.modelName(),
                    "Add a LeadsTo, Eventually, AlwaysEventually, EventuallyAlways or Chain claim,"
                        + " or enable one with --set. --lemmas includes those marked @ProofOnly,"
                        + " except time bounds, which need prove.");
        }
        return loadedModel.withClaims(livenessClaims, modelChoice.networkOverride());
    }
}
