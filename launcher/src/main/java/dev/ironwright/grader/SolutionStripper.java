package dev.ironwright.grader;

import dev.ironwright.protocols.loader.SourceFile;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Turns a reference solution into an exercise by replacing marked code with numbered gaps.
///
/// ```java
/// // gap: When may a host do this?
/// if (!self.holds()) return skip("does not hold the lock");
/// return to(new Host(false, self.turn()));
/// // end
/// ```
///
/// becomes `// Gap 1. When may a host do this?` and `return skip("gap 1 is open");`. The end
/// marker can specify another placeholder: `// end: return Optional.empty();`. Numbering
/// continues across files.
final class SolutionStripper {

    private static final Pattern GAP_BEGIN_MARKER = Pattern.compile("(\\s*)//\\s*gap:\\s*(.*)");
    private static final Pattern GAP_END_MARKER = Pattern.compile("\\s*//\\s*end(?::\\s*(.*))?");

    private int gapCount;

    /// Returns the file with its marked solutions replaced by gaps.
    ///
    /// @throws LabException if a gap has no end marker
    SourceFile replaceSolutionsWithGaps(SourceFile file) {
        var outputLines = new ArrayList<String>();
        var lines = file.lines();
        int gapBeginLineIndex = -1;
        for (int i = 0; i < lines.size(); i++) {
            var beginMarker = GAP_BEGIN_MARKER.matcher(lines.get(i));
            var endMarker = GAP_END_MARKER.matcher(lines.get(i));
            if (beginMarker.matches()
                    && (gapBeginLineIndex < 0 || isBeginMarker(lines.get(i - 1)))) {
                var startsGap = gapBeginLineIndex < 0;
                gapBeginLineIndex = i;
                gapCount += startsGap ? 1 : 0;
                outputLines.add(
                        beginMarker.group(1)
                                + "// "
                                + (startsGap ? "Gap " + gapCount + ". " : "")
                                + beginMarker.group(2));
            } else if (beginMarker.matches()) {
                throw missingEndMarkerError(file, gapBeginLineIndex);
            } else if (endMarker.matches() && gapBeginLineIndex >= 0) {
                var placeholderCode =
                        endMarker.group(1) == null
                                ? "return skip(\"gap %s is open\");".formatted(gapCount)
                                : endMarker.group(1);
                outputLines.add(indentationOf(lines.get(gapBeginLineIndex)) + placeholderCode);
                gapBeginLineIndex = -1;
            } else if (gapBeginLineIndex < 0) {
                outputLines.add(lines.get(i));
            }
        }
        if (gapBeginLineIndex >= 0) {
            throw missingEndMarkerError(file, gapBeginLineIndex);
        }
        return outputLines.equals(lines)
                ? file
                : new SourceFile(file.name(), String.join("\n", outputLines) + "\n");
    }

    private static boolean isBeginMarker(String line) {
        return GAP_BEGIN_MARKER.matcher(line).matches();
    }

    private static String indentationOf(String line) {
        return line.substring(0, line.length() - line.stripLeading().length());
    }

    private static LabException missingEndMarkerError(SourceFile file, int lineIndex) {
        return new LabException(
                "the gap at %s:%s has no end marker; close it with `// end`"
                        .formatted(file.name(), lineIndex + 1));
    }

    List<SourceFile> replaceSolutionsWithGaps(List<SourceFile> files) {
        return files.stream().map(this::replaceSolutionsWithGaps).toList();
    }
}
