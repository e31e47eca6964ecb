package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.explore.steps.Offer;
import dev.ironwright.workbench.explore.steps.Situation;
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
    private static final int LONG = 160;

    private final Calls calls;
    private final ExplorationNode visit;
    private final GlobalState state;

    private Choices(Instance instance, ExplorationNode visit) {
        calls = Calls.of(instance);
        this.visit = visit;
        state = visit.state();
    }

    /// Returns the enabled steps and disabled actions of a state, without headings.
    static List<Choice> of(ExplorationNode visit, Situation situation, List<Disabled> disabled) {
        var choices = new Choices(situation.instance(), visit);
        var lines = new ArrayList<Choice>(choices.steps(situation.offers()));
        lines.addAll(choices.refused(disabled));
        return lines;
    }

    /// The lines that have all of the words, each host's below a head: first all that can happen, then what
    /// cannot.
    static List<Choice> arranged(
            GlobalState state, List<Choice> lines, String filter, boolean refusedToo) {
        var words = filter.toLowerCase(java.util.Locale.ROOT).strip().split("\\s+");
        var kept =
                lines.stream()
                        .filter(line -> Stream.of(words).allMatch(line::matches))
                        .collect(Collectors.partitioningBy(Choice.Step.class::isInstance));
        var arranged = new ArrayList<>(byHost(state, kept.getOrDefault(true, List.of())));
        if (refusedToo) {
            arranged.addAll(byHost(state, kept.getOrDefault(false, List.of())));
        }
        return arranged;
    }

    private static List<Choice> byHost(GlobalState state, List<Choice> lines) {
        var kept = lines.stream().collect(Collectors.groupingBy(Choices::host));
        var arranged = new ArrayList<Choice>();
        groups(state)
                .forEach((name, role) -> {
                    var group = kept.getOrDefault(name, List.of());
                    if (!group.isEmpty()) {
                        arranged.add(head(name, role, group));
                        arranged.addAll(group);
                    }
                });
        return arranged;
    }

    private static Choice head(String name, int role, List<Choice> group) {
        var steps = group.stream().filter(Choice.Step.class::isInstance).count();
        return new Choice.Head(name, role, (int) steps);
    }

    private static Map<String, Integer> groups(GlobalState state) {
        var roles = state.hosts().stream().map(at -> at.id().role()).distinct().toList();
        var groups = new LinkedHashMap<String, Integer>();
        state.hosts().forEach(at -> groups.put(at.id().toString(), roles.indexOf(at.id().role())));
        groups.put(SHARED, roles.size());
        groups.put(NETWORK, -1);
        return groups;
    }

    private static String host(Choice choice) {
        return switch (choice) {
            case Choice.Head head -> head.name();
            case Choice.Step step -> step.host();
            case Choice.Refused refused -> refused.host();
        };
    }

    private List<Choice.Step> steps(List<Offer> offers) {
        var lines = offers.stream().map(this::step).toList();
        var alike =
                lines.stream().collect(Collectors.groupingBy(Choices::look, Collectors.counting()));
        return lines.stream()
                .map(line -> alike.getOrDefault(look(line), 0L) > 1 ? asTwin(line) : line)
                .toList();
    }

    private static List<String> look(Choice.Step line) {
        return List.of(line.host(), line.title(), line.detail());
    }

    private static Choice.Step asTwin(Choice.Step line) {
        return new Choice.Step(
                line.host(),
                line.offer(),
                line.title(),
                line.detail(),
                line.effect(),
                true,
                line.mark());
    }

    private Choice.Step step(Offer offer) {
        return switch (offer.transition().step()) {
            case Step.Taken(var host, var action, var received, var sent) ->
                    line(
                            host.toString(),
                            calls.text(action),
                            StepRow.detail(received, sent),
                            offer);
            case Step.Shared(var action) -> line(SHARED, calls.text(action), "", offer);
            case Step.Drop(var packet, var _) ->
                    line(NETWORK, "Lose a packet", StepRow.lost(packet), offer);
            case Step.Duplicate(var packet, var _) ->
                    line(NETWORK, "Duplicate a packet", StepRow.lost(packet), offer);
            case Step.Environmental environmental ->
                    line(NETWORK, environmental.words(), "", offer);
        };
    }

    private Choice.Step line(String host, String title, String detail, Offer offer) {
        boolean visited =
                visit.children().stream()
                        .anyMatch(each ->
                                each.transition().filter(offer.transition()::equals).isPresent());
        var mark =
                visited
                        ? Choice.Mark.VISITED
                        : offer.beyond() && !visit.beyond()
                                ? Choice.Mark.LEAVES_BOUNDS
                                : Choice.Mark.NONE;
        return new Choice.Step(host, offer, title, detail, effect(offer.transition()), false, mark);
    }

    /// What the step changes, but for the network, as far as it fits on a line or two.
    private String effect(Trace.Transition transition) {
        if (transition.after().equals(state)) {
            return "changes nothing";
        }
        var text =
                StateCard.of(Optional.of(state), transition.after()).stream()
                        .filter(StateCard::changed)
                        .flatMap(card -> card.fields().stream())
                        .filter(field -> field.kind() != Field.Kind.SAME)
                        .filter(field -> !field.value().isEmpty())
                        .map(Choices::change)
                        .collect(Collectors.joining(", "));
        return text.length() <= LONG ? text : text.substring(0, LONG) + "…";
    }

    private static String change(Field field) {
        var name = field.name().isEmpty() ? "" : field.name() + " ";
        return switch (field.kind()) {
            case ADDED -> "+" + name + field.value();
            case REMOVED -> "−" + name + field.value();
            case SAME, CHANGED -> name + field.before().orElse("") + " → " + field.value();
        };
    }

    /// Returns one line for all packets and arguments for which an action is disabled for one reason.
    private List<Choice.Refused> refused(List<Disabled> disabled) {
        var alike =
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
        return alike.entrySet().stream()
                .map(entry ->
                        new Choice.Refused(
                                entry.getKey().get(0),
                                title(entry.getValue()),
                                packets(entry.getValue()),
                                entry.getKey().get(2)))
                .toList();
    }

    private String title(List<Disabled> alike) {
        var action = alike.getFirst().action();
        return alike.stream().allMatch(it -> it.action().equals(action))
                ? calls.text(action)
                : action.getClass().getSimpleName() + "(…)";
    }

    private static String packets(List<Disabled> alike) {
        var packets = alike.stream().flatMap(each -> each.packet().stream()).distinct().toList();
        if (packets.isEmpty()) {
            return "";
        }
        var first = packets.getFirst();
        var text = "← " + first.source() + "  " + ValueText.call(first.message());
        return packets.size() == 1 ? text : text + "  and %,d more".formatted(packets.size() - 1);
    }
}
