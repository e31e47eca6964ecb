package dev.ironwright.reports;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.Coverage.ActionCoverage;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.StrayValues;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.simulation.ModelUse;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Ambiguities;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Warnings about a check: vacuous actions and claims, repeated settings and hidden packets.
public final class CheckWarnings {

    private static final int MAX_LISTED_HOSTS = 8;

    private CheckWarnings() {}

    /// A sign that the check may not have covered what the author intended.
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
        OUTSIDE_DOMAIN,
        ABSENT_PACKET,
        AMBIGUOUS_COMPONENT,
        UNEXPECTEDLY_ENABLED,
        NEVER_TAKEN
    }

    /// Returns the warnings about a check, except for those that `@When` conditions of actions
    /// anticipate.
    public static List<Warning> of(Report report) {
        return withoutExpected(includingExpected(report), report.instance());
    }

    /// Returns the corresponding warnings about a simulation.
    public static List<Warning> of(Instance instance, WalkReport walks, ModelUse use) {
        var warnings = new ArrayList<Warning>();
        var actions = new ArrayList<ActionCoverage>();
        walks.reach()
                .actions()
                .forEach((name, count) -> {
                    actions.add(new ActionCoverage(name, count, 0, Map.of()));
                    if (count == 0) {
                        warnings.add(
                                new Warning(Kind.NEVER_TAKEN, name, name + " was never taken"));
                    }
                });
        var coverage = new Coverage(actions, use.claims());
        if (walks.verdict() instanceof Verdict.HoldsWithin) {
            addClaimWarnings(instance.model(), coverage, warnings);
            ModelDescriptions.goalNames(instance.model()).stream()
                    .filter(it -> !walks.reach().goals().contains(it))
                    .forEach(it ->
                            warnings.add(
                                    new Warning(Kind.NOT_REACHED, it, it + " was never reached")));
        }
        warnings.addAll(modelWarnings(instance, coverage, use.strayValues()));
        return withoutExpected(warnings, instance);
    }

    private static List<Warning> withoutExpected(List<Warning> warnings, Instance instance) {
        var model = instance.model();
        var actionsOff = falseActionConditions(instance).keySet();
        warnings.removeIf(warning -> isExpected(warning, model, actionsOff));
        return warnings;
    }

    private static boolean isExpected(Warning warning, Model model, Set<String> actionsOff) {
        if (warning.kind() == Kind.NEVER_ENABLED || warning.kind() == Kind.NEVER_TAKEN) {
            return actionsOff.contains(warning.subjectName());
        }
        return warning.kind() == Kind.NEVER_ASKED
                && model.claim(warning.subjectName()).stream()
                        .flatMap(claim -> claim.components().stream())
                        .anyMatch(it ->
                                it instanceof Component.Packets(var message)
                                        && isReceivedOnlyBy(actionsOff, message, model));
    }

    private static boolean isReceivedOnlyBy(Set<String> actions, Class<?> message, Model model) {
        var receivers =
                model.actions().stream()
                        .filter(action ->
                                action.message()
                                        .filter(it ->
                                                it.isAssignableFrom(message)
                                                        || message.isAssignableFrom(it))
                                        .isPresent())
                        .map(ActionType::name)
                        .toList();
        return !receivers.isEmpty() && actions.containsAll(receivers);
    }

    /// Returns all warnings about a check.
    public static List<Warning> includingExpected(Report report) {
        var warnings = new ArrayList<>(vacuityWarnings(report));
        warnings.addAll(
                modelWarnings(
                        report.instance(), report.coverage(), report.remarks().strayValues()));
        return warnings;
    }

    private static List<Warning> modelWarnings(
            Instance instance, Coverage coverage, StrayValues strayValues) {
        var warnings = setupAndPacketWarnings(instance, coverage, strayValues.unknownHosts());
        for (var excess : strayValues.excesses()) {
            var text =
                    ("%s %s. The annotation is a domain for induct and infer, and does not limit a"
                                    + " search. To limit the value, add a guard or a Constraint")
                            .formatted(excess.component(), excess.description());
            warnings.add(new Warning(Kind.OUTSIDE_DOMAIN, excess.component(), text));
        }
        addUnexpectedActionWarnings(instance, coverage, warnings);
        Ambiguities.in(instance)
                .forEach((name, text) ->
                        warnings.add(new Warning(Kind.AMBIGUOUS_COMPONENT, name, text)));
        instance.model().claims().stream()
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
    private static List<Warning> setupAndPacketWarnings(
            Instance instance, Coverage coverage, List<HostId> unknownHosts) {
        var warnings = new ArrayList<Warning>();
        for (var text : instance.repeatedSettings()) {
            warnings.add(new Warning(Kind.REPEATED_SETTING, "setup", text));
        }

        if (!unknownHosts.isEmpty()) {
            var text =
                    ("a state or packet contains the id of a host that does not exist: %s. The"
                                    + " hosts are %s. Correct the role or index, or use Optional"
                                    + " for an absent host")
                            .formatted(abbreviate(unknownHosts), abbreviate(instance.hosts()));
            warnings.add(new Warning(Kind.UNKNOWN_HOST, unknownHosts.getFirst().toString(), text));
        }
        for (var claimCoverage : coverage.claims()) {
            if (claimCoverage.hiddenCopies()) {
                var text =
                        claimCoverage.claim()
                                + " saw equal packets as one, because Packets<…> lists each once."
                                + " If the claim counts packets or sums their values,"
                                + " use PacketCopies<…>, which prove does not support";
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
                    report.exploredAll() ? coverageWarnings(report, List.of()) : List.of();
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
        addClaimWarnings(report.instance().model(), report.coverage(), warnings);
        for (var goalName : unreachedGoals) {
            var text = goalName + " was not reached in any explored state";
            warnings.add(new Warning(Kind.NOT_REACHED, goalName, text));
        }
        return warnings;
    }

    private static Map<String, String> falseActionConditions(Instance instance) {
        return instance.model().falseActionConditions(instance.bounds());
    }

    /// Warns of each action that was enabled although its `@When` condition is false.
    private static void addUnexpectedActionWarnings(
            Instance instance, Coverage coverage, List<Warning> warnings) {
        var falseConditions = falseActionConditions(instance);
        for (var actionCoverage : coverage.actions()) {
            var name = actionCoverage.action();
            if (actionCoverage.enabled() > 0 && falseConditions.containsKey(name)) {
                var text =
                        ("%s was enabled although its @When condition %s is false. @When does not"
                                        + " disable an action: test the bounds in its step, or"
                                        + " correct the condition")
                                .formatted(name, falseConditions.get(name));
                warnings.add(new Warning(Kind.UNEXPECTEDLY_ENABLED, name, text));
            }
        }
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

    private static void addClaimWarnings(Model model, Coverage coverage, List<Warning> warnings) {
        for (var claimCoverage : coverage.claims()) {
            var claimKind = model.claim(claimCoverage.claim()).map(ClaimKind::of);
            if (claimCoverage.tuples() == 0
                    && claimKind.filter(ClaimKind::isVacuousIfUnevaluated).isPresent()
                    && !Prohibitions.isProhibition(model, claimCoverage.claim())) {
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
