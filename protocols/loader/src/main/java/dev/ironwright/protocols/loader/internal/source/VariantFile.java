package dev.ironwright.protocols.loader.internal.source;

import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Variant;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Parses a `.variant` file into a [Variant].
///
/// The header has a free-text description and lines such as `expect: violated Agreement 7`,
/// `set: acceptors=3` and `goal: Decided`. Hunks follow, separated by blank lines. Each has old
/// lines starting with `-` and then new lines starting with `+`.
final class VariantFile {

    private final SourceFile file;
    private final List<String> lines;
    private final List<String> story = new ArrayList<>();
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final List<String> goals = new ArrayList<>();
    private final List<Variant.Hunk> hunks = new ArrayList<>();
    private Optional<String> expect = Optional.empty();
    private boolean symbolic;

    private VariantFile(SourceFile file) {
        this.file = file;
        lines = file.lines();
    }

    /// @throws LoadException naming the line that is no variant's
    static Variant read(String name, SourceFile file) {
        var reader = new VariantFile(file);
        reader.read();
        return new Variant(
                name,
                String.join("\n", reader.story).strip(),
                reader.expect,
                reader.settings,
                reader.goals,
                reader.hunks,
                reader.symbolic);
    }

    private void read() {
        var index = 0;
        while (index < lines.size() && !isEdit(lines.get(index))) {
            readHeaderLine(index + 1, lines.get(index));
            index++;
        }
        while (index < lines.size()) {
            index = lines.get(index).isBlank() ? index + 1 : readHunk(index);
        }
        if (hunks.isEmpty() && settings.isEmpty() && goals.isEmpty() && !symbolic) {
            throw syntaxError(
                    lines.size(),
                    "the variant changes nothing; add `- old` and `+ new` lines, or"
                            + " `set: name=value`");
        }
    }

    private void readHeaderLine(int number, String line) {
        if (line.startsWith("expect:")) {
            expect = Optional.of(line.substring("expect:".length()).strip());
        } else if (line.startsWith("set:")) {
            var setting = line.substring("set:".length()).split("=", 2);
            if (setting.length < 2) {
                throw syntaxError(number, "the setting has no value; write `set: name=value`");
            }
            settings.put(setting[0].strip(), setting[1].strip());
        } else if (line.startsWith("goal:")) {
            goals.add(line.substring("goal:".length()).strip());
        } else if (line.matches("search:\\s*\\S+\\s*")) {
            symbolic = line.substring("search:".length()).strip().equals("symbolic");
            if (!symbolic) {
                throw syntaxError(
                        number, "unknown search; write `search: symbolic`, or omit the line");
            }
        } else {
            story.add(line.strip());
        }
    }

    /// Reads the hunk that starts at a line index, and returns the index of the line after it.
    private int readHunk(int startIndex) {
        var oldLines = new ArrayList<String>();
        var newLines = new ArrayList<String>();
        var index = startIndex;
        for (; index < lines.size() && !lines.get(index).isBlank(); index++) {
            var line = lines.get(index);
            if (!isEdit(line) || (line.charAt(0) == '-' && !newLines.isEmpty())) {
                throw syntaxError(
                        index + 1,
                        "unexpected line in a hunk; write `- old` lines, then `+ new`"
                                + " lines, then a blank line");
            }
            (line.charAt(0) == '-' ? oldLines : newLines)
                    .add(line.length() < 2 ? "" : line.substring(2));
        }
        if (oldLines.isEmpty()) {
            throw syntaxError(
                    startIndex + 1,
                    "the hunk has no lines to replace; begin it with a `- old` line");
        }
        hunks.add(new Variant.Hunk(startIndex + 1, oldLines, newLines));
        return index;
    }

    private static boolean isEdit(String line) {
        return line.equals("-")
                || line.equals("+")
                || line.startsWith("- ")
                || line.startsWith("+ ");
    }

    private LoadException syntaxError(int line, String problem) {
        var diagnostic = Diagnostic.of(file, line, 0, problem);
        return new LoadException("the variant cannot be read: " + file.name(), List.of(diagnostic));
    }
}
