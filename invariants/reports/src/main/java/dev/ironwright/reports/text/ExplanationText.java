package dev.ironwright.reports.text;

import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.explain.Explanation;

import java.util.ArrayList;
import java.util.List;

/// Formats the explanation of a claim briefly: only the notes, after their line numbers.
public record ExplanationText(AnsiStyle style) {
    private static final int MAX_NOTES = 12;
    private static final int MAX_NOTES_PER_METHOD = 8;

    /// Returns no lines if the explanation has no notes.
    public List<String> formatLines(String claimName, Explanation explanation) {
        if (explanation.notes().isEmpty()) {
            return List.of();
        }
        var claim = explanation.excerpts().getFirst();
        var lines = new ArrayList<String>();
        lines.add(
                style.bold(
                        "Why %s is false (%s):".formatted(claimName, claim.file().simpleName())));
        var claimNotes = lastNotes(claim, "  ");
        claimNotes.forEach(lines::addAll);
        int shownCount = claimNotes.size();
        int firstHelperLine = lines.size();
        // Evaluation ends with the deciding condition, so the last helpers matter most.
        var helpers = explanation.excerpts().subList(1, explanation.excerpts().size());
        for (var helper : helpers.reversed()) {
            var notes = lastNotes(helper, "    ");
            if (shownCount + notes.size() > MAX_NOTES) {
                break;
            }
            if (!notes.isEmpty()) {
                lines.addAll(firstHelperLine, notes.stream().flatMap(List::stream).toList());
                lines.add(
                        firstHelperLine,
                        "  in %s (%s):".formatted(helper.name(), helper.file().simpleName()));
                shownCount += notes.size();
            }
        }
        int omittedCount = explanation.notes().size() - shownCount;
        if (omittedCount > 0) {
            lines.add(
                    style.dim(
                            "  The window shows "
                                    + TextFormat.formatCount(omittedCount, "more value")
                                    + "."));
        }
        return lines;
    }

    /// Returns the wrapped lines of each note.
    private List<List<String>> lastNotes(Explanation.Excerpt excerpt, String indent) {
        var notes = new ArrayList<List<String>>();
        for (var line : excerpt.lines()) {
            for (var note : line.notes()) {
                var value = note.isCondition() ? style.bold(note.value()) : note.value();
                var location = style.dim("line " + line.number() + ":");
                notes.add(
                        LineWrapper.wrap(
                                indent + location + " " + note.prefix() + value + note.suffix(),
                                indent + "    "));
            }
        }
        return notes.subList(Math.max(0, notes.size() - MAX_NOTES_PER_METHOD), notes.size());
    }
}
