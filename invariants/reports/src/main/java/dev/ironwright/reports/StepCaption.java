package dev.ironwright.reports;

import com.google.common.collect.Multimaps;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Describes a step in one sentence, such as `acceptor0 receives Prepare(ballot=1) from
/// proposer0, sets promised to 1, and sends Promise(ballot=1, vote=None) to proposer0.`
///
/// The sentence states the step's effects, and omits the name of its action, because an action
/// named `GrantVote` may also be the one that denies a vote.
public final class StepCaption {
    private static final int MAX_NAMED_CHANGES = 3;
    private static final int MAX_NAMED_MESSAGES = 2;
    private static final int MAX_VALUE_LENGTH = 28;

    private StepCaption() {}

    /// Returns the caption of a step from `before`. Runs the `toString` methods of the model.
    public static String of(Instance instance, GlobalState before, Trace.Transition transition) {
        var network = instance.setup().network();
        return of(
                TraceEvent.of(transition.step(), instance),
                StateSnapshot.of(variablesOf(before, transition.after()), network),
                StateSnapshot.of(variablesOf(transition.after(), before), network));
    }

    /// Omits the packets and the unchanged hosts, which are most of a large state.
    private static GlobalState variablesOf(GlobalState state, GlobalState other) {
        return new GlobalState(
                state.hosts().stream().filter(it -> !other.hosts().contains(it)).toList(),
                List.of(),
                state.shared(),
                state.ghost());
    }

    /// Returns the caption of a step between two states.
    public static String of(TraceEvent event, StateSnapshot before, StateSnapshot after) {
        if (!(event instanceof TraceEvent.ActionStep step)) {
            return event.describe()
                            .replaceFirst("^the ", "The ")
                            .replaceFirst("^a (?=partition|step)", "A ")
                    + ".";
        }
        var clauses = new ArrayList<String>();
        step.receivedPacket()
                .flatMap(PacketEnvelope::of)
                .ifPresent(it ->
                        clauses.add(
                                "receives %s from %s"
                                        .formatted(describeMessage(it.message()), it.source())));
        var changes = describeChanges(step, before, after);
        clauses.addAll(changes);
        if (!step.sentPackets().isEmpty()) {
            clauses.add("sends " + describePackets(step.sentPackets()));
        } else if (changes.isEmpty()) {
            clauses.add(
                    clauses.isEmpty()
                            ? "takes a step that leaves its state unchanged"
                            : "does not react");
        } else if (step.receivedPacket().isPresent()) {
            clauses.add("sends nothing");
        }
        var last = clauses.removeLast();
        return step.hostName().orElse("The system")
                + " "
                + String.join(", ", clauses)
                + (clauses.isEmpty() ? "" : clauses.size() == 1 ? " and " : ", and ")
                + last
                + ".";
    }

    private static List<String> describeChanges(
            TraceEvent.ActionStep step, StateSnapshot before, StateSnapshot after) {
        var clauses = new ArrayList<String>();
        step.hostName()
                .ifPresent(host ->
                        clauses.addAll(
                                describeChanges(
                                        Optional.ofNullable(before.statesByHost().get(host)),
                                        Optional.ofNullable(after.statesByHost().get(host)))));
        clauses.addAll(describeChanges(before.sharedVariables(), after.sharedVariables()));
        int omittedCount = clauses.size() - MAX_NAMED_CHANGES;
        if (omittedCount > 1) {
            clauses.subList(MAX_NAMED_CHANGES, clauses.size()).clear();
            clauses.add("makes %s other changes".formatted(omittedCount));
        }
        return clauses;
    }

    /// Returns one clause for each field and kind of change.
    private static List<String> describeChanges(
            Optional<ValueTree> before, Optional<ValueTree> after) {
        if (before.isEmpty() || after.isEmpty()) {
            return List.of();
        }
        var groups =
                Multimaps.index(
                        StateDifference.between("", before.get(), after.get()),
                        it -> List.of(it.valuePath(), it.getClass()));
        return groups.asMap().values().stream()
                .map(it -> describeChange(List.copyOf(it)))
                .distinct()
                .toList();
    }

    private static String describeChange(List<StateDifference> differences) {
        var path = differences.getFirst().valuePath().replaceFirst("^\\.", "");
        var field = path.isEmpty() || path.startsWith("[") ? "its state" + path : path;
        var text =
                TextFormat.joinWithAnd(
                        differences.stream().map(it -> ValueText.format(valueOf(it))).toList());
        boolean isEntry = field.endsWith("]");
        return switch (differences.getFirst()) {
            case StateDifference.Removed _ when isEntry -> "removes " + field;
            case StateDifference _ when text.length() > MAX_VALUE_LENGTH -> "updates " + field;
            case StateDifference.Removed _ -> "removes %s from %s".formatted(text, field);
            case StateDifference.Added _ when !isEntry -> "adds %s to %s".formatted(text, field);
            case StateDifference _ -> "sets %s to %s".formatted(field, text);
        };
    }

    private static ValueTree valueOf(StateDifference difference) {
        return switch (difference) {
            case StateDifference.Replaced it -> it.newValue();
            case StateDifference.Added it -> it.element();
            case StateDifference.Removed it -> it.element();
        };
    }

    private static String describePackets(List<ValueTree> packets) {
        var groups = PacketEnvelope.groupBySourceAndMessage(packets);
        var texts = new ArrayList<String>();
        for (var group : groups.subList(0, Math.min(groups.size(), MAX_NAMED_MESSAGES))) {
            texts.add(
                    describeMessage(group.message())
                            + " to "
                            + HostNames.abbreviate(group.destinations()));
        }
        if (groups.size() > MAX_NAMED_MESSAGES) {
            texts.add(TextFormat.formatCount(groups.size() - MAX_NAMED_MESSAGES, "other message"));
        }
        return TextFormat.joinWithAnd(texts);
    }

    /// Writes a message as the diagram does. Omits only long fields, so that a verdict such as
    /// `granted=false` always remains.
    private static String describeMessage(ValueTree message) {
        if (message instanceof ValueTree.Variant(var tag, ValueTree.RecordFields record)
                && record.customText().isEmpty()
                && !record.fields().isEmpty()) {
            return record.fields().entrySet().stream()
                    .map(StepCaption::describeField)
                    .collect(Collectors.joining(", ", tag + "(", ")"));
        }
        return ValueText.format(message);
    }

    private static String describeField(Map.Entry<String, ValueTree> field) {
        var text = ValueText.format(field.getValue());
        if (text.length() > MAX_VALUE_LENGTH) {
            // A nested message, such as an envelope's, may be a refusal too.
            text =
                    field.getValue() instanceof ValueTree.Variant(var tag, var value)
                                    && !tag.equals("Some")
                            ? describeMessage(new ValueTree.Variant(tag, value))
                            : "…";
        }
        return field.getKey() + "=" + text;
    }
}
