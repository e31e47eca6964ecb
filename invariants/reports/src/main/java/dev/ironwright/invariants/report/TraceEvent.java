package dev.ironwright.invariants.report;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A step of a [TraceTree], represented independently of the model's classes.
public sealed interface TraceEvent {

    /// A step that executes one of the model's actions.
    ///
    /// @param host the acting host; empty for an action on shared variables only
    /// @param received the packet that the action received, if any
    /// @param sent the packets that the action sent, in order
    record Taken(
            Optional<String> host,
            String action,
            Map<String, Tree> parameters,
            Optional<Tree> received,
            List<Tree> sent)
            implements TraceEvent {

        public Taken {
            sent = List.copyOf(sent);
        }
    }

    /// A step in which the network drops a packet.
    ///
    /// @param position the packet's index in its channel
    record Dropped(Tree packet, int position) implements TraceEvent {}

    /// A step of the environment, such as a crash, a partition or a clock tick.
    ///
    /// @param kind the name used in trace files, such as `crash`
    /// @param about the affected host, packet or host groups, by field name
    record Happened(String kind, Map<String, Tree> about) implements TraceEvent {

        public Happened {
            about = ImmutableMap.copyOf(about);
        }

        @Override
        public String words() {
            var subject = about.values().stream().map(ValueText::shown).findFirst().orElse("");
            return switch (kind) {
                case "crash" -> subject + " crashes";
                case "restart" -> subject + " restarts";
                case "tick" -> "the clock of " + subject + " ticks";
                case "partition" -> "a partition into " + subject;
                case "heal" -> "the partition heals";
                case "duplicate" -> "the network doubles " + subject;
                default -> kind + " " + subject;
            };
        }
    }

    /// A step of an imported trace that does not record which action was taken.
    record Untold() implements TraceEvent {}

    /// A step of this protocol as an event.
    static TraceEvent of(Step step, Instance instance) {
        return switch (step) {
            case Step.Taken(var host, var action, var received, var sent) ->
                    new Taken(
                            Optional.of(host.toString()),
                            name(action),
                            parameters(action, instance),
                            received.map(Trees::of),
                            sent.stream().map(TraceEvent::packet).collect(toImmutableList()));
            case Step.Shared(var action) ->
                    new Taken(
                            Optional.empty(),
                            name(action),
                            parameters(action, instance),
                            Optional.empty(),
                            List.of());
            case Step.Drop(var packet, var position) -> new Dropped(Trees.of(packet), position);
            case Step.Duplicate(var packet, var position) ->
                    new Happened(
                            "duplicate",
                            ImmutableMap.of(
                                    "packet", Trees.of(packet), "position", Trees.of(position)));
            case Step.Crash(var host) -> environmentEvent("crash", "host", host);
            case Step.Restart(var host) -> environmentEvent("restart", "host", host);
            case Step.Tick(var host) -> environmentEvent("tick", "host", host);
            case Step.Partition(var groups) -> environmentEvent("partition", "groups", groups);
            case Step.Heal() -> new Happened("heal", Map.of());
        };
    }

    private static TraceEvent environmentEvent(String kind, String name, Object subject) {
        return new Happened(kind, Map.of(name, Trees.of(subject)));
    }

    private static Tree packet(Packet<?> packet) {
        return Trees.of(packet);
    }

    /// An action with its parameters, such as `Propose(value=A)`.
    static String call(Action<?> action, Instance instance) {
        return ValueText.call(name(action), parameters(action, instance));
    }

    private static String name(Action<?> action) {
        return action.getClass().getSimpleName();
    }

    /// Returns the action's arguments, omitting the model's bounds.
    private static Map<String, Tree> parameters(Action<?> action, Instance instance) {
        return action instanceof Record record
                ? Maps.filterKeys(
                        Trees.fields(record).fields(),
                        name -> !isBounds(record, String.valueOf(name), instance))
                : Map.of();
    }

    private static boolean isBounds(Record action, String component, Instance instance) {
        return Records.components(action.getClass()).stream()
                .filter(each -> each.getName().equals(component))
                .anyMatch(each -> BoundsType.isPart(instance.bounds().getClass(), each.getType()));
    }

    /// Like [#words], followed by the packets that the step received and sent.
    default String withPackets() {
        var text = new StringBuilder(words());
        if (this instanceof Taken actionEvent) {
            actionEvent
                    .received()
                    .flatMap(Envelope::of)
                    .ifPresent(it ->
                            text.append(
                                    "  received %s from %s"
                                            .formatted(
                                                    ValueText.shown(it.message()), it.source())));
            Envelope.letters(actionEvent.sent())
                    .forEach(it -> text.append("  sent ").append(it.sent()));
        }
        return text.toString();
    }

    /// Describes the step in one line, such as `host1 Accept` or `the network drops a→b Ack`.
    default String words() {
        return switch (this) {
            case Taken(var host, var action, var parameters, var _, var _) ->
                    host.map(name -> name + " ").orElse("") + ValueText.call(action, parameters);
            case Dropped(var packet, var _) -> "the network drops " + ValueText.shown(packet);
            case Happened _ ->
                    throw new IllegalStateException("Event.Happened must override words()");
            case Untold() -> "a step";
        };
    }
}
