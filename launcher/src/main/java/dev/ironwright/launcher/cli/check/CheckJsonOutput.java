package dev.ironwright.launcher.cli.check;

import com.google.gson.JsonObject;

import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.launcher.cli.common.AcceptedDoubts;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalSuspects;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.CheckJson;
import dev.ironwright.launcher.json.DoubtJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.ObstacleJson;
import dev.ironwright.operations.check.CheckDocument;
import dev.ironwright.reports.text.DocumentTextRenderer;

import java.util.Optional;

/// Prints a check's result as one JSON object on standard output, and warnings on standard
/// error.
record CheckJsonOutput(Console console, ParsedOptions parsedOptions, TerminalSuspects suspects)
        implements CheckOutput {

    @Override
    public void beforeSearch(LoadedModel loadedModel, CheckArguments checkArguments) {
        loadedModel
                .compiledModel()
                .warnings()
                .forEach(warning -> console.printErr(warning.render()));
    }

    @Override
    public void printResult(
            LoadedModel loadedModel,
            LivenessReport checkResult,
            Optional<JsonObject> trace,
            Optional<String> traceFileNote) {
        var traces =
                new CheckJson.CheckTraces(
                        trace,
                        ObstacleJson.of(
                                checkResult.goalObstacles(),
                                loadedModel.instance(),
                                loadedModel::goalTraceItf),
                        new AdditionalViolations(loadedModel, checkResult.report()).toJson(),
                        suspects.toJson(checkResult.report().verdict()));
        var document =
                new CheckDocument(
                        checkResult,
                        loadedModel.compiledModel(),
                        parsedOptions.hasOption("--from"));
        var json =
                CheckJson.of(
                        loadedModel.modelName(),
                        loadedModel.compiledModel(),
                        checkResult,
                        traces,
                        DoubtJson.of(document.doubts(), AcceptedDoubts.of(parsedOptions).kinds()),
                        parsedOptions.hasOption("--coverage"));
        console.printErr(
                new DocumentTextRenderer(console.errStyle())
                        .renderSentences(document.summaryReport().warnings()));
        traceFileNote.ifPresent(console::printErr);
        console.print(Json.serialize(json));
    }
}
