package dev.ironwright.reports.text;

import static dev.ironwright.reports.text.LineWrapper.wrap;

import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Mistake;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Formats an error in a model with its source location, the failing step and a hint for fixing
/// it.
public final class ModelErrorText {

    private final Optional<Sources> sources;
    private final AnsiStyle style;

    /// @param sources the model's source code, if it could be read
    public ModelErrorText(Optional<Sources> sources, AnsiStyle style) {
        this.sources = sources;
        this.style = style;
    }

    public List<String> formatLines(Mistake error) {
        var errorSite = error.site();
        var lines = new ArrayList<String>();
        lines.addAll(wrap(style.bold(formatLocation(errorSite)) + ": " + error.what(), "    "));
        findSourceSpan(errorSite).ifPresent(span -> lines.add(style.dim(sourceLine(span))));
        errorSite
                .action()
                .ifPresent(actionText -> lines.addAll(labelledLines("action", actionText)));
        errorSite.state().ifPresent(stateText -> lines.addAll(labelledLines("state", stateText)));
        if (!error.usualCause().isEmpty()) {
            lines.addAll(wrap("  hint: ", " ", List.of(error.usualCause())));
        }
        return lines;
    }

    private static List<String> labelledLines(String label, String text) {
        return wrap("  " + label + ": ", " ", List.of(text));
    }

    private static String sourceLine(Span span) {
        var lines = span.file().lines();
        var lineNumber = span.firstLine();
        return lineNumber >= 1 && lineNumber <= lines.size() ? lines.get(lineNumber - 1) : "";
    }

    private String formatLocation(Mistake.Site errorSite) {
        return findSourceSpan(errorSite)
                .map(span -> span.file().name() + ":" + span.firstLine())
                .orElseGet(() -> classAndMemberName(errorSite));
    }

    /// Formats the location of an error as `Class.member`, for use when the source file is
    /// unavailable.
    private static String classAndMemberName(Mistake.Site errorSite) {
        var className =
                errorSite.type().substring(errorSite.type().lastIndexOf('.') + 1).replace('$', '.');
        return errorSite.member().isEmpty() ? className : className + "." + errorSite.member();
    }

    private Optional<Span> findSourceSpan(Mistake.Site errorSite) {
        return sources.flatMap(modelSources -> modelSources.locate(errorSite));
    }
}
