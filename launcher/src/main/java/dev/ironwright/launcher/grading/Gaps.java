package dev.ironwright.launcher.grading;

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
final class Gaps {

    private static final Pattern BEGIN = Pattern.compile("(\\s*)//\\s*gap:\\s*(.*)");
    private static final Pattern END = Pattern.compile("\\s*//\\s*end(?::\\s*(.*))?");

    private int count;

    /// Returns the file with its marked solutions replaced by gaps.
    ///
    /// @throws LabException if a gap has no end marker
    SourceFile cut(SourceFile file) {
        var output = new ArrayList<String>();
        var lines = file.lines();
        int beginLine = -1;
        for (int i = 0; i < lines.size(); i++) {
            var beginMarker = BEGIN.matcher(lines.get(i));
            var end = END.matcher(lines.get(i));
            if (beginMarker.matches() && (beginLine < 0 || isBeginMarker(lines.get(i - 1)))) {
                var startsGap = beginLine < 0;
                beginLine = i;
                count += startsGap ? 1 : 0;
                output.add(
                        beginMarker.group(1)
                                + "// "
                                + (startsGap ? "Gap " + count + ". " : "")
                                + beginMarker.group(2));
            } else if (beginMarker.matches()) {
                throw missingEndMarker(file, beginLine);
            } else if (end.matches() && beginLine >= 0) {
                var code =
                        end.group(1) == null
                                ? "return skip(\"gap %d is open\");".formatted(count)
                                : end.group(1);
                output.add(indent(lines.get(beginLine)) + code);
                beginLine = -1;
            } else if (beginLine < 0) {
                output.add(lines.get(i));
            }
        }
        if (beginLine >= 0) {
            throw missingEndMarker(file, beginLine);
        }
        return output.equals(lines)
                ? file
                : new SourceFile(file.name(), String.join("\n", output) + "\n");
    }

    private static boolean isBeginMarker(String line) {
        return BEGIN.matcher(line).matches();
    }

    private static String indent(String line) {
        return line.substring(0, line.length() - line.stripLeading().length());
    }

    private static LabException missingEndMarker(SourceFile file, int line) {
        return new LabException(
                "the gap at %s:%d has no end marker; close it with `// end`"
                        .formatted(file.name(), line + 1));
    }

    List<SourceFile> cut(List<SourceFile> files) {
        return files.stream().map(this::cut).toList();
    }
}
