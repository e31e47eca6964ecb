package dev.ironwright.launcher.cli.common;

import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.internal.LineEndings;
import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.reports.FileChecksum;
import dev.ironwright.reports.options.OptionException;

import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// An output file with overwrite protection. Without `--force`, it replaces only files that
/// Ironwright wrote and that have not been edited since.
///
/// @param optionName the option that named the file, for error messages
public record OutputFile(Path path, String optionName, boolean forceOverwrite) {

    private static final String FORCE_OPTION = "--force";
    private static final long MAX_INSPECTED_BYTES = 1L << 29;

    public static OptionSpec forceOption() {
        return OptionSpecs.flagOption(
                FORCE_OPTION, "overwrites files that were edited or not written by Ironwright");
    }

    public static boolean isForced(ParsedOptions options) {
        return options.hasOption(FORCE_OPTION);
    }

    /// Validates the path early, so that a long search does not end with an unwritable file.
    public static OutputFile of(String optionName, String fileName, ParsedOptions options) {
        return of(optionName, fileName, "", options);
    }

    /// Validates the output file that an option names.
    ///
    /// @param newContent the content to be written, if it is known
    public static OutputFile of(
            String optionName, String fileName, String newContent, ParsedOptions options) {
        var path = Path.of(fileName);
        var folder = path.toAbsolutePath().getParent();
        if (folder == null || !Files.isDirectory(folder) || Files.isDirectory(path)) {
            throw OptionException.invalidValue(
                    optionName, fileName, "a file in a folder that exists");
        }
        var file = new OutputFile(path, optionName, isForced(options));
        file.requireOverwritable(newContent);
        return file;
    }

    /// Returns true if the path exists but is not a regular file, such as `/dev/null`.
    public boolean isDevice() {
        return Files.exists(path) && !Files.isRegularFile(path);
    }

    /// Returns a sibling with a suffixed name, such as `bug-Claim.itf.json` for
    /// `bug.itf.json`.
    public OutputFile sibling(String nameSuffix) {
        var fileName = path.getFileName().toString();
        int dotIndex = fileName.indexOf('.', 1);
        var stem = dotIndex < 0 ? fileName : fileName.substring(0, dotIndex);
        var extension = dotIndex < 0 ? "" : fileName.substring(dotIndex);
        return new OutputFile(
                path.resolveSibling(stem + "-" + FileNames.portable(nameSuffix) + extension),
                optionName,
                forceOverwrite);
    }

    /// Writes a group of files with this file's protection, or none if one may not be replaced.
    public void writeAll(Map<Path, byte[]> contentsByPath) throws IOException {
        for (var fileEntry : contentsByPath.entrySet()) {
            new OutputFile(fileEntry.getKey(), optionName, forceOverwrite)
                    .requireOverwritable(new String(fileEntry.getValue(), StandardCharsets.UTF_8));
        }
        for (var fileEntry : contentsByPath.entrySet()) {
            new OutputFile(fileEntry.getKey(), optionName, forceOverwrite)
                    .write(fileEntry.getValue());
        }
    }

    /// Writes text that contains a [FileChecksum].
    public void write(String newContent) throws IOException {
        if (!forceOverwrite && !canOverwrite(newContent)) {
            throw new FileAlreadyExistsException(
                    path.toString(),
                    null,
                    "the file appeared or changed during the run; use --force to overwrite it");
        }
        Files.writeString(path, newContent);
    }

    /// Writes a picture or another file that is not read as text.
    public void write(byte[] content) throws IOException {
        if (!forceOverwrite && !canOverwrite(new String(content, StandardCharsets.UTF_8))) {
            throw new FileAlreadyExistsException(
                    path.toString(),
                    null,
                    "the file appeared or changed during the run; use --force to overwrite it");
        }
        Files.write(path, content);
    }

    /// Throws a [CommandFailure] if writing would overwrite a file that the user created or
    /// edited, unless `--force` was given.
    ///
    /// @param newContent the content to write, or an empty string if it is not known yet
    private void requireOverwritable(String newContent) {
        if (!forceOverwrite && !canOverwrite(newContent)) {
            throw CommandFailure.usageError(
                    ("%s would overwrite %s, which was edited or was not"
                                    + " written by Ironwright")
                            .formatted(optionName, path),
                    "Choose another file, or replace it with --force.");
        }
    }

    /// Returns true if overwriting the file loses no user data. That is the case if the file
    /// is missing, empty or a device, if it is unedited output of Ironwright, or if it already
    /// has the new content.
    private boolean canOverwrite(String newContent) {
        try {
            if (!Files.isRegularFile(path) || Files.size(path) == 0) {
                return true;
            }
            if (Files.size(path) > MAX_INSPECTED_BYTES) {
                return false;
            }
            var storedText = TextFile.read(path);
            var existingText = LineEndings.normalize(storedText);
            var newText = LineEndings.normalize(FileChecksum.removeChecksum(newContent));
            return FileChecksum.hasValidChecksum(storedText) || existingText.equals(newText);

        } catch (IOException _) {
            return false;
        }
    }
}
