package dev.ironwright.workbench.commands;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.manual.HtmlManual;
import dev.ironwright.workbench.state.Page;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class ManualCommandTest {

    @Test
    void everyPageOfTheWindowOpensASectionThatExists(@TempDir Path folder) throws IOException {
        new HtmlManual(name -> Files.newInputStream(Path.of("../docs", name))).writeTo(folder);
        for (var page : Page.values()) {
            var section = ManualCommand.manualSectionFor(page);
            var fileAndAnchor = section.split("#", 2);
            var html = Files.readString(folder.resolve(fileAndAnchor[0]));
            assertTrue(
                    fileAndAnchor.length == 1 || html.contains("id=\"" + fileAndAnchor[1] + "\""),
                    section);
        }
    }
}
