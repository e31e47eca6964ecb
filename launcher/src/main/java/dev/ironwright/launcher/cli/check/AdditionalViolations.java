package dev.ironwright.launcher.cli.check;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.internal.check.CheckDocument;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.trace.TraceFile;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.ViolationJson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Exports the additional violations found by `check --keep-going`.
record AdditionalViolations(LoadedModel loadedModel, Report report) {

    /// Returns every violation, including the first. The list is empty without `--keep-going`.
    List<ViolationJson> json() {
        if (!report.plan().keepsGoing()) {
            return List.of();
        }
        return Stream.concat(Stream.of(report), CheckDocument.further(report).stream())
                .filter(each -> each.verdict().counterexample().isPresent())
                .map(each -> ViolationJson.of(each, loadedModel.trace(each.verdict())))
                .toList();
    }

    /// Writes the trace of each violation after the first to a sibling of the first trace
    /// file.
    ///
    /// @return the result of each write
    List<TraceFile.Written> write(TraceFile firstTraceFile, Console console) {
        var writtenTraces = new ArrayList<TraceFile.Written>();
        for (var verdict : report.remarks().further()) {
            Optional<JsonObject> trace = loadedModel.trace(verdict);
            if (trace.isPresent()) {
                writtenTraces.add(firstTraceFile.sibling(name(verdict)).write(trace, console));
            }
        }
        return writtenTraces;
    }

    private static String name(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Violated violated -> violated.property();
            case Verdict.NotLive live -> live.property();
            case Verdict.BrokenLink chain -> chain.property();
            case Verdict.Deadlock _,
                    Verdict.Failed _,
                    Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.Unreached _ ->
                    verdict.label();
        };
    }
}
