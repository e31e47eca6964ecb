package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.protocols.Values;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The result of any [ProofMethod]. It contains only text, so that it can be stored.
///
/// @param lines the report, without the verdict and the parts about single claims
/// @param claims the outcome for each claim or lemma that has one, by name
/// @param suggestionWarning a reason not to insert the suggestions, or empty
/// @param commandLine the equivalent command, or empty
/// @param requestedNames the claims that a proof attempted; empty for a bounded method
/// @param refutesInduction whether the verdict rests on a counterexample to induction; false in
///     the files of earlier releases
public record ProofResult(
        ProofMethod method,
        ResultInputs inputs,
        Sentence verdict,
        List<Line> lines,
        Map<String, ClaimOutcome> claims,
        List<Suggestion> suggestions,
        String suggestionWarning,
        Optional<Location> unsupportedLocation,
        String commandLine,
        List<String> requestedNames,
        List<UsedContract> contracts,
        Optional<Success> success,
        Optional<FoundLemmas> found,
        boolean refutesInduction) {

    /// A contract, with the proved claims that rest on it.
    public record UsedContract(Premise premise, List<String> claimNames) {}

    /// The parts of a successful proof that the table does not show.
    ///
    /// @param scope a sentence on the bounds that the proof covers
    /// @param hasCaveats whether the proof needs attention, apart from its tested contracts
    /// @param isInDoubt whether a doubt makes the verdict `unknown`
    /// @param basis the warnings and the general assumptions
    public record Success(
            List<String> provedNames,
            String scope,
            boolean hasCaveats,
            boolean isInDoubt,
            String remarks,
            List<Line> basis) {

        /// Returns the opening words of the banner of a proof that needs attention.
        String cautionWords() {
            return isInDoubt ? "Proof in doubt: " : "Proved with caveats: ";
        }
    }

    /// A line of the report.
    ///
    /// @param index identifies the line's trace or figure in the session that produced it
    public record Line(ReportLine.Style style, String text, int index) {}

    /// The outcome for one claim.
    ///
    /// @param summary a few words, such as `broken by Commit`
    /// @param hasFailed whether the claim is violated, or has an open obligation
    public record ClaimOutcome(
            Severity severity, String summary, List<Line> lines, boolean hasFailed) {
        ClaimOutcome(Severity severity, String summary, List<Line> lines) {
            this(severity, summary, lines, severity == Severity.BAD);
        }

        /// A claim with an open obligation may still be true, so it is not red.
        static ClaimOutcome open(String summary, List<Line> lines) {
            var amberLines =
                    Values.map(
                            lines,
                            it ->
                                    it.style == ReportLine.Style.BAD
                                            ? new Line(ReportLine.Style.CAUTION, it.text, it.index)
                                            : it);
            return new ClaimOutcome(Severity.CAUTION, summary, amberLines, true);
        }
    }

    /// A line in one of the model's files.
    public record Location(String fileName, int line) {}

    /// A lemma that the user can insert into the model.
    public record Suggestion(String name, String statement, String source, List<Line> details) {

        public InferredLemma toLemma() {
            return new InferredLemma(name, statement, source, Optional.empty());
        }
    }

    /// Returns true if the requested claims were proved for all bounds, perhaps with caveats.
    public boolean isProved() {
        return success.isPresent();
    }

    /// Returns true if the result is a counterexample to induction, and not a violation.
    boolean isNotInductive() {
        return verdict.severity() == Severity.CAUTION && refutesInduction;
    }

    List<Premise> contractsOf(String claimName) {
        return contracts.stream()
                .filter(it -> it.claimNames.contains(claimName))
                .map(UsedContract::premise)
                .toList();
    }

    List<String> failedClaims() {
        return claims.entrySet().stream()
                .filter(it -> it.getValue().hasFailed())
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Returns the report for an export, without the command line.
    ReportDocument toDocument() {
        var out = new DocumentBuilder();
        claims.values().stream()
                .filter(ClaimOutcome::hasFailed)
                .forEach(it -> addLines(it.lines(), out));
        addLines(lines, out);
        if (!suggestions.isEmpty()) {
            out.addHeading("Suggested lemmas");
            suggestions.forEach(it -> out.addCode(it.source()));
        }
        if (!foundLemmas().isEmpty()) {
            out.addHeading("Lemmas that were found and proved");
            foundLemmas().forEach(it -> out.addCode(it.source()));
        }
        return out.build(List.of(verdict));
    }

    public List<Suggestion> foundLemmas() {
        return found.map(FoundLemmas::lemmas).orElse(List.of());
    }

    private static void addLines(List<Line> lines, DocumentBuilder out) {
        for (var line : lines) {
            switch (line.style()) {
                case HEADING -> out.addHeading(line.text());
                case CODE -> out.addCode(line.text());
                case BAD -> out.addText(Severity.BAD, 1, line.text());
                case CAUTION -> out.addText(Severity.CAUTION, 1, line.text());
                case TEXT, GOOD, QUIET -> out.addText(line.text());
            }
        }
    }
}
