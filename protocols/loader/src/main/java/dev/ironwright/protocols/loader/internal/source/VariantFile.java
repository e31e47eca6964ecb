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
        var at = 0;
        while (at < lines.size() && !isEdit(lines.get(at))) {
            header(at + 1, lines.get(at));
            at++;
        }
        while (at < lines.size()) {
            at = lines.get(at).isBlank() ? at + 1 : hunk(at);
        }
        if (hunks.isEmpty() && settings.isEmpty() && goals.isEmpty() && !symbolic) {
            throw wrong(
                    lines.size(),
                    "the variant changes nothing; add `- old` and `+ new` lines, or"
                            + " `set: name=value`");
        }
    }

    private void header(int number, String line) {
        if (line.startsWith("expect:")) {
            expect = Optional.of(line.substring("expect:".length()).strip());
        } else if (line.startsWith("set:")) {
            var setting = line.substring("set:".length()).split("=", 2);
            if (setting.length < 2) {
                throw wrong(number, "the setting has no value; write `set: name=value`");
            }
            settings.put(setting[0].strip(), setting[1].strip());
        } else if (line.startsWith("goal:")) {
            goals.add(line.substring("goal:".length()).strip());
        } else if (line.matches("search:\\s*\\S+\\s*")) {
            symbolic = line.substring("search:".length()).strip().equals("symbolic");
            if (!symbolic) {
                throw wrong(number, "unknown search; write `search: symbolic`, or omit the line");
            }
        } else {
            story.add(line.strip());
        }
    }

    /// Reads the hunk that begins at this index; gives the index after it.
    private int hunk(int begin) {
        var oldLines = new ArrayList<String>();
        var newLines = new ArrayList<String>();
        var at = begin;
        for (; at < lines.size() && !lines.get(at).isBlank(); at++) {
            var line = lines.get(at);
            if (!isEdit(line) || (line.charAt(0) == '-' && !newLines.isEmpty())) {
                throw wrong(
                        at + 1,
                        "unexpected line in a hunk; write `- old` lines, then `+ new`"
                                + " lines, then a blank line");
            }
            (line.charAt(0) == '-' ? oldLines : newLines)
                    .add(line.length() < 2 ? "" : line.substring(2));
        }
        if (oldLines.isEmpty()) {
            throw wrong(
                    begin + 1, "the hunk has no lines to replace; begin it with a `- old` line");
        }
        hunks.add(new Variant.Hunk(begin + 1, oldLines, newLines));
        return at;
    }

    private static boolean isEdit(String line) {
        return line.equals("-")
                || line.equals("+")
                || line.startsWith("- ")
                || line.startsWith("+ ");
    }

    private LoadException wrong(int line, String rule) {
        var diagnostic = Diagnostic.of(file, line, 0, rule);
        return new LoadException("the variant cannot be read: " + file.name(), List.of(diagnostic));
    }
}
