package dev.ironwright.workbench.bounds;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// Extracts parameter descriptions from doc comments.
public final class ParameterDocs {

    private static final Pattern PARAMETER =
            Pattern.compile("@param\\s+(\\w+)\\s+(.*?)(?=@\\w|\\z)", Pattern.DOTALL);

    private ParameterDocs() {}

    /// Returns the `@param` descriptions of a doc comment by name, each joined into one line.
    public static Map<String, String> parameters(String doc) {
        var parameters = new LinkedHashMap<String, String>();
        var matcher = PARAMETER.matcher(doc);
        while (matcher.find()) {
            parameters.put(matcher.group(1), matcher.group(2).strip().replaceAll("\\s+", " "));
        }
        return parameters;
    }
}
