package dev.ironwright.workbench.source;

import dev.ironwright.workbench.files.FileText;
import dev.ironwright.workbench.services.SafeFileWriter;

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
public record UnsavedEdits(String modelNameOrPath, List<Text> texts) {

    /// One file's unsaved text and the on-disk version on which it is based.
    public record Text(String file, FileText disk, String text) {}

    public UnsavedEdits {
        texts = List.copyOf(texts);
    }

    static UnsavedEdits of(String modelNameOrPath, List<OpenFile> files) {
        return new UnsavedEdits(
                modelNameOrPath,
                files.stream()
                        .map(it -> new Text(it.name(), it.disk(), it.textProperty().get()))
                        .toList());
    }

    void write(Path backup) throws IOException {
        var values = new Properties();
        values.setProperty("model", modelNameOrPath);
        for (int i = 0; i < texts.size(); i++) {
            var text = texts.get(i);
            values.setProperty(i + ".file", text.file());
            values.setProperty(i + ".text", text.text());
            values.setProperty(i + ".disk", text.disk().raw());
            values.setProperty(i + ".charset", text.disk().charset().name());
            values.setProperty(i + ".marked", String.valueOf(text.disk().hasByteOrderMark()));
        }
        var bytes = new ByteArrayOutputStream();
        values.store(bytes, "Unsaved Ironwright edits, for crash recovery");
        SafeFileWriter.write(backup, bytes.toByteArray());
    }

    static UnsavedEdits read(Path backup) throws IOException {
        var values = new Properties();
        try (var reader = Files.newBufferedReader(backup, StandardCharsets.ISO_8859_1)) {
            values.load(reader);
        }
        var texts = new ArrayList<Text>();
        for (int i = 0; values.containsKey(i + ".file"); i++) {
            var disk =
                    new FileText(
                            values.getProperty(i + ".disk", ""),
                            Charset.forName(values.getProperty(i + ".charset", "UTF-8")),
                            Boolean.parseBoolean(values.getProperty(i + ".marked")));
            texts.add(
                    new Text(
                            values.getProperty(i + ".file"),
                            disk,
                            values.getProperty(i + ".text", "")));
        }
        return new UnsavedEdits(values.getProperty("model", ""), texts);
    }
}
