package dev.ironwright.invariants.report.diagram;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The result of an export.
///
/// @param contents one element for each file; a long trace needs several files in a format that
///   has no pages
/// @param warnings sentences about content that the format could not represent
public record Export(List<byte[]> contents, List<String> warnings) {

    public Export {
        contents = List.copyOf(contents);
        warnings = List.copyOf(warnings);
    }

    public static Export of(byte[] content) {
        return new Export(List.of(content), List.of());
    }

    /// Names the files in order: `trace.png`, `trace-2.png` and so on.
    public Map<Path, byte[]> files(Path firstFile) {
        var files = new LinkedHashMap<Path, byte[]>();
        for (var content : contents) {
            files.put(numberedFile(firstFile, files.size() + 1), content);
        }
        return files;
    }

    /// Describes the files for a message such as "Saved to …".
    public String destination(Path firstFile) {
        return contents.size() == 1
                ? firstFile.toString()
                : "%d files, %s to %s"
                        .formatted(
                                contents.size(),
                                firstFile,
                                numberedFile(firstFile, contents.size()).getFileName());
    }

    private static Path numberedFile(Path firstFile, int number) {
        var name = String.valueOf(firstFile.getFileName());
        return number == 1
                ? firstFile
                : firstFile.resolveSibling(name.replaceFirst("\\.[^.]*$", "-" + number + "$0"));
    }
}
