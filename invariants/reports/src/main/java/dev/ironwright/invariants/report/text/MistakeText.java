package dev.ironwright.invariants.report.text;

import static dev.ironwright.invariants.report.text.LineWrapper.fold;

import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Mistake;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Formats an error in a model with its source location, the failing step and a hint for fixing
/// it.
public final class MistakeText {

    private final Optional<Sources> sources;
    private final AnsiStyle style;

    /// @param sources the model's source code, if it could be read
    public MistakeText(Optional<Sources> sources, AnsiStyle style) {
        this.sources = sources;
        this.style = style;
    }

    public List<String> lines(Mistake error) {
        var site = error.site();
        var lines = new ArrayList<String>();
        lines.addAll(fold(style.strong(location(site)) + ": " + error.what(), "    "));
        span(site).ifPresent(span -> lines.add(style.faint(sourceLine(span))));
        site.action().ifPresent(action -> lines.addAll(labelledLines("action", action)));
        site.state().ifPresent(state -> lines.addAll(labelledLines("state", state)));
        if (!error.usualCause().isEmpty()) {
            lines.addAll(fold("  hint: ", " ", List.of(error.usualCause())));
        }
        return lines;
    }

    private static List<String> labelledLines(String label, String text) {
        return fold("  " + label + ": ", " ", List.of(text));
    }

    private static String sourceLine(Span span) {
        var lines = span.file().lines();
        var lineNumber = span.firstLine();
        return lineNumber >= 1 && lineNumber <= lines.size() ? lines.get(lineNumber - 1) : "";
    }

    private String location(Mistake.Site site) {
        return span(site)
                .map(span -> span.file().name() + ":" + span.firstLine())
                .orElseGet(() -> classAndMemberName(site));
    }

    /// Names the class and member, for use when the sources are unavailable.
    private static String classAndMemberName(Mistake.Site site) {
        var type = site.type().substring(site.type().lastIndexOf('.') + 1).replace('$', '.');
        return site.member().isEmpty() ? type : type + "." + site.member();
    }

    private Optional<Span> span(Mistake.Site site) {
        return sources.flatMap(text -> text.locate(site));
    }
}
