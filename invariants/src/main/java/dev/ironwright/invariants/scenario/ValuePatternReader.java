package dev.ironwright.invariants.scenario;

import dev.ironwright.invariants.internal.input.InputText;
import dev.ironwright.invariants.scenario.ValuePattern.Entry;
import dev.ironwright.invariants.scenario.ValuePattern.Field;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Parses a [ValuePattern] from a line of a scenario file.
final class ValuePatternReader {

    private final Cursor cursor;

    /// The number of values that enclose the next one.
    private int depth;

    ValuePatternReader(Cursor cursor) {
        this.cursor = cursor;
    }

    /// Parses the next pattern.
    ValuePattern read() {
        if (depth > InputText.MAX_DEPTH) {
            throw cursor.syntaxError(
                    InputText.TOO_DEEP + "; check the brackets, or omit inner fields");
        }
        depth++;
        var pattern = pattern();
        depth--;
        return pattern;
    }

    private ValuePattern pattern() {
        if (cursor.take("[")) {
            return new ValuePattern.Sequence(elements("]"));
        }
        if (cursor.take("{")) {
            return setOrMap();
        }
        if (cursor.take("(")) {
            return new ValuePattern.Fields(Optional.empty(), fields(")"));
        }
        if (cursor.nextIs("\"")) {
            return new ValuePattern.Text(cursor.word("a string"));
        }
        var path = cursor.nextIsUpperCase() ? cursor.word("a value") : cursor.path("a value");
        if (!cursor.nextIs("[") && !cursor.nextIs("(")) {
            return new ValuePattern.Word(path);
        }
        var fields = cursor.take("[") ? fields("]") : cursor.take("(") ? fields(")") : null;
        return fields == null || fields.isEmpty()
                ? new ValuePattern.Word(path)
                : new ValuePattern.Fields(Optional.of(path), fields);
    }

    /// Parses `name=value` pairs up to and including the closing bracket.
    List<Field> fields(String closingBracket) {
        var fields = new ArrayList<Field>();
        while (!cursor.take(closingBracket)) {
            var name = cursor.word("a name, as in field=value");
            cursor.expect("=");
            fields.add(new Field(name, read()));
            expectSeparator(closingBracket);
        }
        return fields;
    }

    private void expectSeparator(String closingBracket) {
        if (!cursor.nextIs(closingBracket) && !cursor.take(",")) {
            throw cursor.unexpected(
                    "a comma or " + closingBracket + " (quote strings that contain punctuation)");
        }
    }

    private List<ValuePattern> elements(String closingBracket) {
        var elements = new ArrayList<ValuePattern>();
        while (!cursor.take(closingBracket)) {
            elements.add(read());
            expectSeparator(closingBracket);
        }
        return elements;
    }

    private ValuePattern setOrMap() {
        var elements = new ArrayList<ValuePattern>();
        var entries = new ArrayList<Entry>();
        while (!cursor.take("}")) {
            var element = read();
            if (cursor.take(":")) {
                entries.add(new Entry(element, read()));
            } else {
                elements.add(element);
            }
            expectSeparator("}");
        }
        if (!entries.isEmpty() && !elements.isEmpty()) {
            throw cursor.syntaxError(
                    "set elements and map entries cannot be mixed; write a set {a, b} or a"
                            + " map {a: 1, b: 2}");
        }
        return entries.isEmpty()
                ? new ValuePattern.Group(elements)
                : new ValuePattern.Table(entries);
    }
}
