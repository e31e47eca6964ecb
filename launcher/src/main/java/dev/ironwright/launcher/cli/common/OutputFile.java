package dev.ironwright.launcher.cli.common;

import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.invariants.report.FileChecksum;
import dev.ironwright.protocols.loader.TextFile;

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
/// @param option the option that named the file, for error messages
public record OutputFile(Path path, String option, boolean force) {

    private static final String FORCE = "--force";
    private static final long MAX_INSPECTED_BYTES = 1L << 29;

    public static OptionSpec forceOption() {
        return Options.flag(
                FORCE, "overwrites files that were edited or not written by Ironwright");
    }

    public static boolean isForced(ParsedOptions options) {
        return options.has(FORCE);
    }

    /// Validates the path early, so that a long search does not end with an unwritable file.
    public static OutputFile of(String option, String name, ParsedOptions options) {
        return of(option, name, "", options);
    }

    /// Validates the output file that an option names.
    ///
    /// @param text the content to be written, if it is known
    public static OutputFile of(String option, String name, String text, ParsedOptions options) {
        var path = Path.of(name);
        var folder = path.toAbsolutePath().getParent();
        if (folder == null || !Files.isDirectory(folder) || Files.isDirectory(path)) {
            throw OptionException.noSuchValue(option, name, "a file in a folder that exists");
        }
        var file = new OutputFile(path, option, isForced(options));
        file.requireOverwritable(text);
        return file;
    }

    /// Returns true if the path exists but is not a regular file, such as `/dev/null`.
    public boolean isDevice() {
        return Files.exists(path) && !Files.isRegularFile(path);
    }

    /// Returns a sibling with a suffixed name, such as `bug-Claim.itf.json` for
    /// `bug.itf.json`.
    public OutputFile sibling(String name) {
        var file = path.getFileName().toString();
        int dot = file.indexOf('.', 1);
        var stem = dot < 0 ? file : file.substring(0, dot);
        var suffix = dot < 0 ? "" : file.substring(dot);
        return new OutputFile(path.resolveSibling(stem + "-" + name + suffix), option, force);
    }

    /// Writes a group of files with this file's protection, or none if one may not be replaced.
    public void writeAll(Map<Path, byte[]> contents) throws IOException {
        for (var each : contents.entrySet()) {
            new OutputFile(each.getKey(), option, force)
                    .requireOverwritable(new String(each.getValue(), StandardCharsets.UTF_8));
        }
        for (var each : contents.entrySet()) {
            new OutputFile(each.getKey(), option, force).write(each.getValue());
        }
    }

    /// Writes text that contains a [FileChecksum].
    public void write(String text) throws IOException {
        if (!force && !canOverwrite(text)) {
            throw new FileAlreadyExistsException(
                    path.toString(),
                    null,
                    "the file appeared or changed during the run; use --force to overwrite it");
        }
        Files.writeString(path, text);
    }

    /// Writes a picture or another file that is not read as text.
    public void write(byte[] content) throws IOException {
        if (!force && !canOverwrite(new String(content, StandardCharsets.UTF_8))) {
            throw new FileAlreadyExistsException(
                    path.toString(),
                    null,
                    "the file appeared or changed during the run; use --force to overwrite it");
        }
        Files.write(path, content);
    }

    /// Throws a [Failure] if writing would overwrite a protected file and `--force` was not
    /// given.
    ///
    /// @param text the content to write, or an empty string if it is not known yet
    private void requireOverwritable(String text) {
        if (!force && !canOverwrite(text)) {
            throw Failure.refused(
                    ("%s would overwrite %s, which was edited or was not"
                                    + " written by Ironwright")
                            .formatted(option, path),
                    "Choose another file, or replace it with --force.");
        }
    }

    /// Returns true if overwriting the file loses no user data. That is the case if the file
    /// is missing, empty or a device, if it is unedited output of Ironwright, or if it already
    /// has the new content.
    private boolean canOverwrite(String text) {
        try {
            if (!Files.isRegularFile(path) || Files.size(path) == 0) {
                return true;
            }
            if (Files.size(path) > MAX_INSPECTED_BYTES) {
                return false;
            }
            var existingText = TextFile.read(path);
            return FileChecksum.isWhole(existingText)
                    || LegacyFileDetector.isUneditedOutput(existingText)
                    || existingText.equals(FileChecksum.without(text));
        } catch (IOException _) {
            return false;
        }
    }
}
