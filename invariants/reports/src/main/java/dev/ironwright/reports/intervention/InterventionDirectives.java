package dev.ironwright.reports.intervention;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Packet;
import dev.ironwright.reports.ValueText;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Stores interventions as comments in a scenario. The directives after a step together replace
/// the interventions from that state on:
///
/// | directive | meaning |
/// |---|---|
/// | `#@ stopped HOST`, `#@ isolated HOST` | a stopped or isolated host |
/// | `#@ group HOST HOST…` | one side of a partition |
/// | `#@ cut HOST -> HOST` | a link that is cut in this direction |
/// | `#@ dropped PACKET`, `#@ arrived PACKET` | a dropped packet, or one that waits at its host |
/// | `#@ none` | no intervention |
public final class InterventionDirectives {
    /// The start of a comment that is a directive.
    public static final String PREFIX = "#@ ";

    private static final Pattern INTERVENTION_PATTERN =
            Pattern.compile("(?s)none|(stopped|isolated|group|cut|dropped|arrived) .*");

    private InterventionDirectives() {}

    /// Returns the directives for interventions, without their prefix.
    public static List<String> format(UserInterventions interventions) {
        var directives = new ArrayList<String>();
        var networkFaults = interventions.networkFaults();
        interventions.stoppedHosts().forEach(host -> directives.add("stopped " + host));
        networkFaults.isolatedHosts().forEach(host -> directives.add("isolated " + host));
        networkFaults
                .groups()
                .forEach(group -> directives.add("group " + Joiner.on(' ').join(group)));
        networkFaults.cutLinks().forEach(link -> directives.add(cutDirective(link)));
        interventions
                .droppedPackets()
                .forEach(packet -> directives.add("dropped " + packetText(packet)));
        interventions
                .arrivedPackets()
                .forEach(packet -> directives.add("arrived " + packetText(packet)));
        return directives.isEmpty() ? List.of("none") : directives;
    }

    private static String cutDirective(NetworkFaults.Link link) {
        return "cut %s -> %s".formatted(link.source(), link.destination());
    }

    private static String packetText(Packet<?> packet) {
        return "%s -> %s %s"
                .formatted(packet.source(), packet.destination(), ValueText.of(packet.message()))
                .replaceAll("\\R|\\s", " ")
                .strip();
    }

    /// Returns the text of a directive without its prefix, or empty for any other line.
    public static Optional<String> directiveOf(ScenarioLine line) {
        return line instanceof ScenarioLine.BlankOrComment(var _, var text)
                        && text.startsWith(PREFIX)
                ? Optional.of(text.substring(PREFIX.length()).strip())
                : Optional.empty();
    }

    /// Returns true if the line ends the scenario's own path, or one of its saved branches.
    public static boolean startsBranch(ScenarioLine line) {
        return directiveOf(line).filter(it -> it.startsWith("branch ")).isPresent();
    }

    /// Returns true if the line is one of the directives in the table above.
    public static boolean isIntervention(ScenarioLine line) {
        return directiveOf(line).filter(INTERVENTION_PATTERN.asMatchPredicate()).isPresent();
    }

    /// Returns the directives of a scenario's own path, by the index of the state that they follow.
    public static ListMultimap<Integer, String> byStateIndex(List<ScenarioLine> lines) {
        var directivesByState = ArrayListMultimap.<Integer, String>create();
        int stateIndex = 0;
        for (var line : lines) {
            var directive = directiveOf(line);
            if (startsBranch(line)) {
                break;
            }
            stateIndex += line instanceof ScenarioLine.StepLine ? 1 : 0;
            directivesByState.putAll(stateIndex, directive.stream().toList());
        }
        return directivesByState;
    }

    /// Returns the interventions in each state of a trace.
    public static List<UserInterventions> parseAlong(
            Trace trace, ListMultimap<Integer, String> directivesByState) {
        var interventionsByState = new ArrayList<UserInterventions>();
        interventionsByState.add(
                parse(directivesByState.get(0), trace.initial()).orElse(UserInterventions.NONE));
        for (var transition : trace.transitions()) {
            interventionsByState.add(
                    parse(directivesByState.get(interventionsByState.size()), transition.after())
                            .orElseGet(() ->
                                    interventionsByState.getLast().afterStep(transition.step())));
        }
        return interventionsByState;
    }

    /// Parses the directives of one state. Hosts and packets that the state lacks are ignored.
    ///
    /// @return empty if no directive concerns interventions
    public static Optional<UserInterventions> parse(List<String> directives, GlobalState state) {
        if (directives.stream().noneMatch(INTERVENTION_PATTERN.asMatchPredicate())) {
            return Optional.empty();
        }
        var hosts = ImmutableSet.copyOf(state.hosts().stream().map(At::id).toList());
        var groups =
                directives.stream()
                        .filter(directive -> directive.startsWith("group "))
                        .map(Splitter.onPattern("[\\s,]+")::splitToList)
                        .map(hostNames ->
                                Sets.filter(hosts, host -> hostNames.contains(host.toString())))
                        .collect(Collectors.toCollection(ArrayList::new));
        // The hosts that no directive lists form a group of their own.
        var listedHosts = groups.stream().flatMap(Set::stream).collect(Collectors.toSet());
        groups.add(Sets.difference(hosts, listedHosts));
        var cutLinks =
                hosts.stream()
                        .flatMap(source ->
                                hosts.stream()
                                        .map(destination ->
                                                new NetworkFaults.Link(source, destination)))
                        .filter(link -> directives.contains(cutDirective(link)))
                        .collect(ImmutableSet.toImmutableSet());
        var packets = ImmutableSet.<Packet<?>>copyOf(state.network());
        return Optional.of(
                new UserInterventions(
                        Sets.filter(hosts, host -> directives.contains("stopped " + host)),
                        new NetworkFaults(
                                        Sets.filter(
                                                hosts,
                                                host -> directives.contains("isolated " + host)),
                                        groups,
                                        cutLinks)
                                .adaptedTo(hosts.asList()),
                        Sets.filter(
                                packets,
                                packet -> directives.contains("dropped " + packetText(packet))),
                        Sets.filter(
                                packets,
                                packet -> directives.contains("arrived " + packetText(packet)))));
    }
}
