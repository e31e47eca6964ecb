package dev.ironwright.launcher.cli.check;

import com.google.gson.JsonObject;

import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.launcher.cli.common.ModelChoice.Ready;

import java.util.Optional;

/// Prints the result of a check.
interface CheckOutput {

    /// Called before the search starts.
    void begin(Ready ready, CheckArguments request);

    /// Prints the result.
    ///
    /// @param trace the counterexample in the Informal Trace Format
    /// @param note a message about writing the trace file
    void end(Ready ready, LivenessReport result, Optional<JsonObject> trace, Optional<String> note);
}
