package dev.ironwright.reports;

import static java.util.stream.Collectors.joining;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Packets;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Map;

/// Formats a model's values as single lines of text.
public final class ValueText {

    /// Bidirectional control characters and the byte-order mark.
    private static final String BIDI_CONTROLS =
            "\\x{061C}\\x{200E}\\x{200F}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}\\x{FEFF}";

    private ValueText() {}

    /// Formats a value. A host is shown with its state.
    public static String of(@Nullable Object value) {
        return switch (value) {
            case At<?>(var hostId, var state) -> hostId + " " + of(state);
            case Change<?>(var hostId, var stateBefore, var stateAfter) ->
                    hostId + " " + of(stateBefore) + " → " + of(stateAfter);
            case Hosts<?> hosts ->
                    hosts.stream().map(ValueText::of).collect(joining(", ", "[", "]"));
            case Packets<?> packets -> of(packets.all());
            case PacketCopies<?> packets -> of(packets.all());
            case null, default -> formatTree(ValueTrees.of(value));
        };
    }

    /// A message or an operation as in a call: `Promise(ballot=2)`, and `Ack` without parameters.
    public static String formatAsCall(Object value) {
        return value instanceof Record record && ValueTrees.hasDefaultToString(record)
                ? formatAsCall(
                        record.getClass().getSimpleName(), ValueTrees.fieldsOf(record).fields())
                : of(value);
    }

    /// Formats a tree: `{1, 2}`, `(x=1, y=2)` or `host0→host1 Transfer[epoch=2]`.
    public static String format(ValueTree tree) {
        return formatTree(tree);
    }

    /// The fields of a record without its name, such as `held=true epoch=1`.
    public static String formatFieldsOnly(ValueTree tree) {
        return tree instanceof ValueTree.RecordFields(var fields, var _) && !fields.isEmpty()
                ? fields.entrySet().stream().map(ValueText::formatField).collect(joining("  "))
                : formatTree(tree);
    }

    /// A name and its parameters as in a call: `Propose(value=A)`, and `Grant` without parameters.
    public static String formatAsCall(String name, Map<String, ValueTree> parameters) {
        return parameters.isEmpty()
                ? name
                : parameters.entrySet().stream()
                        .map(ValueText::formatField)
                        .collect(joining(", ", name + "(", ")"));
    }

    private static String formatTree(ValueTree tree) {
        return switch (tree) {
            case ValueTree.BooleanValue(var value) -> String.valueOf(value);
            case ValueTree.WholeNumber(var value) -> value.toString();
            case ValueTree.Text(var value) -> value.isEmpty() ? "\"\"" : toSingleLine(value);
            case ValueTree.RecordFields fields -> formatRecord(fields, "(", ")");
            case ValueTree.Variant(var tag, var value) when tag.equals("Some") -> formatTree(value);
            case ValueTree.Variant(var tag, ValueTree.Tuple(var payload)) when payload.isEmpty() ->
                    tag;
            case ValueTree.Variant(var tag, ValueTree.RecordFields fields)
                    when fields.fields().isEmpty() ->
                    fields.customText().map(ValueText::toSingleLine).orElse(tag);
            case ValueTree.Variant(var tag, ValueTree.RecordFields fields) ->
                    formatRecord(fields, tag + "[", "]");
            case ValueTree.Variant(var tag, var value) -> tag + "(" + formatTree(value) + ")";
            case ValueTree.Sequence(var elements) -> joinElements("[", elements, "]");
            case ValueTree.Tuple(var elements) -> joinElements("(", elements, ")");
            case ValueTree.ElementSet(var elements) -> joinElements("{", elements, "}");
            case ValueTree.SortedMapValue(var entries) ->
                    entries.stream()
                            .map(entry ->
                                    formatTree(entry.key()) + ": " + formatTree(entry.value()))
                            .collect(joining(", ", "{", "}"));
            case ValueTree.Opaque(var value) -> toSingleLine(value);
        };
    }

    private static String formatRecord(
            ValueTree.RecordFields record, String openingBracket, String closingBracket) {
        return record.customText()
                .map(ValueText::toSingleLine)
                .or(() -> PacketEnvelope.of(record).map(ValueText::formatPacket))
                .orElseGet(() ->
                        record.fields().entrySet().stream()
                                .map(ValueText::formatField)
                                .collect(joining(", ", openingBracket, closingBracket)));
    }

    private static String formatPacket(PacketEnvelope packet) {
        return packet.source() + "→" + packet.destination() + " " + formatTree(packet.message());
    }

    private static String formatField(Map.Entry<String, ValueTree> field) {
        return field.getKey() + "=" + formatTree(field.getValue());
    }

    private static String joinElements(
            String openingBracket, Collection<ValueTree> elements, String closingBracket) {
        return elements.stream()
                .map(ValueText::formatTree)
                .collect(joining(", ", openingBracket, closingBracket));
    }

    private static String toSingleLine(String text) {
        return text.replaceAll("\\R", "⏎").replaceAll("[\\p{Cc}\\p{Cs}" + BIDI_CONTROLS + "]", "�");
    }
}
