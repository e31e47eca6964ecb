package dev.ironwright.workbench.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Tokenizes Java for syntax highlighting. It does not parse, so it also accepts invalid code.
public final class JavaTokens {

    /// The lexical category of a token.
    public enum TokenKind {
        COMMENT,
        DOC,
        STRING,
        NUMBER,
        ANNOTATION,
        KEYWORD,
        TYPE;

        /// The style class of such text.
        public String styleClass() {
            return "java-" + name().toLowerCase(Locale.ROOT);
        }
    }

    /// A token's category and character range.
    public record Token(TokenKind kind, int start, int end) {}

    private static final String KEYWORD_REGEX =
            "abstract|assert|boolean|break|byte|case|catch|char|class|const|continue|default|do"
                    + "|double|else|enum|extends|final|finally|float|for|goto|if|implements|import"
                    + "|instanceof|int|interface|long|native|new|non-sealed|package|permits|private"
                    + "|protected|public|record|return|sealed|short|static|strictfp|super|switch"
                    + "|synchronized|this|throw|throws|transient|try|var|void|volatile|when|while"
                    + "|yield|true|false|null|_";

    /// Every alternative consumes at least one character; the loops are possessive or lazy, so that
    /// a long comment or string costs no stack.
    private static final Pattern TOKEN_PATTERN =
            Pattern.compile(
                    "(?<DOC>///[^\\n]*+|/\\*\\*[\\s\\S]*?(?:\\*/|\\z))"
                            + "|(?<COMMENT>//[^\\n]*+|/\\*[\\s\\S]*?(?:\\*/|\\z))"
                            + "|(?<STRING>\"\"\"[\\s\\S]*?(?:\"\"\"|\\z)"
                            + "|\"[^\"\\\\\\n]*+(?:\\\\.[^\"\\\\\\n]*+)*+\"?"
                            + "|'[^'\\\\\\n]*+(?:\\\\.[^'\\\\\\n]*+)*+'?)"
                            + "|(?<ANNOTATION>@(?!interface\\b)[\\w.]++)"
                            + "|(?<KEYWORD>\\b(?:"
                            + KEYWORD_REGEX
                            + ")\\b)"
                            + "|(?<NUMBER>\\b\\d[\\w.]*+)"
                            + "|(?<TYPE>\\b\\p{Lu}\\w*+)"
                            + "|\\w++");

    private JavaTokens() {}

    /// Returns the text with comments replaced by spaces, and literals by quotation marks. Offsets
    /// and line breaks are preserved.
    public static String maskCommentsAndStrings(String text) {
        var characters = text.toCharArray();
        for (var token : tokenize(text)) {
            if (isCommentOrString(token)) {
                char mask = token.kind() == TokenKind.STRING ? '"' : ' ';
                for (int i = token.start(); i < token.end(); i++) {
                    characters[i] = characters[i] == '\n' ? '\n' : mask;
                }
            }
        }
        return new String(characters);
    }

    /// Returns true if a character typed after this text would be in a comment or a string.
    public static boolean endsInCommentOrString(String text) {
        return !maskCommentsAndStrings(text + ";").endsWith(";");
    }

    private static boolean isCommentOrString(Token token) {
        return switch (token.kind()) {
            case COMMENT, DOC, STRING -> true;
            case NUMBER, ANNOTATION, KEYWORD, TYPE -> false;
        };
    }

    /// Returns the tokens in source order. Text between them is not highlighted.
    public static List<Token> tokenize(String text) {
        var tokens = new ArrayList<Token>();
        var matcher = TOKEN_PATTERN.matcher(text);
        while (matcher.find()) {
            for (var kind : TokenKind.values()) {
                if (matcher.start(kind.name()) >= 0) {
                    tokens.add(new Token(kind, matcher.start(), matcher.end()));
                }
            }
        }
        return tokens;
    }
}
