package dev.ironwright.protocols.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.protocols.loader.UndecodableException;
import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.internal.config.ConfigurationFile;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// The runtime cannot use [TextFile], but must decode `cluster.conf` as the generator does.
class ConfigurationEncodingTest {

    private static final String TEXT = "# Servers\r\nset.name = höhle\r\n";

    @TempDir private Path folder;

    private Path write(String text, Charset charset) throws IOException {
        return Files.writeString(folder.resolve("cluster.conf"), text, charset);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void bothReadUtf8AndMarkedFiles(Charset charset, boolean hasMark) throws Exception {
        var file = write((hasMark ? "\uFEFF" : "") + TEXT, charset);
        assertEquals(TEXT, TextFile.read(file));
        assertEquals(Map.of("name", "höhle"), ConfigurationFile.read(file).valuesUnder("set."));
    }

    @ParameterizedTest
    @CsvSource({"windows-1252, 2", "UTF-16LE, 1", "UTF-16BE, 1"})
    void bothNameTheFileTheLineAndTheRemedy(Charset charset, int line) throws IOException {
        var file = write(TEXT, charset);
        var checker = assertThrows(UndecodableException.class, () -> TextFile.read(file));
        assertTrue(checker.getMessage().startsWith(file + ", line " + line), checker::getMessage);
        assertTrue(checker.getMessage().endsWith("save it as UTF-8"), checker::getMessage);
        var server =
                assertThrows(BadConfigurationException.class, () -> ConfigurationFile.read(file));
        assertTrue(server.getMessage().startsWith(file + ":" + line), server::getMessage);
        assertTrue(server.getMessage().endsWith("save the file as UTF-8"), server::getMessage);
    }
}
