package dev.ironwright.protocols.generator.source;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.google.common.collect.Iterables;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Replaces selected syntax nodes in source text, preserving all other text and formatting.
public final class Edits {

    private final Text sourceText;
    private final Rule replacementRule;
    private final Map<Span, String> replacements =
            new TreeMap<>(
                    Comparator.comparingInt(Span::beginOffset).thenComparingInt(Span::endOffset));

    private Edits(Text sourceText, Rule replacementRule) {
        this.sourceText = sourceText;
        this.replacementRule = replacementRule;
    }

    /// Supplies the replacement text for syntax nodes.
    @FunctionalInterface
    public interface Rule {

        /// Returns the replacement, or empty to continue with the node's children.
        Optional<String> replace(Node node);
    }

    private record Span(int beginOffset, int endOffset, boolean includesSeparator) {}

    /// Returns the node's source text with the rule applied.
    public static String apply(Text sourceText, Node node, Rule replacementRule) {
        var edits = new Edits(sourceText, replacementRule);
        edits.collectReplacements(node);
        return edits.applyReplacements(sourceText.begin(node), sourceText.end(node));
    }

    private void collectReplacements(Node node) {
        var replacement = replacementRule.replace(node);
        var deletedElement =
                replacement.filter(String::isEmpty).flatMap(_ -> listElementSpan(node));
        if (deletedElement.isPresent()) {
            replacements.put(deletedElement.get(), "");
        } else if (replacement.isPresent()) {
            // A deleted declaration takes its comment with it.
            var comment =
                    node.getComment()
                            .filter(ownComment ->
                                    replacement.get().isEmpty()
                                            && node instanceof BodyDeclaration
                                            && sourceText.begin(ownComment)
                                                    < sourceText.begin(node));
            var begin = comment.map(sourceText::begin).orElse(sourceText.begin(node));
            replacements.put(new Span(begin, sourceText.end(node), false), replacement.get());
        } else {
            node.getComment().ifPresent(this::collectReplacements);
            node.getChildNodes().stream()
                    .filter(child -> child.getRange().isPresent())
                    .forEach(this::collectReplacements);
        }
    }

    /// Returns the text to delete with an argument or a supertype: it includes a comma, or the
    /// keyword before an only supertype. Returns empty for other nodes.
    private Optional<Span> listElementSpan(Node node) {
        List<? extends Node> elements =
                switch (node.getParentNode().orElse(node)) {
                    case MethodCallExpr call -> call.getArguments();
                    case RecordDeclaration record -> record.getImplementedTypes();
                    case ClassOrInterfaceDeclaration type when type.isInterface() ->
                            type.getExtendedTypes();
                    default -> List.of();
                };
        int index = Iterables.indexOf(elements, element -> Nodes.same(element, node));
        if (index < 0) {
            return Optional.empty();
        }
        int begin = sourceText.begin(node);
        if (index + 1 < elements.size()) {
            return Optional.of(new Span(begin, sourceText.begin(elements.get(index + 1)), true));
        }
        var precedingText = sourceText.content().substring(0, begin);
        int previousEnd =
                index > 0
                        ? sourceText.end(elements.get(index - 1))
                        : precedingText
                                .substring(
                                        0,
                                        Math.max(
                                                precedingText.lastIndexOf("implements"),
                                                precedingText.lastIndexOf("extends")))
                                .stripTrailing()
                                .length();
        return Optional.of(new Span(previousEnd, sourceText.end(node), true));
    }

    private String applyReplacements(int beginOffset, int endOffset) {
        var editedText = new StringBuilder();
        int position = beginOffset;
        for (var replacement : replacements.entrySet()) {
            var span = replacement.getKey();
            if (span.beginOffset() >= position && span.endOffset() <= endOffset) {
                editedText
                        .append(sourceText.content(), position, span.beginOffset())
                        .append(replacement.getValue());
                position =
                        replacement.getValue().isEmpty() && !span.includesSeparator()
                                ? skipSeparator(span.endOffset(), endOffset)
                                : span.endOffset();
            }
        }
        return editedText.append(sourceText.content(), position, endOffset).toString();
    }

    /// Returns the offset after any whitespace and one optional dot that start at `offset`.
    /// When a qualifier is deleted from the source, this removes the dot after it too.
    private int skipSeparator(int offset, int endOffset) {
        int nextOffset = offset;
        while (nextOffset < endOffset
                && Character.isWhitespace(sourceText.content().charAt(nextOffset))) {
            nextOffset++;
        }
        return nextOffset < endOffset && sourceText.content().charAt(nextOffset) == '.'
                ? nextOffset + 1
                : nextOffset;
    }
}
