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
    /// @param supertypes simple names
    /// @param components the tokens of a record's component list
    public record Type(
            String name, boolean topLevel, Set<String> supertypes, Set<String> components) {}

    private final SourceFile file;
    private final List<Type> types = new ArrayList<>();
    private final List<String> imports = new ArrayList<>();
    private final Set<String> names = new LinkedHashSet<>();
    private String packageName = "";
    private int depth;
    private final boolean balanced;

    public SourceOutline(SourceFile file) {
        this.file = file;
        var tokens = tokens(file.text());
        balanced = Collections.frequency(tokens, "{") == Collections.frequency(tokens, "}");
        if (!balanced) {
            // An unclosed comment may extend to the end of a later one and hide a declaration.
            tokens = tokens(UNCLOSED_COMMENT.matcher(file.text()).replaceAll(" "));
        }
        for (int i = 0; i < tokens.size(); i++) {
            var token = tokens.get(i);
            var nextToken = i + 1 < tokens.size() ? tokens.get(i + 1) : ";";
            switch (token) {
                case "{" -> depth++;
                case "}" -> depth--;
                case "package" -> packageName = isName(nextToken) ? nextToken : "";
                case "import" -> imports.add(nextToken);
                default -> {
                    if (TYPE_KEYWORDS.contains(token) && isName(nextToken)) {
                        types.add(type(nextToken, tokens.subList(i + 2, tokens.size())));
                    } else if (isName(token)) {
                        names.add(token);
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

    public List<Type> types() {
        return types;
    }

    /// The non-static imports. An import on demand ends with its dot.
    List<String> imports() {
        return imports;
    }

    /// The simple and qualified names outside comments and literals.
    public Set<String> names() {
        return names;
    }

    public List<String> topLevelNames() {
        return types.stream().filter(Type::topLevel).map(Type::name).toList();
    }

    public boolean declares(String simpleName) {
        return types.stream().anyMatch(type -> type.name.equals(simpleName));
    }

    public boolean hasBalancedBraces() {
        return balanced;
    }

    private Type type(String name, List<String> header) {
        var supertypes = new HashSet<String>();
        var components = new HashSet<String>();
        int angleDepth = 0;
        int parenthesisDepth = 0;
        boolean inherits = false;
        for (var token : header) {
            boolean body = token.equals("{") && (inherits || parenthesisDepth <= 0);
            if (body || token.equals(";") || token.equals("permits")) {
                break;
            }
            switch (token) {
                case "<" -> angleDepth++;
                case ">" -> angleDepth--;
                case "(" -> parenthesisDepth++;
                case ")" -> parenthesisDepth--;
                case "extends" -> inherits |= angleDepth == 0;
                case "implements" -> {
                    inherits = true;
                    angleDepth = 0;
                }
                default -> {
                    if (inherits && angleDepth == 0 && isName(token)) {
                        supertypes.add(token.substring(token.lastIndexOf('.') + 1));
                    } else if (parenthesisDepth > 0) {
                        components.add(token);
                    }
                }
            }
        }
        return new Type(name, depth <= 0, supertypes, components);
    }

    private static boolean isName(String token) {
        return Character.isJavaIdentifierStart(token.codePointAt(0));
    }

    /// Splits the text into qualified names and single characters.
    private static List<String> tokens(String text) {
        var tokens = new ArrayList<String>();
        int offset = 0;
        while (offset < text.length()) {
            int end = endOfIgnored(text, offset);
            if (end == offset) {
                while (end < text.length()
                        && Character.isJavaIdentifierPart(text.codePointAt(end))) {
                    end = text.offsetByCodePoints(end, 1);
                }
                end = Math.max(end, offset + 1);
                var token = text.substring(offset, end);
                boolean continuesName =
                        !tokens.isEmpty()
                                && (token.equals(".")
                                        ? isName(tokens.getLast())
                                        : isName(token) && tokens.getLast().endsWith("."));
                tokens.add(continuesName ? tokens.removeLast() + token : token);
            }
            offset = end;
        }
        return tokens;
    }

    /// Skips the whitespace character, comment or literal at `offset`, and returns the offset
    /// after it. Returns `offset` if there is nothing to skip. If a comment or literal is
    /// never closed, skips only its opening delimiter.
    private static int endOfIgnored(String text, int offset) {
        char first = text.charAt(offset);
        if (first == '"' || first == '\'') {
            return endOfLiteral(
                    text,
                    offset,
                    text.startsWith("\"\"\"", offset) ? "\"\"\"" : String.valueOf(first));
        }
        if (text.startsWith("/*", offset)) {
            return Math.max(offset, text.indexOf("*/", offset + 2)) + 2;
        }
        if (text.startsWith("//", offset)) {
            int end = offset;
            while (end < text.length() && !isLineEnd(text.charAt(end))) {
                end++;
            }
            return end;
        }
        return Character.isWhitespace(first) || Character.isSpaceChar(first) ? offset + 1 : offset;
    }

    private static int endOfLiteral(String text, int offset, String quote) {
        int end = offset + quote.length();
        while (end < text.length() && (quote.length() > 1 || !isLineEnd(text.charAt(end)))) {
            if (text.startsWith(quote, end)) {
                return end + quote.length();
            }
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        return offset + quote.length();
    }

    private static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r';
    }
}
