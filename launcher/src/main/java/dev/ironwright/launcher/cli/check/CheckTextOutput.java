package dev.ironwright.launcher.cli.check;

import com.google.gson.JsonObject;

import dev.ironwright.invariants.internal.check.CheckDocument;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.text.CoverageText;
import dev.ironwright.launcher.text.HeaderText;

import java.util.Optional;

/// Prints a check's result as text: the counterexample, if any, followed by the verdict.
record CheckTextOutput(Console console, ParsedOptions parsed) implements CheckOutput {

    @Override
    public void begin(LoadedModel loadedModel, CheckArguments request) {
        console.print(
                new HeaderText(console.style())
                        .header(
                                loadedModel.spec(),
                                loadedModel.instance(),
                                request.rerunCommand()));
        loadedModel.loaded().warnings().forEach(each -> console.printErr(each.render()));
        console.print("");
        console.out().flush();
    }

    @Override
    public void end(
            LoadedModel loadedModel,
            LivenessReport result,
            Optional<JsonObject> trace,
            Optional<String> note) {
        var report = result.report();
        var style = console.style();
        var coverage = new CoverageText(report, style);
        if (parsed.has("--coverage")) {
            console.print(coverage.lines());
            console.print("");
            console.print(coverage.totality());
            console.print("");
        }
        var hint =
                report.verdict()
                        .counterexample()
                        .map(_ ->
                                "Save the trace with --trace bug.itf.json to replay it"
                                        + " or open it in the window.");
        var document =
                new CheckDocument(result, loadedModel.loaded().sources(), parsed.has("--from"));
        console.print(document.full().withNote(note.or(() -> hint)));
    }
}
