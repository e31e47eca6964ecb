package dev.ironwright.invariants.report.page;

import dev.ironwright.invariants.report.ExportableSources;
import dev.ironwright.invariants.report.explain.Explanation;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.Span;

import java.util.List;

/// The source files of a page. Each appears once, and the page's script copies excerpts from it.
final class SourceListing {

    private static final int MAX_OPEN_FILES = 3;

    private final Sources sources;
    private final List<SourceFile> files;

    SourceListing(Loaded model) {
        sources = model.sources();
        files = ExportableSources.of(model);
    }

    boolean omitsFiles() {
        return files.size() < sources.files().size();
    }

    boolean contains(Span span) {
        return contains(span.file());
    }

    boolean contains(SourceFile file) {
        return files.contains(file);
    }

    /// Returns a type's doc comment as HTML, or nothing if its file is omitted.
    String commentOf(Class<?> type) {
        return sources.locate(type)
                .filter(this::contains)
                .flatMap(_ -> sources.doc(type))
                .map(Html::comment)
                .orElse("");
    }

    String excerpt(Span span) {
        return excerpt(Explanation.plain("", span).excerpts().getFirst());
    }

    /// Returns a link to some lines, and the elements into which the script copies them.
    String excerpt(Explanation.Excerpt excerpt) {
        assert contains(excerpt.file());
        return
"""
<a class="location" href="#f%1$s-%2$s">%3$s:%2$s</a>
<div class="code" data-file="%1$s">%4$s</div>
"""
                .formatted(
                        files.indexOf(excerpt.file()),
                        excerpt.lines().getFirst().number(),
                        Html.escape(excerpt.file().simpleName()),
                        Html.join(excerpt.lines(), SourceListing::lineHtml));
    }

    /// The executed columns are counted from the end of the indentation.
    private static String lineHtml(Explanation.Line line) {
        var columns =
                Values.map(
                        line.taken(),
                        it ->
                                List.of(
                                        it.start() - line.indentation(),
                                        it.end() - line.indentation()));
        return "<div data-number=\"%s\"%s></div>"
                        .formatted(
                                line.number(),
                                columns.isEmpty() ? "" : " data-taken=\"" + columns + "\"")
                + Html.join(line.notes(), SourceListing::noteHtml);
    }

    private static String noteHtml(Explanation.Note note) {
        var value =
                note.isCondition()
                        ? "<b>" + Html.escape(note.value()) + "</b>"
                        : Html.escape(note.value());
        return "<p class=\"value\">%s%s%s</p>"
                .formatted(Html.escape(note.prefix()), value, Html.escape(note.suffix()));
    }

    String render() {
        if (sources.files().isEmpty()) {
            return Html.element("p", "The model was loaded from compiled classes without sources.");
        }
        var notice =
                omitsFiles()
                        ? Html.element("p", "The lab's hidden files and solutions are omitted.")
                        : "";
        return notice + Html.join(files, this::fileHtml);
    }

    private String fileHtml(SourceFile file) {
        // A browser drops the first line break of a pre element.
        return "<details class=\"file\"%s>%s<pre class=\"code\">\n%s</pre></details>\n"
                .formatted(
                        files.size() <= MAX_OPEN_FILES ? " open" : "",
                        Html.element("summary", file.simpleName()),
                        Html.escape(String.join("\n", file.lines())));
    }
}
