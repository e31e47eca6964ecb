package dev.ironwright.protocols.generator.parts;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Joins a record header onto one line if it fits after its annotations were removed.
final class Headers {

    private static final int WIDTH = 100;

    private static final Pattern HEADER =
            Pattern.compile("\\Arecord \\w+(<[^(]*>)?\\(([^()]*)\\)([^{]*)\\{", Pattern.DOTALL);

    private Headers() {}

    static String joinRecordHeader(String declaration) {
        var header = HEADER.matcher(declaration);
        if (!header.find() || header.group().contains("//")) {
            return declaration;
        }
        var line = header.group().replaceAll("\\s*\n\\s*", " ").replace("( ", "(");
        return line.length() + "public ".length() <= WIDTH
                ? header.replaceFirst(Matcher.quoteReplacement(line))
                : declaration;
    }
}
