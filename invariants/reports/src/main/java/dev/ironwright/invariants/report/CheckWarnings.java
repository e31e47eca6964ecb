package dev.ironwright.invariants.report;

import dev.ironwright.explorer.Coverage.ActionCoverage;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.model.Ambiguities;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Warnings about a check: vacuous actions and claims, repeated settings and hidden packets.
public final class CheckWarnings {

    private static final int MAX_LISTED_HOSTS = 8;

    private CheckWarnings() {}

    /// A reason to doubt that the check covered what the author intended.
    ///
    /// @param subjectName the action or claim
    /// @param text a sentence without its full stop
    public record Warning(Kind kind, String subjectName, String text) {}

    /// The cause of a warning.
    public enum Kind {
        NEVER_ENABLED,
        NEVER_ASKED,
        PREMISE_NEVER_TRUE,
        NOT_REACHED,
        EQUAL_PACKETS,
        REPEATED_SETTING,
        UNKNOWN_HOST,
        ABSENT_PACKET,
        AMBIGUOUS_COMPONENT
    }

    /// Returns all warnings about a check.
    public static List<Warning> of(Report report) {
        var warnings = new ArrayList<>(vacuityWarnings(report));
        warnings.addAll(setupAndPacketWarnings(report));
        Ambiguities.in(report.instance())
                .forEach((name, text) ->
                        warnings.add(new Warning(Kind.AMBIGUOUS_COMPONENT, name, text)));
        report.instance().model().claims().stream()
                .filter(CheckWarnings::appliesToAbsentPackets)
                .map(CheckWarnings::absentPacketWarning)
                .forEach(warnings::add);
        return warnings;
    }

    /// Only the premise of a liveness claim requires its packets to be in the network.
    private static boolean appliesToAbsentPackets(ClaimType claim) {
        return claim.is(Temporal.class)
                && !claim.is(LeadsTo.class)
                && !claim.is(Chain.class)
                && claim.components().stream().anyMatch(Component.Packets.class::isInstance);
    }

    private static Warning absentPacketWarning(ClaimType claim) {
        var text =
                claim.name()
                        + " treats each Packet<…> as a constant, even in behaviours that never send"
                        + " it. Use Packets<…> to read the network, or LeadsTo for a packet in"
                        + " flight";
        return new Warning(Kind.ABSENT_PACKET, claim.name(), text);
    }

    /// Returns warnings about settings that the model specifies twice, ids of nonexistent
    /// hosts, and claims that treat duplicate packets as one packet. These warnings are
    /// reported for every verdict, because they may explain a violation.
    private static List<Warning> setupAndPacketWarnings(Report report) {
        var warnings = new ArrayList<Warning>();
        for (var text : report.instance().repeatedSettings()) {
            warnings.add(new Warning(Kind.REPEATED_SETTING, "setup", text));
        }
        var unknownHosts = report.remarks().unknownHosts();
        if (!unknownHosts.isEmpty()) {
            var text =
                    ("a state or packet contains the id of a host that does not exist: %s. The"
                                    + " hosts are %s. Correct the role or index, or use Optional"
                                    + " for an absent host")
                            .formatted(
                                    abbreviate(unknownHosts),
                                    abbreviate(report.instance().hosts()));
            warnings.add(new Warning(Kind.UNKNOWN_HOST, unknownHosts.getFirst().toString(), text));
        }
        for (var claimCoverage : report.coverage().claims()) {
            if (claimCoverage.hiddenCopies()) {
                var text =
                        claimCoverage.claim()
                                + " saw equal packets as one, because Packets<…> lists each once."
                                + " Use PacketCopies<…> to count every copy";
                warnings.add(new Warning(Kind.EQUAL_PACKETS, claimCoverage.claim(), text));
            }
        }
        return warnings;
    }

    private static String abbreviate(List<HostId> hosts) {
        var suffix = hosts.size() > MAX_LISTED_HOSTS ? ", …" : "";
        return hosts.stream()
                .limit(MAX_LISTED_HOSTS)
                .map(HostId::toString)
                .collect(Collectors.joining(", ", "", suffix));
    }

    /// Returns the warnings about vacuous actions, claims and goals. Returns none if a
    /// violation or the user ended the search early, because coverage is then meaningless.
    private static List<Warning> vacuityWarnings(Report report) {
        return switch (report.verdict()) {
            case Verdict.Holds _, Verdict.NotLive _, Verdict.BrokenLink _ ->
                    coverageWarnings(report, List.of());
            case Verdict.Unreached(var missedGoals) -> coverageWarnings(report, missedGoals);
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
        for (var goalName : unreachedGoals) {
            var text = goalName + " was not reached in any explored state";
            warnings.add(new Warning(Kind.NOT_REACHED, goalName, text));
        }
        return warnings;
    }

    private static void addActionWarnings(Report report, List<Warning> warnings) {
        for (var actionCoverage : report.coverage().actions()) {
            if (actionCoverage.enabled() == 0) {
                var text =
                        actionCoverage.action()
                                + " was never enabled"
                                + commonestSkipReason(actionCoverage);
                warnings.add(new Warning(Kind.NEVER_ENABLED, actionCoverage.action(), text));
            }
        }
    }

    private static void addClaimWarnings(Report report, List<Warning> warnings) {
        var model = report.instance().model();
        for (var claimCoverage : report.coverage().claims()) {
            var claimKind = model.claim(claimCoverage.claim()).map(ClaimKind::of);
            if (claimCoverage.tuples() == 0
                    && claimKind.filter(ClaimKind::isVacuousIfUnevaluated).isPresent()) {
                var text =
                        claimCoverage.claim()
                                + " was never evaluated: no explored state has values"
                                + " for its parameters";
                warnings.add(new Warning(Kind.NEVER_ASKED, claimCoverage.claim(), text));
            }
            claimCoverage
                    .premises()
                    .forEach((premiseName, timesTrue) -> {
                        if (timesTrue == 0) {
                            warnings.add(vacuousPremiseWarning(claimCoverage.claim(), premiseName));
                        }
                    });
        }
    }

    private static Warning vacuousPremiseWarning(String claimName, String premiseName) {
        var text =
                "%s is vacuous in \"%s\": its premise was never true"
                        .formatted(claimName, premiseName);
        return new Warning(Kind.PREMISE_NEVER_TRUE, claimName, text);
    }

    private static String commonestSkipReason(ActionCoverage actionCoverage) {
        return actionCoverage.skipped().entrySet().stream()
                .min(
                        Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                                .thenComparing(Map.Entry.comparingByKey()))
                .map(reason -> ", most often because: " + reason.getKey())
                .orElse("");
    }
}
