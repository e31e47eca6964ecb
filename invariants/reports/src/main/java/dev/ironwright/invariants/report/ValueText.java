package dev.ironwright.invariants.report;

import static java.util.stream.Collectors.joining;

import dev.ironwright.protocols.At;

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
        return value instanceof At<?>(var id, var state)
                ? id + " " + of(state)
                : text(Trees.of(value));
    }

    /// A message or an operation as in a call: `Promise(ballot=2)`, and `Ack` without parameters.
    public static String call(Object value) {
        return value instanceof Record record && Trees.isPlain(record)
                ? call(record.getClass().getSimpleName(), Trees.fields(record).fields())
                : of(value);
    }

    /// Formats a tree: `{1, 2}`, `(x=1, y=2)` or `host0→host1 Transfer[epoch=2]`.
    public static String shown(Tree tree) {
        return text(tree);
    }

    /// The fields of a record without its name, such as `held=true epoch=1`.
    public static String loosely(Tree tree) {
        return tree instanceof Tree.Fields(var fields, var _) && !fields.isEmpty()
                ? fields.entrySet().stream().map(ValueText::field).collect(joining("  "))
                : text(tree);
    }

    /// A name and its parameters as in a call: `Propose(value=A)`, and `Grant` without parameters.
    public static String call(String name, Map<String, Tree> parameters) {
        return parameters.isEmpty()
                ? name
                : parameters.entrySet().stream()
                        .map(ValueText::field)
                        .collect(joining(", ", name + "(", ")"));
    }

    private static String text(Tree tree) {
        return switch (tree) {
            case Tree.Flag(var value) -> String.valueOf(value);
            case Tree.Whole(var value) -> value.toString();
            case Tree.Text(var value) -> value.isEmpty() ? "\"\"" : oneLine(value);
            case Tree.Fields fields -> record(fields, "(", ")");
            case Tree.Variant(var tag, var value) when tag.equals("Some") -> text(value);
            case Tree.Variant(var tag, Tree.Tuple(var payload)) when payload.isEmpty() -> tag;
            case Tree.Variant(var tag, Tree.Fields fields) when fields.fields().isEmpty() ->
                    fields.words().map(ValueText::oneLine).orElse(tag);
            case Tree.Variant(var tag, Tree.Fields fields) -> record(fields, tag + "[", "]");
            case Tree.Variant(var tag, var value) -> tag + "(" + text(value) + ")";
            case Tree.Sequence(var elements) -> joined("[", elements, "]");
            case Tree.Tuple(var elements) -> joined("(", elements, ")");
            case Tree.Group(var elements) -> joined("{", elements, "}");
            case Tree.Table(var entries) ->
                    entries.stream()
                            .map(entry -> text(entry.key()) + ": " + text(entry.value()))
                            .collect(joining(", ", "{", "}"));
            case Tree.Opaque(var value) -> oneLine(value);
        };
    }

    private static String record(Tree.Fields record, String open, String close) {
        return record.words()
                .map(ValueText::oneLine)
                .or(() -> Envelope.of(record).map(ValueText::packet))
                .orElseGet(() ->
                        record.fields().entrySet().stream()
                                .map(ValueText::field)
                                .collect(joining(", ", open, close)));
    }

    private static String packet(Envelope packet) {
        return packet.source() + "→" + packet.destination() + " " + text(packet.message());
    }

    private static String field(Map.Entry<String, Tree> field) {
        return field.getKey() + "=" + text(field.getValue());
    }

    private static String joined(String open, Collection<Tree> elements, String close) {
        return elements.stream().map(ValueText::text).collect(joining(", ", open, close));
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\R", "⏎").replaceAll("[\\p{Cc}\\p{Cs}" + BIDI_CONTROLS + "]", "�");
    }
}
