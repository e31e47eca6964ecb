package dev.ironwright.launcher.cli.check;

import dev.ironwright.invariants.liveness.ProofChainProgress;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.trace.StartState;
import dev.ironwright.launcher.cli.trace.TraceCommand;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.ChainPositionJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.text.ChainPositionText;
import dev.ironwright.protocols.Chain;

/// Implements `liveness --at`, which shows a saved trace's progress along liveness proof
/// chains.
record ChainPositionQuery(ParsedOptions parsedOptions, Console console) {

    ExitCode run() {
        var startState = StartState.parse(parsedOptions.stringValue("--at").orElseThrow());
        var modelName = parsedOptions.positionalArgument(0).orElseThrow();
        var modelChoice =
                TraceCommand.modelChoice(modelName, startState.readTraceFile(), parsedOptions);
        var loadedModel = modelChoice.withProperties(parsedOptions.allValues("--property")).load();
        requireChain(loadedModel);
        var states = startState.replayPrefix(loadedModel.instance()).states();
        int firstStateNumber = startState.stateNumber().orElse(1);
        var selectedStates = states.subList(firstStateNumber - 1, states.size());
        var chainHistories =
                new ProofChainProgress(loadedModel.instance()).historiesAlong(selectedStates);
        if (parsedOptions.outputFormat() == OutputFormat.JSON) {
            var json =
                    ChainPositionJson.of(
                            modelName, loadedModel.instance(), chainHistories, firstStateNumber);
            console.print(Json.serialize(json));
        } else {
            console.print(
                    new ChainPositionText(loadedModel.instance(), console.outStyle())
                            .lines(chainHistories, firstStateNumber));
        }
        return ExitCode.OK;
    }

    private static void requireChain(LoadedModel loadedModel) {
        if (loadedModel.instance().model().claims().stream()
                .noneMatch(claim -> claim.is(Chain.class))) {
            throw CommandFailure.usageError(
                    "no liveness proof chain is enabled with these bounds in "
                            + loadedModel.modelName(),
                    "Add a Chain claim, or enable one with a bound such as" + " --set fair=true.");
        }
    }
}
