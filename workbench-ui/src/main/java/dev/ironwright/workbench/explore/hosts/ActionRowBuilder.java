package dev.ironwright.workbench.explore.hosts;

import com.google.common.base.Suppliers;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.ValueText;
import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.explore.steps.EnabledStep;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.trace.model.FieldDiff;
import dev.ironwright.workbench.trace.model.StateCard;
import dev.ironwright.workbench.trace.model.StepRow;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the list of a state's enabled and disabled actions, grouped by host.
final class ActionRowBuilder {

    private static final String SHARED_GROUP = HostViewContent.SHARED_CARD_NAME;
    private static final String NETWORK_GROUP = "network";
    private static final int MAX_EFFECT_LENGTH = 160;

    private final CallFormatter callFormatter;
    private final ExplorationNode node;
    private final GlobalState state;

    private ActionRowBuilder(Instance instance, ExplorationNode node) {
        callFormatter = CallFormatter.of(instance);
        this.node = node;
        state = node.state();
    }

    /// Returns the enabled steps and disabled actions of a state, without headings.
    static List<ActionListRow> buildRows(
            ExplorationNode node, AvailableSteps availableSteps, List<Disabled> disabledActions) {
        var rowBuilder = new ActionRowBuilder(availableSteps.instance(), node);
        var actionRows =
                new ArrayList<ActionListRow>(
                        rowBuilder.enabledStepRows(availableSteps.enabledSteps()));
        actionRows.addAll(rowBuilder.disabledRows(disabledActions));
        return actionRows;
    }

    /// Returns the rows that match the filter, grouped by host, with enabled steps first.
    static List<ActionListRow> filterAndGroup(
            GlobalState state,
            List<ActionListRow> actionRows,
            String filterText,
            boolean includeDisabled) {
        var searchTerms = filterText.toLowerCase(java.util.Locale.ROOT).strip().split("\\s+");
        var rowsByIsEnabled =
                actionRows.stream()
                        .filter(row -> Stream.of(searchTerms).allMatch(row::containsTerm))
                        .collect(
                                Collectors.partitioningBy(
                                        ActionListRow.StepEntry.class::isInstance));
        var rows =
                new ArrayList<>(groupByHost(state, rowsByIsEnabled.getOrDefault(true, List.of())));
        if (includeDisabled) {
            rows.addAll(groupByHost(state, rowsByIsEnabled.getOrDefault(false, List.of())));
        }
        return rows;
    }

    private static List<ActionListRow> groupByHost(
            GlobalState state, List<ActionListRow> actionRows) {
        var rowsByHost =
                actionRows.stream().collect(Collectors.groupingBy(ActionRowBuilder::hostName));
        var rows = new ArrayList<ActionListRow>();
        roleIndexByGroup(state)
                .forEach((groupName, roleIndex) -> {
                    var groupRows = rowsByHost.getOrDefault(groupName, List.of());
                    if (!groupRows.isEmpty()) {
                        rows.add(headerRow(groupName, roleIndex, groupRows));
                        rows.addAll(groupRows);
                    }
                });
        return rows;
    }

    private static ActionListRow headerRow(
            String groupName, int roleIndex, List<ActionListRow> groupRows) {
        var enabledCount =
                groupRows.stream().filter(ActionListRow.StepEntry.class::isInstance).count();
        return new ActionListRow.GroupHeader(groupName, roleIndex, (int) enabledCount);
    }

    private static Map<String, Integer> roleIndexByGroup(GlobalState state) {
        var roles = state.hosts().stream().map(host -> host.id().role()).distinct().toList();
        var roleIndexes = new LinkedHashMap<String, Integer>();
        state.hosts()
                .forEach(host ->
                        roleIndexes.put(host.id().toString(), roles.indexOf(host.id().role())));
        roleIndexes.put(SHARED_GROUP, roles.size());
        roleIndexes.put(NETWORK_GROUP, -1);
        return roleIndexes;
    }

    private static String hostName(ActionListRow actionRow) {
        return switch (actionRow) {
            case ActionListRow.GroupHeader header -> header.name();
            case ActionListRow.StepEntry step -> step.hostName();
            case ActionListRow.DisabledAction disabledRow -> disabledRow.hostName();
        };
    }

    private List<ActionListRow.StepEntry> enabledStepRows(List<EnabledStep> enabledSteps) {
        var actionRows = enabledSteps.stream().map(this::toStepRow).toList();
        var countsByKey =
                actionRows.stream()
                        .collect(
                                Collectors.groupingBy(
                                        ActionRowBuilder::displayKey, Collectors.counting()));
        return actionRows.stream()
                .map(row ->
                        countsByKey.getOrDefault(displayKey(row), 0L) > 1
                                ? markAmbiguous(row)
                                : row)
                .toList();
    }

    private static List<String> displayKey(ActionListRow.StepEntry row) {
        return List.of(row.hostName(), row.title(), row.messageDetail());
    }

    private static ActionListRow.StepEntry markAmbiguous(ActionListRow.StepEntry row) {
        return new ActionListRow.StepEntry(
                row.hostName(),
                row.enabledStep(),
                row.title(),
                row.messageDetail(),
                row.effect(),
                true,
                row.marker());
    }

    private ActionListRow.StepEntry toStepRow(EnabledStep enabledStep) {
        return switch (enabledStep.transition().step()) {
            case Step.Taken(var host, var action, var receivedPacket, var sentPackets) ->
                    stepRow(
                            host.toString(),
                            callFormatter.formatCall(action),
                            StepRow.describeMessages(receivedPacket, sentPackets),
                            enabledStep);
            case Step.Shared(var action) ->
                    stepRow(SHARED_GROUP, callFormatter.formatCall(action), "", enabledStep);
            case Step.Drop(var packet, var _) ->
                    stepRow(
                            NETWORK_GROUP,
                            "Lose a packet",
                            StepRow.describeLostPacket(packet),
                            enabledStep);
            case Step.Duplicate(var packet, var _) ->
                    stepRow(
                            NETWORK_GROUP,
                            "Duplicate a packet",
                            StepRow.describeLostPacket(packet),
                            enabledStep);
            case Step.Environmental environmentStep ->
                    stepRow(NETWORK_GROUP, environmentStep.words(), "", enabledStep);
        };
    }

    private ActionListRow.StepEntry stepRow(
            String hostName, String title, String messageDetail, EnabledStep enabledStep) {
        boolean alreadyVisited =
                node.children().stream()
                        .anyMatch(child ->
                                child.incomingTransition()
                                        .filter(enabledStep.transition()::equals)
                                        .isPresent());
        var marker =
                alreadyVisited
                        ? ActionListRow.StepMarker.VISITED
                        : enabledStep.outOfBounds() && !node.isOutOfBounds()
                                ? ActionListRow.StepMarker.LEAVES_BOUNDS
                                : ActionListRow.StepMarker.NONE;
        return new ActionListRow.StepEntry(
                hostName,
                enabledStep,
                title,
                messageDetail,
                Suppliers.memoize(() -> describeEffect(enabledStep.transition())),
                false,
                marker);
    }

    /// Returns a summary of the state variables that the transition changes, truncated if it
    /// is long. Changes to the network are omitted.
    private String describeEffect(Trace.Transition transition) {
        if (transition.after().equals(state)) {
            return "changes nothing";
        }
        var effectText =
                StateCard.cardsFor(Optional.of(state), transition.after()).stream()
                        .filter(StateCard::hasChanges)
                        .flatMap(card -> card.fieldDiffs().stream())
                        .filter(field -> field.changeKind() != FieldDiff.ChangeKind.SAME)
                        .filter(field -> !field.valueText().isEmpty())
                        .map(ActionRowBuilder::describeChange)
                        .collect(Collectors.joining(", "));
        return effectText.length() <= MAX_EFFECT_LENGTH
                ? effectText
                : effectText.substring(0, MAX_EFFECT_LENGTH) + "…";
    }

    private static String describeChange(FieldDiff field) {
        var fieldPrefix = field.name().isEmpty() ? "" : field.name() + " ";
        return switch (field.changeKind()) {
            case ADDED -> "+" + fieldPrefix + field.valueText();
            case REMOVED -> "−" + fieldPrefix + field.valueText();
            case SAME, CHANGED ->
                    fieldPrefix + field.oldValueText().orElse("") + " → " + field.valueText();
        };
    }

    /// Returns the list rows for disabled actions. Actions share a row if they have the same
    /// host and type, and are disabled for the same reason.
    private List<ActionListRow.DisabledAction> disabledRows(List<Disabled> disabledActions) {
        var groupedActions =
                disabledActions.stream()
                        .collect(
                                Collectors.groupingBy(
                                        disabledAction ->
                                                List.of(
                                                        disabledAction
                                                                .host()
                                                                .map(Object::toString)
                                                                .orElse(SHARED_GROUP),
                                                        disabledAction
                                                                .action()
                                                                .getClass()
                                                                .getSimpleName(),
                                                        disabledAction.reason()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        return groupedActions.entrySet().stream()
                .map(groupEntry ->
                        new ActionListRow.DisabledAction(
                                groupEntry.getKey().get(0),
                                groupTitle(groupEntry.getValue()),
                                describePackets(groupEntry.getValue()),
                                groupEntry.getKey().get(2)))
                .toList();
    }

    private String groupTitle(List<Disabled> disabledGroup) {
        var action = disabledGroup.getFirst().action();
        return disabledGroup.stream().allMatch(it -> it.action().equals(action))
                ? callFormatter.formatCall(action)
                : action.getClass().getSimpleName() + "(…)";
    }

    private static String describePackets(List<Disabled> disabledGroup) {
        var packets =
                disabledGroup.stream()
                        .flatMap(disabledAction -> disabledAction.packet().stream())
                        .distinct()
                        .toList();
        if (packets.isEmpty()) {
            return "";
        }
        var firstPacket = packets.getFirst();
        var packetText =
                "← " + firstPacket.source() + "  " + ValueText.formatAsCall(firstPacket.message());
        return packets.size() == 1
                ? packetText
                : packetText + String.format(Locale.ROOT, "  and %,d more", packets.size() - 1);
    }
}
