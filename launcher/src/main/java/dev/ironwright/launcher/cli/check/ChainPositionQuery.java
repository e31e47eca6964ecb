package dev.ironwright.launcher.cli.check;

import dev.ironwright.invariants.liveness.ChainProgress;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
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
record ChainPositionQuery(ParsedOptions parsed, Console console) {

    ExitCode run() {
        var startState = StartState.parse(parsed.text("--at").orElseThrow());
        var modelName = parsed.parameter(0).orElseThrow();
        var choice = TraceCommand.choice(modelName, startState.readTraceFile(), parsed);
        var loadedModel = choice.withProperties(parsed.all("--property")).load();
        requireChain(loadedModel);
        var states = startState.execution(loadedModel.instance()).states();
        int firstStateNumber = startState.number().orElse(1);
        var selectedStates = states.subList(firstStateNumber - 1, states.size());
        var histories = new ChainProgress(loadedModel.instance()).along(selectedStates);
        if (parsed.format() == Format.JSON) {
            var json =
                    ChainPositionJson.of(
                            modelName, loadedModel.instance(), histories, firstStateNumber);
            console.print(Json.write(json));
        } else {
            console.print(
                    new ChainPositionText(loadedModel.instance(), console.style())
                            .lines(histories, firstStateNumber));
        }
        return ExitCode.OK;
    }

    private static void requireChain(LoadedModel loadedModel) {
        if (loadedModel.instance().model().claims().stream().noneMatch(c -> c.is(Chain.class))) {
            throw Failure.refused(
                    "no liveness proof chain is enabled with these bounds in " + loadedModel.spec(),
                    "Add a Chain claim, or enable one with a bound such as" + " --set fair=true.");
        }
    }
}
