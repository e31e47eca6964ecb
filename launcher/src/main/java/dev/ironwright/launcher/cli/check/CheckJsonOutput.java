package dev.ironwright.launcher.cli.check;

import com.google.gson.JsonObject;

import dev.ironwright.invariants.internal.check.CheckDocument;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.report.text.DocumentText;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.CheckJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.ObstacleJson;

import java.util.Optional;

/// Prints a check's result as one JSON object on standard output, and warnings on standard
/// error.
record CheckJsonOutput(Console console, ParsedOptions parsed) implements CheckOutput {

    @Override
    public void begin(LoadedModel loadedModel, CheckArguments request) {
        loadedModel.loaded().warnings().forEach(each -> console.printErr(each.render()));
    }

    @Override
    public void end(
            LoadedModel loadedModel,
            LivenessReport result,
            Optional<JsonObject> trace,
            Optional<String> note) {
        var traces =
                new CheckJson.Traces(
                        trace,
                        ObstacleJson.of(
                                result.obstacles(), loadedModel.instance(), loadedModel::goalTrace),
                        new AdditionalViolations(loadedModel, result.report()).json());
        var json =
                CheckJson.of(
                        loadedModel.spec(),
                        loadedModel.loaded(),
                        result,
                        traces,
                        parsed.has("--coverage"));
        var document =
                new CheckDocument(result, loadedModel.loaded().sources(), parsed.has("--from"));
        console.printErr(
                new DocumentText(console.errStyle()).sentences(document.summary().warnings()));
        note.ifPresent(console::printErr);
        console.print(Json.write(json));
    }
}
