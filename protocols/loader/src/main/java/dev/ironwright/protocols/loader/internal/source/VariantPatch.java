package dev.ironwright.protocols.loader.internal.source;

import dev.ironwright.protocols.internal.ClosestName;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Variant;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Applies the source changes of a [Variant] to a model's files.
///
/// @param file the variant's file, for error messages
public record VariantPatch(SourceFile file, Variant variant) {

    /// The variant in this file, which is named `[Model.]variant.variant`.
    public static VariantPatch read(SourceFile file) {
        return new VariantPatch(file, VariantFile.read(nameOf(file), file));
    }

    private static String nameOf(SourceFile file) {
        var stem = file.name().substring(0, file.name().length() - ".variant".length());
        return stem.substring(Math.max(stem.lastIndexOf('.'), stem.lastIndexOf('/')) + 1);
    }

    /// The variant with this name, among these files; the others are not looked into.
    ///
    /// @throws LoadException naming those there are when there is none
    public static VariantPatch named(String wanted, String model, List<SourceFile> files) {
        var names = files.stream().map(VariantPatch::nameOf).toList();
        if (!names.contains(wanted)) {
            throw new LoadException(
                    "no such variant of %s: %s%s"
                            .formatted(model, wanted, ClosestName.suggestion(wanted, names)));
        }
        return read(files.get(names.indexOf(wanted)));
    }

    /// A source location that matches the old lines of a hunk.
    private record Match(SourceFile file, int line) {

        @Override
        public String toString() {
            return file.name() + ":" + (line + 1);
        }
    }

    /// The sources with every hunk applied.
    ///
    /// @throws LoadException naming the hunks whose old lines do not occur exactly once
    public List<SourceFile> applyTo(List<SourceFile> sources) {
        var hunksByLine = new HashMap<SourceFile, TreeMap<Integer, Variant.Hunk>>();
        var errors = new ArrayList<Diagnostic>();
        for (var hunk : variant.hunks()) {
            var found = sources.stream().flatMap(file -> matchesOf(hunk, file)).toList();
            if (found.size() != 1) {
                errors.add(matchCountError(hunk, sources, found));
                continue;
            }
            var match = found.getFirst();
            var fileHunks = hunksByLine.computeIfAbsent(match.file, _ -> new TreeMap<>());
            if (overlaps(fileHunks, match.line, hunk)) {
                errors.add(
                        errorAt(
                                hunk,
                                "two hunks change the same lines; merge the hunks that overlap at "
                                        + match));
            } else {
                fileHunks.put(match.line, hunk);
            }
        }
        if (!errors.isEmpty()) {
            throw new LoadException(
                    "the variant %s does not match the source in %s"
                            .formatted(variant.name(), names(sources)),
                    errors);
        }
        return sources.stream()
                .map(file ->
                        hunksByLine.containsKey(file)
                                ? new SourceFile(
                                        file.name(),
                                        applyHunks(file.lines(), hunksByLine.get(file)))
                                : file)
                .toList();
    }

    private static String names(List<SourceFile> sources) {
        return sources.stream().map(SourceFile::name).collect(Collectors.joining(","));
    }

    private static Stream<Match> matchesOf(Variant.Hunk hunk, SourceFile file) {
        var old = hunk.oldLines();
        var lines = file.lines();
        return IntStream.rangeClosed(0, lines.size() - old.size())
                .filter(at ->
                        IntStream.range(0, old.size())
                                .allMatch(
                                        i -> lines.get(at + i).strip().equals(old.get(i).strip())))
                .mapToObj(at -> new Match(file, at));
    }

    private static boolean overlaps(
            TreeMap<Integer, Variant.Hunk> hunksByLine, int at, Variant.Hunk hunk) {
        var before = hunksByLine.floorEntry(at);
        var after = hunksByLine.ceilingKey(at);
        return (before != null && before.getKey() + before.getValue().oldLines().size() > at)
                || (after != null && at + hunk.oldLines().size() > after);
    }

    private static String applyHunks(
            List<String> lines, TreeMap<Integer, Variant.Hunk> hunksByLine) {
        var edited = new ArrayList<String>();
        for (int at = 0; at < lines.size(); at++) {
            var hunk = hunksByLine.get(at);
            if (hunk == null) {
                edited.add(lines.get(at));
            } else {
                edited.addAll(reindent(hunk, lines.get(at)));
                at += hunk.oldLines().size() - 1;
            }
        }
        return String.join("\n", edited) + "\n";
    }

    /// Returns the hunk's new lines, re-indented by the difference between the matched source
    /// line `first` and the hunk's first old line.
    private static List<String> reindent(Variant.Hunk hunk, String first) {
        var shift = indent(first) - indent(hunk.oldLines().getFirst());
        return hunk.newLines().stream()
                .map(line -> " ".repeat(Math.max(0, indent(line) + shift)) + line.strip())
                .map(String::stripTrailing)
                .toList();
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    private Diagnostic matchCountError(
            Variant.Hunk hunk, List<SourceFile> sources, List<Match> found) {
        return errorAt(
                hunk,
                "the old lines of a hunk must occur exactly once in %s, but occur %d times%s"
                        .formatted(
                                names(sources),
                                found.size(),
                                found.isEmpty()
                                        ? "; copy them from the source"
                                        : " at %s; add a line of context before or after"
                                                .formatted(found)));
    }

    private Diagnostic errorAt(Variant.Hunk hunk, String message) {
        return Diagnostic.of(file, hunk.line(), 0, message);
    }
}
