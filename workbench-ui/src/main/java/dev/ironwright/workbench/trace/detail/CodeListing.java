package dev.ironwright.workbench.trace.detail;

import com.google.common.collect.Iterables;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.reports.explain.ChangedLines;
import dev.ironwright.reports.explain.Explanation;
import dev.ironwright.reports.flow.SourceLine;
import dev.ironwright.workbench.code.JavaTokens;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Lays out explained code for a narrow pane with a monospaced font. Indentation is halved, and
/// a wrapped line continues to the right of its start.
final class CodeListing {
    private static final int HANGING_INDENT = 4;
    private static final String NOTE_MARK = "└ ";
    private static final String LINK_PREFIX = "link-";
    private static final String PREVIOUS_STYLE = "previous-iteration";
    private static final String NEXT_STYLE = "next-iteration";
    private static final String PREVIOUS_TEXT = "previous";
    private static final String NEXT_TEXT = "next";
    private static final String WRITER_STYLE = "value-writer";
    private static final String DECIDING_STYLE = "value-deciding";

    /// Where to wrap, best first.
    private static final List<Pattern> BREAKS =
            Stream.of(
                            "(?<=(true|false): )|(?<= )(?=return |&& |\\|\\| |\\? |: |implements"
                                    + " |\\(call |\\(iteration )|(?<=-> )",
                            "(?<=, )|(?<=\\))(?=\\.\\w+\\([^)])",
                            "(?<= )(?![ ={])",
                            "(?<=\\()(?!\\))|(?=\\.)")
                    .map(Pattern::compile)
                    .toList();

    /// A line on the screen.
    ///
    /// @param styles the style classes of each character
    /// @param line the source line that the row shows or annotates
    /// @param isNumbered true for the first row of a source line
    /// @param note the note that the row shows, to whose links the style classes refer by index
    record Row(
            String text,
            List<List<String>> styles,
            String styleClass,
            SourceFile file,
            int line,
            boolean isNumbered,
            Optional<Explanation.Note> note) {

        Optional<Explanation.Iteration> iteration() {
            return note.flatMap(Explanation.Note::iteration);
        }

        /// Returns the iteration to which a column leads, if it has such a link.
        Optional<Explanation.Iteration> iterationAt(int column) {
            var classes = column < styles.size() ? styles.get(column) : List.<String>of();
            return iteration()
                    .filter(_ -> classes.contains(NEXT_STYLE) || classes.contains(PREVIOUS_STYLE))
                    .map(it -> it.plus(classes.contains(NEXT_STYLE) ? 1 : -1));
        }

        /// Returns the value that a column shows, if it can be followed.
        Optional<Explanation.Link> linkAt(int column) {
            var links = note.map(Explanation.Note::links).orElse(List.of());
            return IntStream.range(0, links.size())
                    .filter(i ->
                            column < styles.size() && styles.get(column).contains(LINK_PREFIX + i))
                    .mapToObj(links::get)
                    .findFirst();
        }

        boolean isDeciding() {
            return styles.stream().anyMatch(it -> it.contains(DECIDING_STYLE));
        }

        boolean isMarked() {
            return styles.stream().anyMatch(it -> it.contains(WRITER_STYLE));
        }

        boolean isTaken() {
            return styles.stream().anyMatch(it -> it.contains("path-taken"));
        }

        boolean isAdded() {
            return styleClass.equals("added-line");
        }

        boolean isRemoved() {
            return styleClass.equals("removed-line");
        }
    }

    private final int columns;
    private final List<Row> rows = new ArrayList<>();

    private CodeListing(int columns) {
        this.columns = columns;
    }

    static List<Row> layOut(Explanation explanation, ChangedLines changes, int columns) {
        var listing = new CodeListing(Math.max(24, columns));
        explanation.excerpts().forEach(it -> listing.addExcerpt(it, changes.markedIn(it)));
        return List.copyOf(listing.rows);
    }

    /// Marks the first of some statements that the rows show.
    static List<Row> withMark(List<Row> rows, List<SourceLine> statements) {
        BiPredicate<Row, SourceLine> shows =
                (row, statement) ->
                        row.line() == statement.number()
                                && row.file().simpleName().equals(statement.fileName())
                                && row.isTaken();
        var shown =
                statements.stream()
                        .filter(it -> rows.stream().anyMatch(row -> shows.test(row, it)))
                        .findFirst();
        return Values.map(
                rows,
                row -> {
                    if (shown.filter(it -> shows.test(row, it)).isEmpty()) {
                        return row;
                    }
                    var styles = new ArrayList<>(row.styles());
                    addStyle(
                            styles.subList(
                                    row.text().length() - row.text().stripLeading().length(),
                                    styles.size()),
                            WRITER_STYLE);
                    return new Row(
                            row.text(),
                            styles,
                            row.styleClass(),
                            row.file(),
                            row.line(),
                            row.isNumbered(),
                            row.note());
                });
    }

    /// Returns the row to scroll to the top, so that the marked statement, a variant's change or
    /// else the path is in view.
    ///
    /// @param prefersEnd whether to show the end rather than the start of a path that is too long
    static int firstRowToShow(List<Row> rows, int visibleRows, boolean prefersEnd) {
        int marked = Iterables.indexOf(rows, Row::isMarked);
        if (marked >= 0) {
            return Math.max(0, marked - visibleRows / 2);
        }
        int firstChange = Iterables.indexOf(rows, row -> row.isAdded() && row.isTaken());
        if (firstChange < 0 && rows.stream().noneMatch(Row::isAdded)) {
            firstChange = Iterables.indexOf(rows, Row::isRemoved);
        }
        if (firstChange >= 0) {
            return Math.max(0, firstChange - visibleRows / 3);
        }
        int firstHelper = Iterables.indexOf(rows, row -> row.styleClass().equals("helper-line"));
        var ownRows = firstHelper < 0 ? rows : rows.subList(0, firstHelper);
        int firstTaken = Iterables.indexOf(ownRows, Row::isTaken);
        if (firstTaken < 0) {
            return 0;
        }
        int rowsAfterEnd =
                Iterables.indexOf(
                        ownRows.reversed(),
                        row -> prefersEnd ? row.isTaken() : !row.text().strip().equals("}"));
        int end = ownRows.size() - rowsAfterEnd;
        int limit = prefersEnd ? end - 1 : firstTaken;
        int first = Math.clamp(end - (long) visibleRows, 0, limit);
        while (first < limit && !rows.get(first).isNumbered()) {
            first++;
        }
        return first;
    }

    private void addExcerpt(Explanation.Excerpt excerpt, ChangedLines changes) {
        var file = excerpt.file();
        // The last condition of the outermost method decides its result.
        var deciding =
                excerpt.lines().stream()
                        .flatMap(line ->
                                line.notes().stream().map(note -> Map.entry(line.number(), note)))
                        .filter(it -> rows.isEmpty() && it.getValue().isCondition())
                        .reduce((_, last) -> last);
        if (!rows.isEmpty()) {
            addHelperTitle(excerpt);
        }
        var styles = syntaxStyles(excerpt);
        int margin = excerpt.indentation();
        int offset = 0;
        for (var line : excerpt.lines()) {
            var lineStyles = styles.subList(offset, offset + line.text().length());
            offset += line.text().length() + 1;
            for (var removed : changes.removedBefore(file, line.number())) {
                addWrapped(
                        plainRow(
                                removed.strip(),
                                "removed-text",
                                "removed-line",
                                file,
                                line.number()),
                        indentOf(removed, margin));
            }
            var code = line.text().strip();
            if (code.isEmpty() || code.equals("@Override")) {
                continue;
            }
            line.taken()
                    .forEach(
                            it -> addStyle(lineStyles.subList(it.start(), it.end()), "path-taken"));
            int start = line.indentation();
            int indent = indentOf(line.text(), margin);
            addWrapped(
                    new Row(
                            code.replace('\t', ' '),
                            lineStyles.subList(start, start + code.length()),
                            changes.added(file).contains(line.number())
                                    ? "added-line"
                                    : "source-line",
                            file,
                            line.number(),
                            true,
                            Optional.empty()),
                    indent);
            for (var note : line.notes()) {
                boolean isDeciding =
                        deciding.filter(it -> it.equals(Map.entry(line.number(), note)))
                                .isPresent();
                addWrapped(noteRow(note, isDeciding, file, line.number()), indent);
            }
        }
    }

    /// Returns the styles of each character of the lines, including their separators.
    private static List<List<String>> syntaxStyles(Explanation.Excerpt excerpt) {
        var source =
                excerpt.lines().stream()
                        .map(Explanation.Line::text)
                        .collect(Collectors.joining("\n"));
        var styles = new ArrayList<>(Collections.nCopies(source.length(), List.<String>of()));
        JavaTokens.tokenize(source)
                .forEach(it ->
                        addStyle(styles.subList(it.start(), it.end()), it.kind().styleClass()));
        return styles;
    }

    private void addHelperTitle(Explanation.Excerpt excerpt) {
        var title = excerpt.file().simpleName() + " · " + excerpt.name();
        int line = excerpt.lines().getFirst().number();
        addWrapped(plainRow(title, "helper-name", "helper-line", excerpt.file(), line), 0);
    }

    private int indentOf(String line, int margin) {
        int start = line.length() - line.stripLeading().length();
        var indentation = line.substring(Math.min(margin, start), start).replace("\t", "    ");
        return Math.min(indentation.length() / 2, columns / 3);
    }

    private static Row plainRow(
            String text, String textStyle, String rowStyle, SourceFile file, int line) {
        return new Row(
                text,
                Collections.nCopies(text.length(), List.of(textStyle)),
                rowStyle,
                file,
                line,
                false,
                Optional.empty());
    }

    private static Row noteRow(
            Explanation.Note note, boolean isDeciding, SourceFile file, int line) {
        var text =
                NOTE_MARK
                        + note.text()
                        + (note.iteration().isPresent()
                                ? " " + PREVIOUS_TEXT + " " + NEXT_TEXT
                                : "");
        var styles = new ArrayList<>(Collections.nCopies(text.length(), List.of("value-note")));
        if (note.isCondition()) {
            int start = NOTE_MARK.length() + note.prefix().length();
            var result = styles.subList(start, start + note.value().length());
            addStyle(result, "value-" + note.value());
            if (isDeciding) {
                addStyle(result, DECIDING_STYLE);
            }
        }
        for (int i = 0; i < note.links().size(); i++) {
            var linkText = note.links().get(i).text();
            // One name may end with another, as `self.term` ends with `term`.
            var matcher =
                    Pattern.compile("(?<= )" + Pattern.quote(linkText) + "(?=$|[,: ])")
                            .matcher(text);
            if (matcher.find()) {
                addStyle(styles.subList(matcher.start(), matcher.end()), "value-link");
                addStyle(styles.subList(matcher.start(), matcher.end()), LINK_PREFIX + i);
            }
        }
        if (note.iteration().isPresent()) {
            int next = text.length() - NEXT_TEXT.length();
            addStyle(styles.subList(next - 1 - PREVIOUS_TEXT.length(), next - 1), PREVIOUS_STYLE);
            addStyle(styles.subList(next, text.length()), NEXT_STYLE);
        }
        return new Row(text, styles, "note-line", file, line, false, Optional.of(note));
    }

    private static void addStyle(List<List<String>> styles, String styleClass) {
        styles.replaceAll(it -> Stream.concat(it.stream(), Stream.of(styleClass)).toList());
    }

    private void addWrapped(Row row, int indent) {
        int start = 0;
        while (start < row.text().length()) {
            int padding = start == 0 ? indent : indent + HANGING_INDENT;
            int end = endOfRow(row.text(), start, columns - padding);
            var text = row.text().substring(start, end).stripTrailing();
            var styles = new ArrayList<>(Collections.nCopies(padding, List.<String>of()));
            styles.addAll(row.styles().subList(start, start + text.length()));
            rows.add(
                    new Row(
                            " ".repeat(padding) + text,
                            styles,
                            row.styleClass(),
                            row.file(),
                            row.line(),
                            row.isNumbered() && start == 0,
                            row.note()));
            start = end;
        }
    }

    private static int endOfRow(String text, int start, int width) {
        int limit = start + width;
        if (text.length() <= limit) {
            return text.length();
        }
        for (var pattern : BREAKS) {
            var position =
                    pattern.matcher(text)
                            .region(start + width / 3, limit)
                            .useTransparentBounds(true)
                            .results()
                            .mapToInt(MatchResult::start)
                            .max();
            if (position.isPresent()) {
                return position.getAsInt();
            }
        }
        return Character.isLowSurrogate(text.charAt(limit)) ? limit - 1 : limit;
    }
}
