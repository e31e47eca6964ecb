package dev.ironwright.protocols.loader.internal.source;

import dev.ironwright.protocols.loader.SourceFile;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// The declarations and names in a Java file. They are read from its tokens, so that a file with
/// syntax errors has an outline too.
public final class SourceOutline {

    private static final Set<String> TYPE_KEYWORDS = Set.of("class", "interface", "enum", "record");

    private static final Pattern UNCLOSED_COMMENT =
            Pattern.compile("/\\*(?=(?>.*?(?=/\\*|\\*/))/\\*)", Pattern.DOTALL);

    /// A declared type.
    ///
    /// @param supertypeNames simple names
    /// @param componentTokens the tokens of a record's component list
    public record TypeOutline(
            String name,
            boolean isTopLevel,
            Set<String> supertypeNames,
            Set<String> componentTokens) {}

    private final SourceFile file;
    private final List<TypeOutline> types = new ArrayList<>();
    private final List<String> imports = new ArrayList<>();
    private final Set<String> mentionedNames = new LinkedHashSet<>();
    private String packageName = "";
    private int braceDepth;
    private final boolean hasBalancedBraces;

    public SourceOutline(SourceFile file) {
        this.file = file;
        var tokens = tokenize(file.text());
        hasBalancedBraces =
                Collections.frequency(tokens, "{") == Collections.frequency(tokens, "}");
        if (!hasBalancedBraces) {
            // An unclosed comment may extend to the end of a later one and hide a declaration.
            tokens = tokenize(UNCLOSED_COMMENT.matcher(file.text()).replaceAll(" "));
        }
        for (int i = 0; i < tokens.size(); i++) {
            var token = tokens.get(i);
            var nextToken = i + 1 < tokens.size() ? tokens.get(i + 1) : ";";
            switch (token) {
                case "{" -> braceDepth++;
                case "}" -> braceDepth--;
                case "package" -> packageName = isName(nextToken) ? nextToken : "";
                case "import" -> imports.add(nextToken);
                default -> {
                    if (TYPE_KEYWORDS.contains(token) && isName(nextToken)) {
                        types.add(parseTypeHeader(nextToken, tokens.subList(i + 2, tokens.size())));
                    } else if (isName(token)) {
                        mentionedNames.add(token);
                    }
                }
            }
        }
    }

    public SourceFile file() {
        return file;
    }

    public String packageName() {
        return packageName;
    }

    public List<TypeOutline> types() {
        return types;
    }

    /// The non-static imports. An import on demand ends with its dot.
    List<String> imports() {
        return imports;
    }

    /// The simple and qualified names outside comments and literals.
    public Set<String> mentionedNames() {
        return mentionedNames;
    }

    public List<String> topLevelNames() {
        return types.stream().filter(TypeOutline::isTopLevel).map(TypeOutline::name).toList();
    }

    public boolean declaresType(String simpleName) {
        return types.stream().anyMatch(type -> type.name.equals(simpleName));
    }

    public boolean hasBalancedBraces() {
        return hasBalancedBraces;
    }

    private TypeOutline parseTypeHeader(String name, List<String> headerTokens) {
        var supertypeNames = new HashSet<String>();
        var componentTokens = new HashSet<String>();
        int angleDepth = 0;
        int parenthesisDepth = 0;
        boolean isInSupertypeList = false;
        for (var token : headerTokens) {
            boolean startsBody = token.equals("{") && (isInSupertypeList || parenthesisDepth <= 0);
            if (startsBody || token.equals(";") || token.equals("permits")) {
                break;
            }
            switch (token) {
                case "<" -> angleDepth++;
                case ">" -> angleDepth--;
                case "(" -> parenthesisDepth++;
                case ")" -> parenthesisDepth--;
                case "extends" -> isInSupertypeList |= angleDepth == 0;
                case "implements" -> {
                    isInSupertypeList = true;
                    angleDepth = 0;
                }
                default -> {
                    if (isInSupertypeList && angleDepth == 0 && isName(token)) {
                        supertypeNames.add(token.substring(token.lastIndexOf('.') + 1));
                    } else if (parenthesisDepth > 0) {
                        componentTokens.add(token);
                    }
                }
            }
        }
        return new TypeOutline(name, braceDepth <= 0, supertypeNames, componentTokens);
    }

    private static boolean isName(String token) {
        return Character.isJavaIdentifierStart(token.codePointAt(0));
    }

    /// Splits the text into qualified names and single characters.
    private static List<String> tokenize(String text) {
        var tokens = new ArrayList<String>();
        int offset = 0;
        while (offset < text.length()) {
            int endOffset = skipIgnoredText(text, offset);
            if (endOffset == offset) {
                while (endOffset < text.length()
                        && Character.isJavaIdentifierPart(text.codePointAt(endOffset))) {
                    endOffset = text.offsetByCodePoints(endOffset, 1);
                }
                endOffset = Math.max(endOffset, offset + 1);
                var token = text.substring(offset, endOffset);
                boolean continuesName =
                        !tokens.isEmpty()
                                && (token.equals(".")
                                        ? isName(tokens.getLast())
                                        : isName(token) && tokens.getLast().endsWith("."));
                tokens.add(continuesName ? tokens.removeLast() + token : token);
            }
            offset = endOffset;
        }
        return tokens;
    }

    /// Skips the whitespace character, comment or literal at `offset`, and returns the offset
    /// after it. Returns `offset` if there is nothing to skip. If a comment or literal is
    /// never closed, skips only its opening delimiter.
    private static int skipIgnoredText(String text, int offset) {
        char firstChar = text.charAt(offset);
        if (firstChar == '"' || firstChar == '\'') {
            return endOfLiteral(
                    text,
                    offset,
                    text.startsWith("\"\"\"", offset) ? "\"\"\"" : String.valueOf(firstChar));
        }
        if (text.startsWith("/*", offset)) {
            return Math.max(offset, text.indexOf("*/", offset + 2)) + 2;
        }
        if (text.startsWith("//", offset)) {
            int endOffset = offset;
            while (endOffset < text.length() && !isLineEnd(text.charAt(endOffset))) {
                endOffset++;
            }
            return endOffset;
        }
        return Character.isWhitespace(firstChar) || Character.isSpaceChar(firstChar)
                ? offset + 1
                : offset;
    }

    private static int endOfLiteral(String text, int offset, String quote) {
        int endOffset = offset + quote.length();
        while (endOffset < text.length()
                && (quote.length() > 1 || !isLineEnd(text.charAt(endOffset)))) {
            if (text.startsWith(quote, endOffset)) {
                return endOffset + quote.length();
            }
            endOffset += text.charAt(endOffset) == '\\' ? 2 : 1;
        }
        return offset + quote.length();
    }

    private static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r';
    }
}
