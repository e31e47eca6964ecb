package dev.ironwright.workbench.bounds;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// Extracts parameter descriptions from doc comments.
public final class ParameterDocs {

    private static final Pattern PARAM_TAG_PATTERN =
            Pattern.compile("@param\\s+(\\w+)\\s+(.*?)(?=@\\w|\\z)", Pattern.DOTALL);

    private ParameterDocs() {}

    /// Returns the `@param` descriptions of a doc comment by name, each joined into one line.
    public static Map<String, String> descriptionsByName(String docComment) {
        var descriptionsByName = new LinkedHashMap<String, String>();
        var matcher = PARAM_TAG_PATTERN.matcher(docComment);
        while (matcher.find()) {
            descriptionsByName.put(
                    matcher.group(1), matcher.group(2).strip().replaceAll("\\s+", " "));
        }
        return descriptionsByName;
    }
}
