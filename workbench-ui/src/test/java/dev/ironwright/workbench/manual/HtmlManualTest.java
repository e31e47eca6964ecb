package dev.ironwright.workbench.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

class HtmlManualTest {

    private static final Path DOCS = Path.of("..", "docs");
    private static final Pattern LINK = Pattern.compile("(?:href|src)=\"([^\":]*)\"");

    @Test
    void manualContainsEveryPageAndHasNoBrokenLinksOrImages(@TempDir Path folder)
            throws IOException {
        new HtmlManual(name -> Files.newInputStream(DOCS.resolve(name))).writeTo(folder);
        try (var files = Files.list(DOCS)) {
            var documents =
                    files.map(file -> file.getFileName().toString())
                            .filter(name -> name.endsWith(".md"))
                            .map(name -> name.replace(".md", ""))
                            .sorted()
                            .toList();
            assertEquals(documents, HtmlManual.PAGE_NAMES.stream().sorted().toList());
        }
        for (var page : HtmlManual.PAGE_NAMES) {
            var links = LINK.matcher(Files.readString(folder.resolve(page + ".html")));
            while (links.find()) {
                var parts = List.of(links.group(1).split("#", 2));
                var target = parts.getFirst().isEmpty() ? page + ".html" : parts.getFirst();
                assertTrue(Files.exists(folder.resolve(target)), page + " leads to " + target);
                if (parts.size() > 1) {
                    var text = Files.readString(folder.resolve(target));
                    assertTrue(
                            text.contains("id=\"" + parts.getLast() + "\""),
                            page + " leads to " + links.group(1));
                }
            }
        }
    }
}
