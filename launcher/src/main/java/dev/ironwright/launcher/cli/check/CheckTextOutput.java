package dev.ironwright.launcher.cli.check;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.launcher.cli.common.AcceptedDoubts;
import dev.ironwright.launcher.cli.common.ExplainedReport;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.cli.common.TerminalSuspects;
import dev.ironwright.launcher.cli.trace.SearchTraces;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.text.CoverageText;
import dev.ironwright.launcher.text.HeaderText;
import dev.ironwright.operations.check.CheckDocument;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.document.ReportDocument;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Prints a check's result as text: the counterexample, if any, followed by the verdict and the suspects.
record CheckTextOutput(Console console, ParsedOptions parsedOptions, TerminalSuspects suspects)
        implements CheckOutput {

    @Override
    public void beforeSearch(LoadedModel loadedModel, CheckArguments checkArguments) {
        console.print(
                new HeaderText(console.outStyle())
                        .headerLines(
                                loadedModel.modelName(),
                                loadedModel.instance(),
                                checkArguments.rerunCommand()));
        loadedModel
                .compiledModel()
                .warnings()
                .forEach(warning -> console.printErr(warning.render()));
        console.print("");
        console.out().flush();
    }

    @Override
    public void printResult(
            LoadedModel loadedModel,
            LivenessReport checkResult,
            Optional<JsonObject> trace,
            Optional<String> traceFileNote) {
        var report = checkResult.report();
        var style = console.outStyle();
        var coverage = new CoverageText(report, style);
        if (parsedOptions.hasOption("--coverage")) {
            console.print(coverage.lines());
            console.print("");
            console.print(coverage.totalityLines());
            console.print("");
        }
        var saveTraceHint =
                report.verdict()
                        .counterexample()
                        .map(_ ->
                                "Save the trace with --trace bug.itf.json to replay it"
                                        + " or open it in the window.")
                        .or(
                                new SearchTraces(
                                                loadedModel, report.verdict(), checkResult.stalls())
                                        ::suspicionHint);
        var document =
                new CheckDocument(
                        checkResult,
                        loadedModel.compiledModel(),
                        parsedOptions.hasOption("--from"));

        var fullReport = document.fullReport().withNote(traceFileNote.or(() -> saveTraceHint));
        new ExplainedReport(console, loadedModel.compiledModel())
                .print(markAccepted(fullReport, document.doubts()));
    }

    @Override
    public void afterResult(Verdict verdict) {
        suspects.print(verdict);
    }

    private ReportDocument markAccepted(ReportDocument report, List<Doubt> doubts) {
        var acceptedKinds = AcceptedDoubts.of(parsedOptions).kinds();
        var conclusion = new ArrayList<>(report.conclusion());
        for (var doubt : doubts) {
            if (acceptedKinds.contains(doubt.kind())) {
                Collections.replaceAll(
                        conclusion,
                        Sentence.of(doubt),
                        Sentence.caution("Accepted doubt: ", doubt.text()));
            }
        }
        return new ReportDocument(report.body(), report.warnings(), conclusion);
    }
}
