package dev.ironwright.reports;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Labels;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A step of a [TraceTree], represented independently of the model's classes.
public sealed interface TraceEvent {

    /// A step that executes one of the model's actions.
    ///
    /// @param hostName the acting host; empty for an action on shared variables only
    /// @param receivedPacket the packet that the action received, if any
    /// @param sentPackets the packets that the action sent, in order
    record ActionStep(
            Optional<String> hostName,
            String actionName,
            Map<String, ValueTree> parameters,
            Optional<ValueTree> receivedPacket,
            List<ValueTree> sentPackets)
            implements TraceEvent {

        public ActionStep {
            sentPackets = List.copyOf(sentPackets);
        }
    }

    /// A step in which the network drops a packet.
    ///
    /// @param queuePosition the packet's index in its channel
    record PacketDrop(ValueTree packet, int queuePosition) implements TraceEvent {}

    /// A step of the environment, such as a crash, a partition or a clock tick.
    ///
    /// @param eventKind the name used in trace files, such as `crash`
    /// @param details the affected host, packet or host groups, by field name
    record EnvironmentEvent(String eventKind, Map<String, ValueTree> details)
            implements TraceEvent {

        public EnvironmentEvent {
            details = ImmutableMap.copyOf(details);
        }

        @Override
        public String describe() {
            var affectedValue =
                    details.values().stream().map(ValueText::format).findFirst().orElse("");
            return switch (eventKind) {
                case "crash" -> affectedValue + " crashes";
                case "restart" -> affectedValue + " restarts";
                case "tick" -> "the clock of " + affectedValue + " ticks";
                case "partition" -> "a partition: " + Step.Partition.describe(groupNames());
                case "reset" ->
                        Step.Reset.describe(
                                ValueText.format(detail("one")), ValueText.format(detail("other")));
                case "close" ->
                        Step.Close.describe(
                                ValueText.format(detail("host")), ValueText.format(detail("peer")));
                case "heal" -> "the partition heals";
                case "duplicate" -> "the network duplicates " + affectedValue;
                default -> eventKind + " " + affectedValue;
            };
        }

        private ValueTree detail(String name) {
            return details.getOrDefault(name, new ValueTree.Opaque("?"));
        }

        private List<List<String>> groupNames() {
            return elementsOf(details.get("groups")).stream()
                    .map(group -> elementsOf(group).stream().map(ValueText::format).toList())
                    .toList();
        }

        private static List<ValueTree> elementsOf(@Nullable ValueTree set) {
            return set instanceof ValueTree.ElementSet(var elements) ? elements : List.of();
        }
    }

    /// A step of an imported trace that does not record which action was taken.
    record UnrecordedStep() implements TraceEvent {}

    /// A step of this protocol as an event.
    static TraceEvent of(Step step, Instance instance) {
        return switch (step) {
            case Step.Taken(var host, var action, var receivedPacket, var sentPackets) ->
                    new ActionStep(
                            Optional.of(host.toString()),
                            actionName(action),
                            actionArguments(action, instance),
                            receivedPacket.map(ValueTrees::of),
                            sentPackets.stream()
                                    .map(TraceEvent::packetTree)
                                    .collect(toImmutableList()));
            case Step.Shared(var action) ->
                    new ActionStep(
                            Optional.empty(),
                            actionName(action),
                            actionArguments(action, instance),
                            Optional.empty(),
                            List.of());
            case Step.Drop(var packet, var queuePosition) ->
                    new PacketDrop(ValueTrees.of(packet), queuePosition);
            case Step.Duplicate(var packet, var queuePosition) ->
                    new EnvironmentEvent(
                            "duplicate",
                            ImmutableMap.of(
                                    "packet",
                                    ValueTrees.of(packet),
                                    "position",
                                    ValueTrees.of(queuePosition)));
            case Step.Crash(var host) -> environmentEvent("crash", "host", host);
            case Step.Restart(var host) -> environmentEvent("restart", "host", host);
            case Step.Tick(var host) -> environmentEvent("tick", "host", host);
            case Step.Partition(var hostGroups) ->
                    environmentEvent("partition", "groups", hostGroups);
            case Step.Reset(var one, var other) ->
                    new EnvironmentEvent(
                            "reset",
                            ImmutableMap.of(
                                    "one", ValueTrees.of(one), "other", ValueTrees.of(other)));
            case Step.Close(var host, var peer, var _) ->
                    new EnvironmentEvent(
                            "close",
                            ImmutableMap.of(
                                    "host", ValueTrees.of(host), "peer", ValueTrees.of(peer)));
            case Step.Heal() -> new EnvironmentEvent("heal", Map.of());
        };
    }

    private static TraceEvent environmentEvent(
            String eventKind, String fieldName, Object affectedValue) {
        return new EnvironmentEvent(eventKind, Map.of(fieldName, ValueTrees.of(affectedValue)));
    }

    private static ValueTree packetTree(Packet<?> packet) {
        return ValueTrees.of(packet);
    }

    /// An action with its parameters, such as `Propose(value=A)`.
    static String formatActionCall(Action<?> action, Instance instance) {
        return ValueText.formatAsCall(actionName(action), actionArguments(action, instance));
    }

    private static String actionName(Action<?> action) {
        return action.getClass().getSimpleName();
    }

    /// Returns an action's arguments by name, except those that only hold the model's
    /// configuration (its bounds) or the shared variables.
    private static Map<String, ValueTree> actionArguments(Action<?> action, Instance instance) {
        return action instanceof Record record
                ? Maps.filterKeys(
                        ValueTrees.fieldsOf(record).fields(),
                        name -> isArgument(record, String.valueOf(name), instance))
                : Map.of();
    }

    private static boolean isArgument(Record action, String componentName, Instance instance) {
        return Records.components(action.getClass()).stream()
                .filter(recordComponent -> recordComponent.getName().equals(componentName))
                .allMatch(new Labels(instance.bounds().getClass())::isArgument);
    }

    /// Like [#describe], followed by the packets that the step received and sent.
    default String describeWithPackets() {
        var text = new StringBuilder(describe());
        if (this instanceof ActionStep actionEvent) {
            actionEvent
                    .receivedPacket()
                    .flatMap(PacketEnvelope::of)
                    .ifPresent(it ->
                            text.append(
                                    "  received %s from %s"
                                            .formatted(
                                                    ValueText.format(it.message()), it.source())));
            PacketEnvelope.groupBySourceAndMessage(actionEvent.sentPackets())
                    .forEach(it -> text.append("  sent ").append(it.describeWithoutSource()));
        }
        return text.toString();
    }

    /// Describes the step in one line, such as `host1 Accept` or `the network drops a→b Ack`.
    default String describe() {
        return switch (this) {
            case ActionStep(var host, var action, var parameters, var _, var _) ->
                    host.map(name -> name + " ").orElse("")
                            + ValueText.formatAsCall(action, parameters);
            case PacketDrop(var packet, var _) -> "the network drops " + ValueText.format(packet);
            case EnvironmentEvent _ ->
                    throw new IllegalStateException(
                            "an environment event must override this method");
            case UnrecordedStep() -> "a step";
        };
    }
}
