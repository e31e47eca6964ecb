package dev.ironwright.protocols.generator.parts;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads and replaces the parameters' defaults in the source of a server's main class.
public final class ServerDefaultsText {

    private static final Pattern DEFAULTS_DECLARATION =
            Pattern.compile("(?s)\\bPARAMETERS\\s*=.*?\\);\\R");
    private static final Pattern DEFAULT_VALUE_LITERAL = Pattern.compile("\"([^\"=]+)=([^\"]*)\"");

    private ServerDefaultsText() {}

    public static String withDefaults(String source, Map<String, String> valuesByParameter) {
        return DEFAULTS_DECLARATION
                .matcher(source)
                .replaceFirst(match ->
                        Matcher.quoteReplacement(
                                replaceDefaults(match.group(), valuesByParameter)));
    }

    /// Returns the source of a server class with the defaults of another version of it.
    public static String withDefaultsOf(String source, String otherSource) {
        return withDefaults(source, defaultsOf(otherSource));
    }

    public static Map<String, String> defaultsOf(String source) {
        var valuesByParameter = new LinkedHashMap<String, String>();
        DEFAULTS_DECLARATION
                .matcher(source)
                .results()
                .flatMap(
                        declaration -> DEFAULT_VALUE_LITERAL.matcher(declaration.group()).results())
                .forEach(match -> valuesByParameter.put(match.group(1), match.group(2)));
        return valuesByParameter;
    }

    private static String replaceDefaults(
            String defaultsDeclaration, Map<String, String> valuesByParameter) {
        return DEFAULT_VALUE_LITERAL
                .matcher(defaultsDeclaration)
                .replaceAll(match -> {
                    var newDefault = valuesByParameter.get(match.group(1));
                    return Matcher.quoteReplacement(
                            newDefault == null
                                    ? match.group()
                                    : toStringLiteral(match.group(1) + "=" + newDefault));
                });
    }

    private static String toStringLiteral(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
