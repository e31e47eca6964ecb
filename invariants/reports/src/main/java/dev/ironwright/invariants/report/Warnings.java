package dev.ironwright.invariants.report;

import dev.ironwright.explorer.Coverage.ActionCoverage;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Warnings about a check: vacuous actions and claims, repeated settings and hidden packets.
public final class Warnings {

    private Warnings() {}

    /// A reason to doubt that the check covered what the author intended.
    ///
    /// @param of the action or claim
    /// @param text a sentence without its full stop
    public record Warning(Kind kind, String of, String text) {}

    /// The cause of a warning.
    public enum Kind {
        NEVER_ENABLED,
        NEVER_ASKED,
        PREMISE_NEVER_TRUE,
        NOT_REACHED,
        EQUAL_PACKETS,
        REPEATED_SETTING
    }

    /// Returns all warnings about a check.
    public static List<Warning> of(Report report) {
        var warnings = new ArrayList<>(vacuityWarnings(report));
        warnings.addAll(setupAndPacketWarnings(report));
        return warnings;
    }

    /// Returns the warnings about repeated settings, and about claims that saw equal packets
    /// as one. They are reported for every verdict, because they may explain a violation.
    private static List<Warning> setupAndPacketWarnings(Report report) {
        var warnings = new ArrayList<Warning>();
        for (var text : report.instance().repeatedSettings()) {
            warnings.add(new Warning(Kind.REPEATED_SETTING, "setup", text));
        }
        for (var claim : report.coverage().claims()) {
            if (claim.hiddenCopies()) {
                var text =
                        claim.claim()
                                + " saw equal packets as one, because Packets<…> lists each once."
                                + " Use PacketCopies<…> to count every copy";
                warnings.add(new Warning(Kind.EQUAL_PACKETS, claim.claim(), text));
            }
        }
        return warnings;
    }

    /// Returns the warnings about vacuous actions, claims and goals. Returns none if a
    /// violation or the user ended the search early, because coverage is then meaningless.
    private static List<Warning> vacuityWarnings(Report report) {
        return switch (report.verdict()) {
            case Verdict.Holds _, Verdict.NotLive _, Verdict.BrokenLink _ ->
                    coverageWarnings(report, List.of());
            case Verdict.Unreached(var goals) -> coverageWarnings(report, goals);
            case Verdict.HoldsWithin(var limit, var _, var unreachedGoals) ->
                    limit == Verdict.Limit.CANCELLED
                                    || limit == Verdict.Limit.TIME && report.census().cells() == 0
                            ? List.of()
                            : coverageWarnings(report, unreachedGoals);
            case Verdict.Violated _, Verdict.Deadlock _, Verdict.Failed _ -> List.of();
        };
    }

    private static List<Warning> coverageWarnings(Report report, List<String> unreachedGoals) {
        var warnings = new ArrayList<Warning>();
        addActionWarnings(report, warnings);
        addClaimWarnings(report, warnings);
        for (var goal : unreachedGoals) {
            var text = goal + " was not reached in any explored state";
            warnings.add(new Warning(Kind.NOT_REACHED, goal, text));
        }
        return warnings;
    }

    private static void addActionWarnings(Report report, List<Warning> warnings) {
        for (var action : report.coverage().actions()) {
            if (action.enabled() == 0) {
                var text = action.action() + " was never enabled" + commonestReason(action);
                warnings.add(new Warning(Kind.NEVER_ENABLED, action.action(), text));
            }
        }
    }

    private static void addClaimWarnings(Report report, List<Warning> warnings) {
        var model = report.instance().model();
        for (var claim : report.coverage().claims()) {
            var kind = model.claim(claim.claim()).map(ClaimKind::of);
            if (claim.tuples() == 0 && kind.filter(ClaimKind::mustBeAsked).isPresent()) {
                var text =
                        claim.claim()
                                + " was never evaluated: no explored state has values"
                                + " for its parameters";
                warnings.add(new Warning(Kind.NEVER_ASKED, claim.claim(), text));
            }
            claim.premises()
                    .forEach((premiseName, timesTrue) -> {
                        if (timesTrue == 0) {
                            warnings.add(vacuousPremiseWarning(claim.claim(), premiseName));
                        }
                    });
        }
    }

    private static Warning vacuousPremiseWarning(String claim, String premiseName) {
        var text =
                "%s is vacuous in \"%s\": its premise was never true".formatted(claim, premiseName);
        return new Warning(Kind.PREMISE_NEVER_TRUE, claim, text);
    }

    private static String commonestReason(ActionCoverage action) {
        return action.skipped().entrySet().stream()
                .min(
                        Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                                .thenComparing(Map.Entry.comparingByKey()))
                .map(reason -> ", most often because: " + reason.getKey())
                .orElse("");
    }
}
