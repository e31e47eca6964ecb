package dev.ironwright.protocols.generator.parts;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/// Extracts the identifiers and keywords from Java source text.
final class IdentifierScanner {

    private static final Pattern TOKEN_PATTERN =
            Pattern.compile(
                    "//[^\n"
                        + "]*|/\\*.*?\\*/|\"\"\".*?\"\"\"|\"(?:\\\\.|[^\"\\\\])*\"|'(?:\\\\.|[^'\\\\])*'"
                        + "|(?<!\\.)\\b[\\p{L}_$][\\w$]*",
                    Pattern.DOTALL);

    private IdentifierScanner() {}

    /// Returns the identifiers and keywords, except those in comments and literals or after a
    /// dot.
    static Set<String> identifiersIn(String javaSource) {
        var identifiers = new HashSet<String>();
        TOKEN_PATTERN
                .matcher(javaSource)
                .results()
                .map(match -> match.group())
                .filter(token -> Character.isJavaIdentifierStart(token.charAt(0)))
                .forEach(identifiers::add);
        return identifiers;
    }
}
