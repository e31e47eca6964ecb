package dev.ironwright.protocols.loader.internal.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelText;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.TextFile;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests reading sources with different encodings, unusual names and hidden editor files.
class SourceReaderTest {

    private static final SourceFile TOY = ModelText.with("", "/// Größe.\nrecord Size(int n) {}");

    @TempDir private Path folder;

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void editorBackupsAndHiddenFilesAreIgnored() throws IOException {
        var file = write("Toy.java", TOY.text());
        var _ = Files.createSymbolicLink(folder.resolve(".#Toy.java"), Path.of("me@here.1:2"));
        Files.write(folder.resolve("._Toy.java"), new byte[] {0, 5, 22, 7, (byte) 0xFF});
        Files.write(folder.resolve("._Toy.small.variant"), new byte[] {0, 5, 22, 7, (byte) 0xFF});
        for (var name :
                new String[] {"Toy.java~", "#Toy.java#", ".Toy.java.swp", "Toy.java.orig"}) {
            var _ = write(name, "no Java");
        }
        var _ = Files.createDirectory(folder.resolve("Old.java"));
        var _ = write("Toy.small.variant", "set: hosts=1\n");
        assertEquals("toy", Loader.load(folder.toString()).name());
        assertEquals("toy:small", Loader.load(file + ":small").name());
        assertEquals("toy:small", Loader.load(folder + ":small").name());
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(strings = {"Piece (old.java", "Piece[1].java", "Piece*.java", "+.java"})
    void siblingFileWithSpecialCharactersInNameDoesNotBreakLoading(String unusualName)
            throws IOException {
        var model = ModelText.with("", "record Note(Piece piece) implements Message {}");
        var file = write("Toy.java", model.text());
        var siblingSource = "package toys;\nrecord Piece(int n) {}\n";
        var _ = write("Piece.java", siblingSource);
        var _ = write(unusualName, siblingSource);
        assertEquals(2, Loader.load(file.toString()).sources().files().size());
        assertEquals(2, Loader.sources(file.toString()).files().size());
    }

    @Test
    void uppercaseFileExtensionIsAccepted() throws IOException {
        assertEquals("toy", Loader.load(write("TOY.JAVA", TOY.text()).toString()).name());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", ":small"})
    void emptyModelNameIsRejected(String modelName) {
        var message = assertThrows(LoadException.class, () -> Loader.load(modelName)).getMessage();
        assertTrue(message.startsWith("the model name \"" + modelName + "\" is empty"), message);
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void encodingIsDetectedFromByteOrderMark(String name) throws IOException {
        var charset = Charset.forName(name);
        var file = folder.resolve("Toy.java");
        Files.writeString(file, "\uFEFF" + TOY.text(), charset);
        assertEquals(TOY.text(), Loader.load(file.toString()).sources().files().getFirst().text());
        Files.writeString(folder.resolve("Toy.small.variant"), "\uFEFFset: hosts=1\n", charset);
        assertEquals("toy:small", Loader.load(file + ":small").name());
        assertEquals(charset, TextFile.encodingOf(Files.readAllBytes(file)).orElseThrow());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    windows-1252 | 3 | byte 0xE9
                    IBM850       | 3 | byte 0x82
                    UTF-16LE     | 1 | UTF-16 without a byte-order mark
                    """)
    void nonUtf8FileWithoutByteOrderMarkIsRejectedWithLine(String charset, int line, String cause)
            throws IOException {
        for (var name : new String[] {"Toy.java", "Toy.odd.variant"}) {
            var _ = write("Toy.java", TOY.text());
            Files.writeString(folder.resolve(name), "a\nb\n  é", Charset.forName(charset));
            var modelName = folder.resolve("Toy.java") + (name.equals("Toy.java") ? "" : ":odd");
            var thrown = assertThrows(LoadException.class, () -> Loader.load(modelName));
            var diagnostic = thrown.diagnostics().getFirst();
            assertEquals(folder.resolve(name).toString(), diagnostic.file());
            assertEquals(line, diagnostic.line());
            assertTrue(diagnostic.message().contains(cause), diagnostic.message());
        }
    }
}
