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
    ValuePattern wanted() {
        if (depth > InputText.MAX_DEPTH) {
            throw cursor.wrong(InputText.TOO_DEEP + "; check the brackets, or omit inner fields");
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
            return braces();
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

    /// Named values up to this bracket, which is read too.
    List<Field> fields(String end) {
        var fields = new ArrayList<Field>();
        while (!cursor.take(end)) {
            var name = cursor.word("a name, as in field=value");
            cursor.expect("=");
            fields.add(new Field(name, wanted()));
            comma(end);
        }
        return fields;
    }

    private void comma(String end) {
        if (!cursor.nextIs(end) && !cursor.take(",")) {
            throw cursor.unexpected(
                    "a comma or " + end + " (quote strings that contain punctuation)");
        }
    }

    private List<ValuePattern> elements(String end) {
        var elements = new ArrayList<ValuePattern>();
        while (!cursor.take(end)) {
            elements.add(wanted());
            comma(end);
        }
        return elements;
    }

    private ValuePattern braces() {
        var elements = new ArrayList<ValuePattern>();
        var entries = new ArrayList<Entry>();
        while (!cursor.take("}")) {
            var element = wanted();
            if (cursor.take(":")) {
                entries.add(new Entry(element, wanted()));
            } else {
                elements.add(element);
            }
            comma("}");
        }
        if (!entries.isEmpty() && !elements.isEmpty()) {
            throw cursor.wrong(
                    "set elements and map entries cannot be mixed; write a set {a, b} or a"
                            + " map {a: 1, b: 2}");
        }
        return entries.isEmpty()
                ? new ValuePattern.Group(elements)
                : new ValuePattern.Table(entries);
    }
}
