package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.explore.steps.Offer;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.trace.model.Field;
import dev.ironwright.workbench.trace.model.StateCard;
import dev.ironwright.workbench.trace.model.StepRow;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the list of a state's enabled and disabled actions, grouped by host.
final class Choices {

    private static final String SHARED = HostScene.SHARED;
    private static final String NETWORK = "network";
    private static final int MAX_EFFECT_LENGTH = 160;

    private final Calls calls;
    private final ExplorationNode node;
    private final GlobalState state;

    private Choices(Instance instance, ExplorationNode node) {
        calls = Calls.of(instance);
        this.node = node;
        state = node.state();
    }

    /// Returns the enabled steps and disabled actions of a state, without headings.
    static List<Choice> of(
            ExplorationNode node, AvailableSteps availableSteps, List<Disabled> disabled) {
        var choices = new Choices(availableSteps.instance(), node);
        var lines = new ArrayList<Choice>(choices.steps(availableSteps.offers()));
        lines.addAll(choices.disabledRows(disabled));
        return lines;
    }

    /// Returns the rows that match the filter, grouped by host, with enabled steps first.
    static List<Choice> filterAndGroup(
            GlobalState state, List<Choice> lines, String filter, boolean includeDisabled) {
        var searchTerms = filter.toLowerCase(java.util.Locale.ROOT).strip().split("\\s+");
        var groups =
                lines.stream()
                        .filter(line -> Stream.of(searchTerms).allMatch(line::matches))
                        .collect(Collectors.partitioningBy(Choice.Step.class::isInstance));
        var rows = new ArrayList<>(groupByHost(state, groups.getOrDefault(true, List.of())));
        if (includeDisabled) {
            rows.addAll(groupByHost(state, groups.getOrDefault(false, List.of())));
        }
        return rows;
    }

    private static List<Choice> groupByHost(GlobalState state, List<Choice> lines) {
        var groups = lines.stream().collect(Collectors.groupingBy(Choices::host));
        var rows = new ArrayList<Choice>();
        roleIndexByGroup(state)
                .forEach((name, role) -> {
                    var group = groups.getOrDefault(name, List.of());
                    if (!group.isEmpty()) {
                        rows.add(header(name, role, group));
                        rows.addAll(group);
                    }
                });
        return rows;
    }

    private static Choice header(String name, int role, List<Choice> group) {
        var steps = group.stream().filter(Choice.Step.class::isInstance).count();
        return new Choice.Header(name, role, (int) steps);
    }

    private static Map<String, Integer> roleIndexByGroup(GlobalState state) {
        var roles = state.hosts().stream().map(host -> host.id().role()).distinct().toList();
        var groups = new LinkedHashMap<String, Integer>();
        state.hosts()
                .forEach(host -> groups.put(host.id().toString(), roles.indexOf(host.id().role())));
        groups.put(SHARED, roles.size());
        groups.put(NETWORK, -1);
        return groups;
    }

    private static String host(Choice choice) {
        return switch (choice) {
            case Choice.Header header -> header.name();
            case Choice.Step step -> step.host();
            case Choice.DisabledAction disabled -> disabled.host();
        };
    }

    private List<Choice.Step> steps(List<Offer> offers) {
        var lines = offers.stream().map(this::step).toList();
        var countsByKey =
                lines.stream()
                        .collect(Collectors.groupingBy(Choices::displayKey, Collectors.counting()));
        return lines.stream()
                .map(line ->
                        countsByKey.getOrDefault(displayKey(line), 0L) > 1
                                ? markAmbiguous(line)
                                : line)
                .toList();
    }

    private static List<String> displayKey(Choice.Step line) {
        return List.of(line.host(), line.title(), line.detail());
    }

    private static Choice.Step markAmbiguous(Choice.Step line) {
        return new Choice.Step(
                line.host(),
                line.offer(),
                line.title(),
                line.detail(),
                line.effect(),
                true,
                line.marker());
    }

    private Choice.Step step(Offer offer) {
        return switch (offer.transition().step()) {
            case Step.Taken(var host, var action, var received, var sent) ->
                    stepRow(
                            host.toString(),
                            calls.text(action),
                            StepRow.detail(received, sent),
                            offer);
            case Step.Shared(var action) -> stepRow(SHARED, calls.text(action), "", offer);
            case Step.Drop(var packet, var _) ->
                    stepRow(NETWORK, "Lose a packet", StepRow.describeLost(packet), offer);
            case Step.Duplicate(var packet, var _) ->
                    stepRow(NETWORK, "Duplicate a packet", StepRow.describeLost(packet), offer);
            case Step.Environmental environmental ->
                    stepRow(NETWORK, environmental.words(), "", offer);
        };
    }

    private Choice.Step stepRow(String host, String title, String detail, Offer offer) {
        boolean alreadyVisited =
                node.children().stream()
                        .anyMatch(each ->
                                each.transition().filter(offer.transition()::equals).isPresent());
        var mark =
                alreadyVisited
                        ? Choice.Marker.VISITED
                        : offer.outOfBounds() && !node.outOfBounds()
                                ? Choice.Marker.LEAVES_BOUNDS
                                : Choice.Marker.NONE;
        return new Choice.Step(
                host, offer, title, detail, describeEffect(offer.transition()), false, mark);
    }

    /// Returns a truncated summary of the fields that a step changes, excluding the network.
    private String describeEffect(Trace.Transition transition) {
        if (transition.after().equals(state)) {
            return "changes nothing";
        }
        var text =
                StateCard.of(Optional.of(state), transition.after()).stream()
                        .filter(StateCard::changed)
                        .flatMap(card -> card.fields().stream())
                        .filter(field -> field.kind() != Field.Kind.SAME)
                        .filter(field -> !field.value().isEmpty())
                        .map(Choices::describeChange)
                        .collect(Collectors.joining(", "));
        return text.length() <= MAX_EFFECT_LENGTH
                ? text
                : text.substring(0, MAX_EFFECT_LENGTH) + "…";
    }

    private static String describeChange(Field field) {
        var name = field.name().isEmpty() ? "" : field.name() + " ";
        return switch (field.kind()) {
            case ADDED -> "+" + name + field.value();
            case REMOVED -> "−" + name + field.value();
            case SAME, CHANGED -> name + field.before().orElse("") + " → " + field.value();
        };
    }

    /// Returns the list rows for disabled actions. Actions share a row if they have the same
    /// host and type, and are disabled for the same reason.
    private List<Choice.DisabledAction> disabledRows(List<Disabled> disabled) {
        var groups =
                disabled.stream()
                        .collect(
                                Collectors.groupingBy(
                                        each ->
                                                List.of(
                                                        each.host()
                                                                .map(Object::toString)
                                                                .orElse(SHARED),
                                                        each.action().getClass().getSimpleName(),
                                                        each.reason()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        return groups.entrySet().stream()
                .map(entry ->
                        new Choice.DisabledAction(
                                entry.getKey().get(0),
                                title(entry.getValue()),
                                describePackets(entry.getValue()),
                                entry.getKey().get(2)))
                .toList();
    }

    private String title(List<Disabled> group) {
        var action = group.getFirst().action();
        return group.stream().allMatch(it -> it.action().equals(action))
                ? calls.text(action)
                : action.getClass().getSimpleName() + "(…)";
    }

    private static String describePackets(List<Disabled> group) {
        var packets = group.stream().flatMap(each -> each.packet().stream()).distinct().toList();
        if (packets.isEmpty()) {
            return "";
        }
        var first = packets.getFirst();
        var text = "← " + first.source() + "  " + ValueText.call(first.message());
        return packets.size() == 1 ? text : text + "  and %,d more".formatted(packets.size() - 1);
    }
}
