package dev.ironwright.invariants.report.document;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The results for one version of a model, as its exported page states them.
///
/// @param instance the instance of the trace, or else of the latest check
/// @param verdicts the overall results, followed by any warnings
/// @param assumptions descriptions of the instance's bounds, network and so on, by topic
/// @param proof the report of a proof attempt, which may have failed
public record ModelSummary(
        Loaded model,
        Instance instance,
        Optional<Trace> trace,
        List<Sentence> verdicts,
        List<ClaimLine> claims,
        Map<String, List<String>> assumptions,
        Optional<ReportDocument> proof) {

    /// A claim with its status.
    ///
    /// @param status the verdict as the opening words, and its scope as the text
    public record ClaimLine(ClaimType claim, Sentence status, String explanation) {}
}
