package dev.ironwright.operations.prove;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.reports.CheckWarnings;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.CheckDoubts;

import java.util.List;
import java.util.Set;

/// The findings of a proof's samples and of its short check. [ProofDoubts] decides which of them
/// put the proof in doubt, and the verdict mentions the others.
///
/// @param falseClaims the unrequested claims that a sampled state violates
/// @param unexercisedClaims the proved claims that the short check never evaluated, or that have a
///     premise which was never true
/// @param vacuousClaims those of them that a complete check shows to be vacuous
/// @param isCheckComplete whether the short check explored all states at its bounds
public record ProofCaveats(
        List<String> falseClaims,
        List<String> unexercisedClaims,
        List<String> vacuousClaims,
        boolean isCheckComplete) {

    private static final Set<CheckWarnings.Kind> VACUITY_KINDS =
            Set.of(CheckWarnings.Kind.NEVER_ASKED, CheckWarnings.Kind.PREMISE_NEVER_TRUE);

    public static ProofCaveats of(ProofReport report) {
        var check = report.findings().shortCheck();

        var unexercised = check.map(it -> unexercisedClaimsOf(report, it)).orElse(List.of());
        var vacuous = check.map(CheckDoubts::vacuousSafetyClaims).orElse(List.of());
        return new ProofCaveats(
                report.omittedClaims().keySet().stream().filter(report::isKnownToBeFalse).toList(),
                unexercised,
                Values.filter(unexercised, vacuous::contains),
                check.filter(it -> it.verdict() instanceof Verdict.Holds).isPresent());
    }

    /// Omits mere lemmas, which often state that a combination of packets does not exist.
    private static List<String> unexercisedClaimsOf(ProofReport report, Report check) {
        var candidates =
                new LivenessSection(report.findings()).hasLemmas()
                        ? report.findings().requestedClaims()
                        : report.provedClaims();
        var provedClaims =
                Values.filter(
                        check.instance().model().claims(), it -> candidates.contains(it.name()));
        // The check may have used another compilation of the model, without the found lemmas.
        var theorem = Values.map(report.findings().theorem(), ClaimType::name);
        var mainClaims =
                Values.filter(
                        provedClaims,
                        it -> !Model.isProofOnly(it.record()) || theorem.contains(it.name()));
        var names = Values.map(mainClaims.isEmpty() ? provedClaims : mainClaims, ClaimType::name);
        var sampled =
                check.verdict() instanceof Verdict.Holds
                        ? List.<String>of()
                        : report.findings().sampledClaims();
        return CheckWarnings.includingExpected(check).stream()
                .filter(it ->
                        it.kind() != CheckWarnings.Kind.NEVER_ASKED
                                || !sampled.contains(it.subjectName()))
                .filter(it -> VACUITY_KINDS.contains(it.kind()))
                .map(CheckWarnings.Warning::subjectName)
                .filter(names::contains)
                .distinct()
                .toList();
    }

    /// Returns the sentences for the verdict that are no doubts, each preceded by a space.
    String sentences() {
        var text = new StringBuilder();
        if (!falseClaims.isEmpty()) {
            text.append(
                    " A sampled state violates %s.".formatted(TextFormat.joinWithAnd(falseClaims)));
        }
        var others = Values.filter(unexercisedClaims, it -> !vacuousClaims.contains(it));
        if (!others.isEmpty()) {
            text.append(
                    " %s held only vacuously in %s check; see the warnings."
                            .formatted(
                                    TextFormat.joinWithAnd(others),
                                    isCheckComplete ? "a bounded" : "an incomplete"));
        }
        return text.toString();
    }
}
