package dev.ironwright.protocols.loader.internal.source;

import dev.ironwright.protocols.internal.Spaces;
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
final class VariantFileParser {

    private final SourceFile file;
    private final List<String> lines;
    private final List<String> descriptionLines = new ArrayList<>();
    private final Map<String, String> boundSettings = new LinkedHashMap<>();
    private final List<String> goals = new ArrayList<>();
    private final List<Variant.Hunk> hunks = new ArrayList<>();
    private Optional<String> expectedVerdict = Optional.empty();
    private boolean usesSymbolicSearch;

    private VariantFileParser(SourceFile file) {
        this.file = file;
        lines = file.lines().stream().map(VariantFileParser::normalizeSpaces).toList();
    }

    /// Normalizes the whitespace in a line, except inside quotes. A `set:` line, which sets a
    /// model parameter, is normalized only at its start and end.
    private static String normalizeSpaces(String line) {
        var trimmedLine = Spaces.normalizeMargins(line);
        return trimmedLine.startsWith("set:")
                ? trimmedLine
                : Spaces.normalizeOutsideQuotes(trimmedLine);
    }

    /// @throws LoadException naming the line that is no variant's
    static Variant parse(String name, SourceFile file) {
        var parser = new VariantFileParser(file);
        parser.parseLines();
        return new Variant(
                name,
                String.join("\n", parser.descriptionLines).strip(),
                parser.expectedVerdict,
                parser.boundSettings,
                parser.goals,
                parser.hunks,
                parser.usesSymbolicSearch);
    }

    private void parseLines() {
        var lineIndex = 0;
        while (lineIndex < lines.size() && !isHunkLine(lines.get(lineIndex))) {
            readHeaderLine(lineIndex + 1, lines.get(lineIndex));
            lineIndex++;
        }
        while (lineIndex < lines.size()) {
            lineIndex = lines.get(lineIndex).isBlank() ? lineIndex + 1 : readHunk(lineIndex);
        }
        if (hunks.isEmpty() && boundSettings.isEmpty() && goals.isEmpty() && !usesSymbolicSearch) {
            throw syntaxError(
                    lines.size(),
                    "the variant changes nothing; add `- old` and `+ new` lines, or"
                            + " `set: name=value`");
        }
    }

    private void readHeaderLine(int lineNumber, String line) {
        if (line.startsWith("expect:")) {
            expectedVerdict = Optional.of(line.substring("expect:".length()).strip());
        } else if (line.startsWith("set:")) {
            var nameAndValue = line.substring("set:".length()).split("=", 2);
            if (nameAndValue.length < 2) {
                throw syntaxError(lineNumber, "the setting has no value; write `set: name=value`");
            }
            boundSettings.put(Spaces.strip(nameAndValue[0]), Spaces.strip(nameAndValue[1]));
        } else if (line.startsWith("goal:")) {
            goals.add(line.substring("goal:".length()).strip());
        } else if (line.matches("search:\\s*\\S+\\s*")) {
            usesSymbolicSearch = line.substring("search:".length()).strip().equals("symbolic");
            if (!usesSymbolicSearch) {
                throw syntaxError(
                        lineNumber, "unknown search; write `search: symbolic`, or omit the line");
            }
        } else {
            descriptionLines.add(line.strip());
        }
    }

    /// Reads the hunk that starts at a line index, and returns the index of the line after it.
    private int readHunk(int startIndex) {
        var oldLines = new ArrayList<String>();
        var newLines = new ArrayList<String>();
        var lineIndex = startIndex;
        for (; lineIndex < lines.size() && !lines.get(lineIndex).isBlank(); lineIndex++) {
            var line = lines.get(lineIndex);
            if (!isHunkLine(line) || (line.charAt(0) == '-' && !newLines.isEmpty())) {
                throw syntaxError(
                        lineIndex + 1,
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
        return lineIndex;
    }

    private static boolean isHunkLine(String line) {
        return line.equals("-")
                || line.equals("+")
                || line.startsWith("- ")
                || line.startsWith("+ ");
    }

    private LoadException syntaxError(int lineNumber, String problem) {
        var diagnostic = Diagnostic.of(file, lineNumber, 0, problem);
        return new LoadException("the variant cannot be read: " + file.name(), List.of(diagnostic));
    }
}
