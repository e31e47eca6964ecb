package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.generator.internal.tokens.Tokens;

import java.util.regex.Pattern;

/// Joins a record header onto one line if it fits after its annotations were removed.
final class RecordHeaderFormatter {

    private static final int MAX_LINE_WIDTH = 100;

    private static final Pattern RECORD_HEADER =
            Pattern.compile("\\Arecord \\w+(<[^(]*>)?\\(([^()]*)\\)([^{]*)\\{", Pattern.DOTALL);

    private RecordHeaderFormatter() {}

    static String joinRecordHeader(String declaration) {
        var headerMatcher = RECORD_HEADER.matcher(Tokens.masked(declaration));
        if (!headerMatcher.find() || headerMatcher.group().contains("#")) {
            return declaration;
        }
        var joinedHeader = headerMatcher.group().replaceAll("\\s*\n\\s*", " ").replace("( ", "(");
        return joinedHeader.length() + "public ".length() <= MAX_LINE_WIDTH
                ? joinedHeader + declaration.substring(headerMatcher.end())
                : declaration;
    }
}
