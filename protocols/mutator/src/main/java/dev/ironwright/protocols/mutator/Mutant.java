package dev.ironwright.protocols.mutator;

import dev.ironwright.protocols.loader.SourceFile;

import java.util.ArrayList;
import java.util.List;

/// A copy of a model's sources with one small change, for mutation testing.
///
/// @param id the 1-based number, in source order
/// @param where the changed method, such as `Accept.step`
/// @param what a description, such as `sends the message twice`
/// @param place the location of the change
/// @param diff the old lines prefixed with `- `, then the new lines prefixed with `+ `
/// @param sources all files of the mutated model
public record Mutant(
        int id,
        Kind kind,
        String where,
        String what,
        Place place,
        List<String> diff,
        List<SourceFile> sources) {

    /// A file name and a 1-based line number.
    public record Place(String file, int line) {

        @Override
        public String toString() {
            return file + ":" + line;
        }
    }

    public Mutant {
        diff = List.copyOf(diff);
        sources = List.copyOf(sources);
    }

    static Mutant of(int id, MutationEdit edit, List<SourceFile> originalFiles) {
        var mutatedFiles = new ArrayList<>(originalFiles);
        mutatedFiles.set(
                originalFiles.indexOf(edit.targetMethod().sourceOffsets().file()),
                edit.editedFile());
        return new Mutant(
                id,
                edit.kind(),
                edit.targetMethod().qualifiedName(),
                edit.description(),
                new Place(edit.targetMethod().sourceOffsets().file().name(), edit.lineNumber()),
                formatDiff(edit.oldLines(), edit.newLines()),
                mutatedFiles);
    }

    /// Returns the change as a hunk of a `.variant` file.
    ///
    /// @param originalFiles the sources of the original model
    public List<String> hunk(List<SourceFile> originalFiles) {
        return new HunkFormatter(originalFiles, this).diffLines();
    }

    /// Formats the old and new lines as a diff, without their common indentation.
    static List<String> formatDiff(List<String> oldLines, List<String> newLines) {
        var allLines = new ArrayList<>(oldLines);
        allLines.addAll(newLines);
        int commonIndent =
                allLines.stream()
                        .filter(line -> !line.isBlank())
                        .mapToInt(line -> line.length() - line.stripLeading().length())
                        .min()
                        .orElse(0);
        var diff = new ArrayList<String>();
        oldLines.forEach(line -> diff.add("- " + dropIndent(line, commonIndent)));
        newLines.forEach(line -> diff.add("+ " + dropIndent(line, commonIndent)));
        return diff.stream().map(String::stripTrailing).toList();
    }

    private static String dropIndent(String line, int indentWidth) {
        return line.substring(Math.min(indentWidth, line.length()));
    }
}
