package dev.ironwright.protocols.loader;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.EntityTree;
import com.sun.source.doctree.LinkTree;
import com.sun.source.doctree.LiteralTree;
import com.sun.source.doctree.ParamTree;
import com.sun.source.doctree.RawTextTree;
import com.sun.source.doctree.ReturnTree;
import com.sun.source.doctree.StartElementTree;
import com.sun.source.doctree.TextTree;
import com.sun.source.util.DocTrees;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The first paragraph and the `@param` tags of a doc comment, as plain text.
///
/// @param parameterDescriptions the descriptions by parameter name, in the comment's order
record DocSummary(String firstParagraph, Map<String, String> parameterDescriptions) {

    private static final Pattern PARAGRAPH_BREAK = Pattern.compile("\\n\\s*\\n");

    static DocSummary of(@Nullable DocCommentTree comment, DocTrees docTrees) {
        if (comment == null) {
            return new DocSummary("", Map.of());
        }
        var parameterDescriptions = new LinkedHashMap<String, String>();
        for (var tag : comment.getBlockTags()) {
            if (tag instanceof ParamTree paramTag && !paramTag.isTypeParameter()) {
                parameterDescriptions.put(
                        paramTag.getName().toString(),
                        firstParagraphOf(paramTag.getDescription(), docTrees));
            }
        }
        return new DocSummary(
                firstParagraphOf(comment.getFullBody(), docTrees), parameterDescriptions);
    }

    /// Returns the paragraph, followed by one line for each parameter.
    String text() {
        var text = new StringBuilder(firstParagraph);
        parameterDescriptions.forEach(
                (name, description) -> text.append("\n" + name + ": " + description));
        return text.toString().strip();
    }

    private static String firstParagraphOf(List<? extends DocTree> docNodes, DocTrees docTrees) {
        return PARAGRAPH_BREAK
                .split(plainText(docNodes, docTrees).strip(), 2)[0]
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static String plainText(List<? extends DocTree> docNodes, DocTrees docTrees) {
        return docNodes.stream()
                .map(docNode -> plainText(docNode, docTrees))
                .collect(Collectors.joining());
    }

    private static String plainText(DocTree docNode, DocTrees docTrees) {
        return switch (docNode) {
            case TextTree text -> text.getBody();
            case RawTextTree markdown -> markdown.getContent().replace("`", "");
            case LiteralTree literalTag -> literalTag.getBody().getBody();
            case EntityTree entity ->
                    Objects.requireNonNullElse(docTrees.getCharacters(entity), "");
            case LinkTree link when link.getLabel().isEmpty() ->
                    String.valueOf(link.getReference()).replaceFirst("^#", "").replace('#', '.');
            case LinkTree link -> plainText(link.getLabel(), docTrees);
            case ReturnTree returnTag ->
                    "Returns " + plainText(returnTag.getDescription(), docTrees) + ".";
            case StartElementTree tag when tag.getName().toString().matches("(?i)p|pre|ul|ol") ->
                    "\n\n";
            default -> "";
        };
    }
}
