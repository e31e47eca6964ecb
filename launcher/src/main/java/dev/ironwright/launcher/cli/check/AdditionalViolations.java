package dev.ironwright.launcher.cli.check;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.trace.TraceDestination;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.ViolationJson;
import dev.ironwright.operations.check.CheckDocument;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Exports the additional violations found by `check --keep-going`.
record AdditionalViolations(LoadedModel loadedModel, Report report) {

    /// Returns every violation, including the first. The list is empty without `--keep-going`.
    List<ViolationJson> toJson() {
        if (!report.plan().keepsGoing()) {
            return List.of();
        }
        return Stream.concat(Stream.of(report), CheckDocument.furtherReports(report).stream())
                .filter(violationReport -> violationReport.verdict().counterexample().isPresent())
                .map(violationReport ->
                        ViolationJson.of(
                                violationReport,
                                loadedModel.counterexampleItf(violationReport.verdict())))
                .toList();
    }

    /// Writes the trace of each violation after the first to a sibling of the first trace
    /// file.
    ///
    /// @return the result of each write
    List<TraceDestination.WriteResult> writeTraces(
            TraceDestination firstTraceFile, Console console) {
        var writtenTraces = new ArrayList<TraceDestination.WriteResult>();
        for (var verdict : report.remarks().further()) {
            Optional<JsonObject> trace = loadedModel.counterexampleItf(verdict);
            if (trace.isPresent()) {
                writtenTraces.add(
                        firstTraceFile.sibling(violationName(verdict)).write(trace, console));
            }
        }
        return writtenTraces;
    }

    private static String violationName(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Violated safetyViolation -> safetyViolation.property();
            case Verdict.NotLive livenessViolation -> livenessViolation.property();
            case Verdict.BrokenLink brokenLink -> brokenLink.property();
            case Verdict.Deadlock _,
                    Verdict.Failed _,
                    Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.Unreached _ ->
                    verdict.label();
        };
    }
}
