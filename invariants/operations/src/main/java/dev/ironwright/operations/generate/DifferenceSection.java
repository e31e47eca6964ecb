package dev.ironwright.operations.generate;

import com.google.common.base.Strings;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.Conformance;
import dev.ironwright.protocols.generator.HandWritten;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.document.DocumentBuilder;

import java.util.List;

/// Reports the steps on which the code differs from the model, and the files that may be at fault.
record DifferenceSection(DocumentBuilder out, HandWritten editedFiles) {

    /// The number of characters to show on each side of a difference.
    private static final int EXCERPT_RADIUS = 36;

    void addMismatches(List<Conformance.Mismatch> mismatches) {
        for (var mismatch : mismatches) {
            out.addText(Severity.BAD, 1, "Step: " + mismatch.where());
            out.addDetail("model:     " + mismatch.expected());
            out.addDetail((editedFiles.isEmpty() ? "generated: " : "the code:  ") + mismatch.got());
        }
        mismatches.stream().findFirst().ifPresent(this::addFirstDifference);
        addEditedSources();
    }

    void addEditedSources() {
        var paths = Values.filter(editedFiles.paths(), path -> path.endsWith(".java"));
        if (!paths.isEmpty()) {
            out.addText("Correct your edits, or move a file away to have it regenerated:");
            paths.forEach(out::addCode);
        }
    }

    /// Locates the difference between outcomes that are too long to compare by eye.
    private void addFirstDifference(Conformance.Mismatch mismatch) {
        int offset = Strings.commonPrefix(mismatch.expected(), mismatch.got()).length();
        if (offset > 2 * EXCERPT_RADIUS) {
            out.addText("The first difference, in the model and in the code:");
            out.addCode(excerpt(mismatch.expected(), offset));
            out.addCode(excerpt(mismatch.got(), offset));
        }
    }

    private static String excerpt(String text, int offset) {
        int end = Math.min(text.length(), offset + EXCERPT_RADIUS);
        return "…"
                + text.substring(offset - EXCERPT_RADIUS, end)
                + (end < text.length() ? "…" : "");
    }
}
