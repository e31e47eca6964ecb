package dev.ironwright.reports.document;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.explain.ChangedLines;
import dev.ironwright.reports.explain.Explanation;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The results for one version of a model, as its exported page states them.
///
/// @param instance the instance of the trace, or else of the latest check
/// @param verdicts the overall results, followed by any warnings
/// @param assumptions descriptions of the instance's bounds, network and so on, by topic
/// @param proof the report of a proof attempt, which may have failed
/// @param changes the lines of the model to mark as those of its variant
public record ModelSummary(
        Loaded model,
        Instance instance,
        Optional<Trace> trace,
        List<Sentence> verdicts,
        List<ClaimLine> claims,
        Map<String, List<String>> assumptions,
        Optional<ReportDocument> proof,
        ChangedLines changes,
        GeneratedCode generatedCode) {

    /// The generated classes of the model's hosts and types.
    ///
    /// @param stepsByState the code of each step that has any, by the index of the next state
    /// @param notice why there are no files, or an empty text
    public record GeneratedCode(
            List<SourceFile> files,
            ChangedLines changes,
            Map<Integer, Explanation> stepsByState,
            String notice) {
        public static GeneratedCode missing(String notice) {
            return new GeneratedCode(List.of(), ChangedLines.NONE, Map.of(), notice);
        }
    }

    /// A claim with its status.
    ///
    /// @param status the verdict as the opening words, and its scope as the text
    public record ClaimLine(ClaimType claim, Sentence status, String explanation) {}
}
