package dev.ironwright.diagrams.page;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.reports.ExportableSources;
import dev.ironwright.reports.document.ModelSummary;
import dev.ironwright.reports.explain.ChangedLines;
import dev.ironwright.reports.explain.Explanation;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The source files of a page. Each appears once, and the page's script copies excerpts from it.
final class SourceListing {

    private static final int MAX_OPEN_FILES = 3;

    private final Sources sources;
    private final List<SourceFile> files;

    private final ChangedLines modelChanges;
    private final ModelSummary.GeneratedCode generated;

    SourceListing(ModelSummary summary) {
        sources = summary.model().sources();
        files = ExportableSources.of(summary.model());
        modelChanges = summary.changes();
        generated = summary.generatedCode();
        if (omitsFiles() && !generated.files().isEmpty()) {
            throw new IllegalArgumentException("the generated code would reveal omitted sources");
        }
    }

    boolean omitsFiles() {
        return files.size() < sources.files().size();
    }

    boolean contains(Span span) {
        return contains(span.file());
    }

    boolean contains(SourceFile file) {
        return files.contains(file) || generated.files().contains(file);
    }

    /// Returns a file's position on the page, where the generated files follow the model's.
    private int indexOf(SourceFile file) {
        return files.contains(file)
                ? files.indexOf(file)
                : files.size() + generated.files().indexOf(file);
    }

    private ChangedLines changesOf(SourceFile file) {
        return files.contains(file) ? modelChanges : generated.changes();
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
                        indexOf(excerpt.file()),
                        excerpt.lines().getFirst().number(),
                        Html.escape(excerpt.file().simpleName()),
                        linesHtml(excerpt));
    }

    private String linesHtml(Explanation.Excerpt excerpt) {
        var file = excerpt.file();
        var changes = changesOf(file).markedIn(excerpt);
        return Html.join(
                excerpt.lines(),
                line ->
                        removedHtml(changes, file, line.number())
                                + lineHtml(line, changes.added(file).contains(line.number())));
    }

    private static String removedHtml(ChangedLines changes, SourceFile file, int nextLine) {
        return Html.join(
                changes.removedBefore(file, nextLine),
                text ->
                        "<del class=\"line\" data-before=\"%s\">%s</del>"
                                .formatted(nextLine, Html.escape(text.replace("\t", "    "))));
    }

    /// The executed columns are counted from the end of the indentation.
    private static String lineHtml(Explanation.Line line, boolean isAdded) {
        var columns =
                Values.map(
                        line.taken(),
                        it ->
                                List.of(
                                        it.start() - line.indentation(),
                                        it.end() - line.indentation()));
        return "<div data-number=\"%s\"%s%s></div>"
                        .formatted(
                                line.number(),
                                isAdded ? " class=\"added\"" : "",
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
        var legend =
                modelChanges.isEmpty()
                        ? ""
                        : Html.element(
                                "p", "+ and − mark the lines that the variant adds and removes.");
        return notice
                + legend
                + Html.join(files, it -> fileHtml(it, files.size() <= MAX_OPEN_FILES));
    }

    String renderGenerated() {
        var introduction =
                generated.files().isEmpty()
                        ? generated.notice()
                        : "These classes implement the model's hosts and types. An export adds the"
                                + " rest of the project, and tests it.";
        return Html.element("p", introduction)
                + Html.join(generated.files(), it -> fileHtml(it, false));
    }

    private String fileHtml(SourceFile file, boolean isOpen) {
        var changes = changesOf(file);
        var lines = file.lines();
        var removedLines =
                IntStream.rangeClosed(1, lines.size() + 1)
                        .mapToObj(line -> removedHtml(changes, file, line))
                        .collect(Collectors.joining());
        // A browser drops the first line break of a pre element.
        return """
        <details class="file"%s>%s<pre class="code" data-added="%s">
        %s</pre>%s</details>
        """
                .formatted(
                        isOpen ? " open" : "",
                        Html.element("summary", file.simpleName()),
                        changes.added(file),
                        Html.escape(String.join("\n", lines)),
                        removedLines);
    }
}
