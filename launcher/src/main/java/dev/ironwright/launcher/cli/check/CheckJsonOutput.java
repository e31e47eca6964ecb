package dev.ironwright.launcher.cli.check;

import com.google.gson.JsonObject;

import dev.ironwright.invariants.internal.check.CheckDocument;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.report.text.DocumentText;
import dev.ironwright.launcher.cli.common.ModelChoice.Ready;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.CheckJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.launcher.json.ObstacleJson;

import java.util.Optional;

/// Prints a check's result as one JSON object on standard output, and warnings on standard
/// error.
record CheckJsonOutput(Console console, ParsedOptions given) implements CheckOutput {

    @Override
    public void begin(Ready ready, CheckArguments request) {
        ready.loaded().warnings().forEach(each -> console.note(each.render()));
    }

    @Override
    public void end(
            Ready ready, LivenessReport result, Optional<JsonObject> trace, Optional<String> note) {
        var traces =
                new CheckJson.Traces(
                        trace,
                        ObstacleJson.of(result.obstacles(), ready.instance(), ready::way),
                        new AdditionalViolations(ready, result.report()).json());
        var json =
                CheckJson.of(ready.spec(), ready.loaded(), result, traces, given.has("--coverage"));
        var document = new CheckDocument(result, ready.loaded().sources(), given.has("--from"));
        console.note(new DocumentText(console.errStyle()).sentences(document.summary().warnings()));
        note.ifPresent(console::note);
        console.print(Json.write(json));
    }
}
