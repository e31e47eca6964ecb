package dev.ironwright.diagrams.page;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import com.google.common.xml.XmlEscapers;

import dev.ironwright.reports.Severity;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Builds HTML fragments in which a model's text stays text.
public final class Html {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");

    private Html() {}

    /// Escapes the content of an element. A model's text is never placed in an attribute.
    public static String escape(String text) {
        return XmlEscapers.xmlContentEscaper().escape(text);
    }

    /// Returns an element that contains only text.
    public static String element(String tag, String text) {
        return "<%1$s>%2$s</%1$s>\n".formatted(tag, escape(text));
    }

    /// Renders a doc comment without its tags. Code spans are its only markup.
    static String comment(String docComment) {
        var paragraphs = docComment.replaceFirst("(?ms)^\\h*@(param|see)\\b.*", "").strip();
        return join(
                Splitter.onPattern("\\n\\s*\\n").omitEmptyStrings().splitToList(paragraphs),
                it -> withCodeSpans(element("p", it)));
    }

    static String withCodeSpans(String html) {
        return html.replaceAll("(?<!`)`([^`]+)`", "<code>$1</code>");
    }

    public static <T> String join(List<T> items, Function<T, String> toHtml) {
        return items.stream().map(toHtml).collect(Collectors.joining());
    }

    static String styleClass(Severity severity) {
        return severity.name().toLowerCase(Locale.ROOT);
    }

    /// Fills in a template in a single pass, so that inserted text is never a placeholder.
    public static String fill(String templateName, Map<String, String> htmlByPlaceholder) {
        return PLACEHOLDER
                .matcher(resource(templateName))
                .replaceAll(
                        match -> Matcher.quoteReplacement(htmlByPlaceholder.get(match.group(1))));
    }

    static String resource(String name) {
        try {
            return Resources.toString(
                    Resources.getResource(Html.class, name), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
