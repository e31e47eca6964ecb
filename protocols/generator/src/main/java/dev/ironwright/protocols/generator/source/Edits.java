package dev.ironwright.protocols.generator.source;

import com.github.javaparser.ast.Node;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Replaces selected syntax nodes in source text, preserving all other text and formatting.
public final class Edits {

    private final Text text;
    private final Rule rule;
    private final Map<Span, String> replacements =
            new TreeMap<>(Comparator.comparingInt(Span::begin).thenComparingInt(Span::end));

    private Edits(Text text, Rule rule) {
        this.text = text;
        this.rule = rule;
    }

    /// Supplies the replacement text for syntax nodes.
    @FunctionalInterface
    public interface Rule {

        /// Returns the replacement, or empty to continue with the node's children.
        Optional<String> replace(Node node);
    }

    private record Span(int begin, int end) {}

    /// Returns the node's source text with the rule applied.
    public static String apply(Text text, Node node, Rule rule) {
        var edits = new Edits(text, rule);
        edits.collectReplacements(node);
        return edits.splice(text.begin(node), text.end(node));
    }

    private void collectReplacements(Node node) {
        var replacement = rule.replace(node);
        if (replacement.isPresent()) {
            replacements.put(new Span(text.begin(node), text.end(node)), replacement.get());
        } else {
            node.getComment().ifPresent(this::collectReplacements);
            node.getChildNodes().stream()
                    .filter(n -> n.getRange().isPresent())
                    .forEach(this::collectReplacements);
        }
    }

    private String splice(int begin, int end) {
        var result = new StringBuilder();
        int position = begin;
        for (var edit : replacements.entrySet()) {
            var span = edit.getKey();
            if (span.begin() >= position && span.end() <= end) {
                result.append(text.content(), position, span.begin()).append(edit.getValue());
                position = edit.getValue().isEmpty() ? skipSeparator(span.end(), end) : span.end();
            }
        }
        return result.append(text.content(), position, end).toString();
    }

    /// Returns the offset after the whitespace that follows a deleted syntax node. Also skips
    /// a following dot, which remains when a qualifier is deleted.
    private int skipSeparator(int offset, int end) {
        int next = offset;
        while (next < end && Character.isWhitespace(text.content().charAt(next))) {
            next++;
        }
        return next < end && text.content().charAt(next) == '.' ? next + 1 : next;
    }
}
