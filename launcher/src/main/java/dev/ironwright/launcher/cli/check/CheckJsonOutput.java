package dev.ironwright.launcher.cli.check;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.internal.check.CheckDocument;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.report.text.DocumentText;
import dev.ironwright.launcher.cli.common.ModelChoice.Ready;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.CheckJson;
import dev.ironwright.launcher.json.CoverageJson;
import dev.ironwright.launcher.json.ErrorJson;
import dev.ironwright.launcher.json.LivenessJson;
import dev.ironwright.launcher.json.ObstacleJson;
import dev.ironwright.launcher.json.PruningJson;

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
            Ready ready, LivenessReport found, Optional<JsonObject> trace, Optional<String> note) {
        var report = found.report();
        var json = CheckJson.of(ready.spec(), report, trace);
        var warnings = json.getAsJsonArray("warnings");
        ready.loaded().warnings().forEach(each -> warnings.add(CoverageJson.warning(each)));
        LivenessJson.addTo(json, found);
        ObstacleJson.addTo(json, found.obstacles(), ready.instance(), ready::way);
        PruningJson.addTo(json, report.remarks().edge());
        json.add("boundedBy", PruningJson.bounds(report.instance()));
        json.add("violations", new AdditionalViolations(ready, report).json());
        json.add("undecided", LivenessJson.texts(found.undecided()));
        CheckJson.addSymbolic(json, report.census().symbolic(), found.symbolic());
        if (report.verdict() instanceof Verdict.Failed(var mistake, var _)) {
            var sources = Optional.of(ready.loaded().sources());
            json.add("error", ErrorJson.of(mistake, sources));
        }
        if (given.has("--coverage")) {
            json.add("coverage", CoverageJson.of(report));
        }
        var document = new CheckDocument(found, ready.loaded().sources(), given.has("--from"));
        console.note(new DocumentText(console.errInk()).sentences(document.summary().warnings()));
        note.ifPresent(console::note);
        console.say(json.toString());
    }
}
