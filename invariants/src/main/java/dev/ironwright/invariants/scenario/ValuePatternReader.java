package dev.ironwright.invariants.scenario;

import dev.ironwright.invariants.internal.input.InputText;
import dev.ironwright.invariants.scenario.ValuePattern.EntryPattern;
import dev.ironwright.invariants.scenario.ValuePattern.FieldPattern;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Parses a [ValuePattern] from a line of a scenario file.
final class ValuePatternReader {

    private final LineTokenizer tokenizer;

    /// The number of values that enclose the next one.
    private int nestingDepth;

    ValuePatternReader(LineTokenizer tokenizer) {
        this.tokenizer = tokenizer;
    }

    /// Parses the next pattern.
    ValuePattern readPattern() {
        if (nestingDepth > InputText.MAX_NESTING_DEPTH) {
            throw tokenizer.syntaxError(
                    InputText.TOO_DEEP_MESSAGE + "; check the brackets, or omit inner fields");
        }
        nestingDepth++;
        var pattern = parsePattern();
        nestingDepth--;
        return pattern;
    }

    private ValuePattern parsePattern() {
        if (tokenizer.tryConsume("[")) {
            return new ValuePattern.ListPattern(parseElements("]"));
        }
        if (tokenizer.tryConsume("{")) {
            return parseSetOrMap();
        }
        if (tokenizer.tryConsume("(")) {
            return new ValuePattern.RecordPattern(Optional.empty(), parseFields(")"));
        }
        if (tokenizer.nextIsSymbol("\"")) {
            return new ValuePattern.QuotedStringPattern(tokenizer.readWord("a string"));
        }
        var wordOrPath =
                tokenizer.nextIsUpperCase()
                        ? tokenizer.readWord("a value")
                        : tokenizer.readPath("a value");
        if (!tokenizer.nextIsSymbol("[") && !tokenizer.nextIsSymbol("(")) {
            return new ValuePattern.WordPattern(wordOrPath);
        }
        var fields =
                tokenizer.tryConsume("[")
                        ? parseFields("]")
                        : tokenizer.tryConsume("(") ? parseFields(")") : null;
        return fields == null || fields.isEmpty()
                ? new ValuePattern.WordPattern(wordOrPath)
                : new ValuePattern.RecordPattern(Optional.of(wordOrPath), fields);
    }

    /// Parses `name=value` pairs up to and including the closing bracket.
    List<FieldPattern> parseFields(String closingBracket) {
        var fields = new ArrayList<FieldPattern>();
        while (!tokenizer.tryConsume(closingBracket)) {
            var fieldName = tokenizer.readWord("a name, as in field=value");
            tokenizer.expectSymbol("=");
            fields.add(new FieldPattern(fieldName, readPattern()));
            expectSeparator(closingBracket);
        }
        return fields;
    }

    private void expectSeparator(String closingBracket) {
        if (!tokenizer.nextIsSymbol(closingBracket) && !tokenizer.tryConsume(",")) {
            throw tokenizer.unexpectedTextError(
                    "a comma or " + closingBracket + " (quote strings that contain punctuation)");
        }
    }

    private List<ValuePattern> parseElements(String closingBracket) {
        var elements = new ArrayList<ValuePattern>();
        while (!tokenizer.tryConsume(closingBracket)) {
            elements.add(readPattern());
            expectSeparator(closingBracket);
        }
        return elements;
    }

    private ValuePattern parseSetOrMap() {
        var elements = new ArrayList<ValuePattern>();
        var entries = new ArrayList<EntryPattern>();
        while (!tokenizer.tryConsume("}")) {
            var element = readPattern();
            if (tokenizer.tryConsume(":")) {
                entries.add(new EntryPattern(element, readPattern()));
            } else {
                elements.add(element);
            }
            expectSeparator("}");
        }
        if (!entries.isEmpty() && !elements.isEmpty()) {
            throw tokenizer.syntaxError(
                    "set elements and map entries cannot be mixed; write a set {a, b} or a"
                            + " map {a: 1, b: 2}");
        }
        return entries.isEmpty()
                ? new ValuePattern.SetPattern(elements)
                : new ValuePattern.MapPattern(entries);
    }
}
