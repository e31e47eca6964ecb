package dev.ironwright.protocols.generator.internal.tokens;

import com.github.javaparser.GeneratedJavaParserConstants;
import com.github.javaparser.GeneratedJavaParserTokenManager;
import com.github.javaparser.JavaToken;
import com.github.javaparser.SimpleCharStream;
import com.github.javaparser.StringProvider;
import com.github.javaparser.TokenMgrException;
import com.github.javaparser.TokenTypes;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Splits Java text into tokens with JavaParser's lexer, so that the contents of comments and
/// literals are never mistaken for code. The text may be any sequence of whole tokens.
public final class Tokens {

    private static final Pattern INDENTATION = Pattern.compile("\n +");

    /// Recent results. Several passes read the same classes, and all projects share the support
    /// classes.
    private static final LoadingCache<String, List<Token>> TOKENS_BY_CODE =
            CacheBuilder.newBuilder()
                    .maximumSize(256)
                    .softValues()
                    .build(CacheLoader.from(Tokens::tokenize));

    /// The length below which text is not worth caching.
    private static final int MIN_CACHED_LENGTH = 500;

    private Tokens() {}

    /// A token, comment or run of whitespace.
    ///
    /// @param begin the offset of its first character
    public record Token(JavaToken.Category category, String text, int begin) {

        public int end() {
            return begin + text.length();
        }

        public boolean is(String expectedText) {
            return text.equals(expectedText);
        }

        /// Returns whether this is an identifier or a keyword.
        public boolean isWord() {
            return category.isIdentifier() || category.isKeyword();
        }

        private boolean isQuoted() {
            return text.startsWith("\"") || text.startsWith("'");
        }
    }

    /// Returns all tokens, including comments and whitespace.
    public static List<Token> all(String code) {
        return code.length() < MIN_CACHED_LENGTH
                ? tokenize(code)
                : TOKENS_BY_CODE.getUnchecked(code);
    }

    private static List<Token> tokenize(String code) {
        var lexer =
                new GeneratedJavaParserTokenManager(new SimpleCharStream(new StringProvider(code)));
        var tokens = new ArrayList<Token>();
        while (true) {
            var token = lexer.getNextToken();
            // Each token links backward to the comments and whitespace before it.
            var precedingTokens = new ArrayList<com.github.javaparser.Token>();
            for (var specialToken = token.specialToken;
                    specialToken != null;
                    specialToken = specialToken.specialToken) {
                precedingTokens.add(specialToken);
            }
            precedingTokens.reversed().forEach(precedingToken -> append(precedingToken, tokens));
            if (token.kind == GeneratedJavaParserConstants.EOF) {
                return Collections.unmodifiableList(tokens);
            }
            append(token, tokens);
        }
    }

    private static void append(com.github.javaparser.Token token, List<Token> tokens) {
        // The lexer returns `>>` as two tokens, because it may close two type argument lists.
        var text = token.kind == GeneratedJavaParserConstants.GT ? ">" : token.image;
        var begin = tokens.isEmpty() ? 0 : tokens.getLast().end();
        tokens.add(new Token(TokenTypes.getCategory(token.kind), text, begin));
    }

    /// Replaces each comment by a space. Returns the code unchanged if it has a Unicode escape that
    /// only javac accepts.
    public static String withoutComments(String code) {
        try {
            return all(code).stream()
                    .map(it -> it.category.isComment() ? " " : it.text)
                    .collect(Collectors.joining());
        } catch (TokenMgrException _) {
            return code;
        }
    }

    /// Returns the tokens other than comments and whitespace.
    public static List<Token> significant(String code) {
        return all(code).stream()
                .filter(token -> !token.category().isWhitespaceOrComment())
                .toList();
    }

    /// Returns the identifiers and keywords that do not follow a dot.
    public static Set<String> unqualifiedNames(String code) {
        var names = new HashSet<String>();
        var followsDot = false;
        // The lexer makes a token of each space, so the indentation is dropped first.
        for (var token : significant(INDENTATION.matcher(code).replaceAll("\n"))) {
            if (token.isWord() && !followsDot) {
                names.add(token.text());
            }
            followsDot = token.is(".");
        }
        return names;
    }

    /// Returns text of the same length in which each comment is a run of `#`, and each string
    /// or character literal is a run of `"`. Searching it finds only code.
    public static String masked(String code) {
        var maskedCode = new StringBuilder(code.length());
        for (var token : all(code)) {
            if (token.category().isComment() || token.isQuoted()) {
                maskedCode.repeat(token.isQuoted() ? '"' : '#', token.text().length());
            } else {
                maskedCode.append(token.text());
            }
        }
        assert maskedCode.length() == code.length() : code;
        return maskedCode.toString();
    }

    /// Replaces each match of the pattern that lies outside comments and literals.
    public static String replaceAll(
            String code, Pattern pattern, Function<MatchResult, String> replacer) {
        if (!pattern.matcher(code).find()) {
            return code;
        }
        var result = new StringBuilder();
        int position = 0;
        for (var match : pattern.matcher(masked(code)).results().toList()) {
            result.append(code, position, match.start()).append(replacer.apply(match));
            position = match.end();
        }
        return result.append(code, position, code.length()).toString();
    }
}
