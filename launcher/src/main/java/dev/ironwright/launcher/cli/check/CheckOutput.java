package dev.ironwright.launcher.cli.check;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;

import java.util.Optional;

/// Prints the result of a check.
interface CheckOutput {

    /// Called before the search starts.
    void beforeSearch(LoadedModel loadedModel, CheckArguments checkArguments);

    /// Prints the result.
    ///
    /// @param trace the counterexample in the Informal Trace Format
    /// @param traceFileNote a message about writing the trace file
    void printResult(
            LoadedModel loadedModel,
            LivenessReport checkResult,
            Optional<JsonObject> trace,
            Optional<String> traceFileNote);

    /// Called last, when the result is printed and all files are written.
    default void afterResult(Verdict verdict) {}
}
