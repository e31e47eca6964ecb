package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Follows the example of linearizability in `docs/language.md`, with the page's own commands.
class LinearizabilityExampleTest {
    @TempDir private Path folder;

    @Test
    void modelHoldsAndItsVariantReturnsAStaleValue() throws IOException {
        var section = ManualPages.section("language", "Linearizability");
        var model = ManualPages.codeBlocksIn(section, "java").getFirst();
        var commands = ManualPages.codeBlocksIn(section, "sh");
        var texts = ManualPages.codeBlocksIn(section, "text");
        Files.writeString(folder.resolve("Mirror.java"), model);
        Files.writeString(folder.resolve("Mirror.early-reply.variant"), texts.get(1));

        var correct = run(commands.get(0));
        var faulty = run(commands.get(1));

        assertEquals(List.of(0, 12), List.of(correct.exit(), faulty.exit()), faulty::toString);
        ManualPages.assertPrints(texts.get(0), correct);
        ManualPages.assertPrints(texts.get(2), faulty);
    }

    private Run run(String commandLine) {
        var words = commandLine.strip().split(" ", -1);
        return Run.of(words[1], folder + "/" + words[2]);
    }
}
