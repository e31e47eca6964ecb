package dev.ironwright.workbench.source;

import dev.ironwright.operations.files.SafeFileWriter;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.workbench.files.FileText;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/// A backup of unsaved edits, for crash recovery.
///
/// @param modelNameOrPath the command-line name of the edited model
public record UnsavedEdits(String modelNameOrPath, List<UnsavedFile> unsavedFiles) {

    /// One file's unsaved text and the on-disk version on which it is based.
    public record UnsavedFile(String fileName, FileText diskContents, String editedText) {}

    public UnsavedEdits {
        unsavedFiles = List.copyOf(unsavedFiles);
    }

    static UnsavedEdits of(String modelNameOrPath, List<OpenFile> openFiles) {
        return new UnsavedEdits(
                modelNameOrPath,
                openFiles.stream()
                        .map(it ->
                                new UnsavedFile(
                                        it.name(), it.diskContents(), it.textProperty().get()))
                        .toList());
    }

    void write(Path backupFile) throws IOException {
        var properties = new Properties();
        properties.setProperty("model", modelNameOrPath);
        for (int i = 0; i < unsavedFiles.size(); i++) {
            var unsavedFile = unsavedFiles.get(i);
            properties.setProperty(i + ".file", unsavedFile.fileName());
            properties.setProperty(i + ".text", unsavedFile.editedText());
            properties.setProperty(i + ".disk", unsavedFile.diskContents().rawText());
            properties.setProperty(i + ".charset", unsavedFile.diskContents().charset().name());
            properties.setProperty(
                    i + ".marked", String.valueOf(unsavedFile.diskContents().hasByteOrderMark()));
        }
        var bytes = new ByteArrayOutputStream();
        properties.store(bytes, "Unsaved Ironwright edits, for crash recovery");
        SafeFileWriter.write(backupFile, bytes.toByteArray());
    }

    static UnsavedEdits read(Path backupFile) throws IOException {
        var properties = new Properties();
        try (var reader = Files.newBufferedReader(backupFile, StandardCharsets.ISO_8859_1)) {
            properties.load(reader);
        }
        var unsavedFiles = new ArrayList<UnsavedFile>();
        for (int i = 0; properties.containsKey(i + ".file"); i++) {
            var diskContents =
                    new FileText(
                            properties.getProperty(i + ".disk", ""),
                            Charset.forName(properties.getProperty(i + ".charset", "UTF-8")),
                            Boolean.parseBoolean(properties.getProperty(i + ".marked")));
            unsavedFiles.add(
                    new UnsavedFile(
                            validPath(properties.getProperty(i + ".file")),
                            diskContents,
                            properties.getProperty(i + ".text", "")));
        }
        return new UnsavedEdits(validPath(properties.getProperty("model", "")), unsavedFiles);
    }

    private static String validPath(String text) throws IOException {
        if (FileNames.toPath(text).isEmpty()) {
            throw new IOException("invalid path: " + text);
        }
        return text;
    }
}
