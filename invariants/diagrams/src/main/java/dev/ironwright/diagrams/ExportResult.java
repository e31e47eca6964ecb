package dev.ironwright.diagrams;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The result of an export.
///
/// @param fileContents one element for each file; a long trace needs several files in a format that
///   has no pages
/// @param warnings sentences about content that the format could not represent
public record ExportResult(List<byte[]> fileContents, List<String> warnings) {

    public ExportResult {
        fileContents = List.copyOf(fileContents);
        warnings = List.copyOf(warnings);
    }

    public static ExportResult of(byte[] fileContent) {
        return new ExportResult(List.of(fileContent), List.of());
    }

    /// Names the files in order: `trace.png`, `trace-2.png` and so on.
    public Map<Path, byte[]> contentsByFile(Path firstFile) {
        var contentsByFile = new LinkedHashMap<Path, byte[]>();
        for (var fileContent : fileContents) {
            contentsByFile.put(numberedFile(firstFile, contentsByFile.size() + 1), fileContent);
        }
        return contentsByFile;
    }

    /// Describes the files for a message such as "Saved to …".
    public String describeDestination(Path firstFile) {
        return fileContents.size() == 1
                ? firstFile.toString()
                : "%s files, %s to %s"
                        .formatted(
                                fileContents.size(),
                                firstFile,
                                numberedFile(firstFile, fileContents.size()).getFileName());
    }

    private static Path numberedFile(Path firstFile, int fileNumber) {
        var name = String.valueOf(firstFile.getFileName());
        return fileNumber == 1
                ? firstFile
                : firstFile.resolveSibling(name.replaceFirst("\\.[^.]*$", "-" + fileNumber + "$0"));
    }
}
