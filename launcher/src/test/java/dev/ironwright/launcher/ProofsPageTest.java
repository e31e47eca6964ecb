package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Values;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Follows the tutorial in `docs/proofs.md`.
class ProofsPageTest {

    private static final Pattern JAVA_BLOCK = Pattern.compile("(?s)```java\\R(.*?)```");

    @TempDir private Path folder;

    @Tag("extended")
    @Test
    void tutorialLeadsFromACheckToProofsWithFoundAndWrittenLemmas() throws IOException {
        var page = Files.readString(Path.of("../docs/proofs.md"));
        var javaBlocks = JAVA_BLOCK.matcher(page).results().map(block -> block.group(1)).toList();
        var source = javaBlocks.get(0);
        var lemmas = javaBlocks.get(1);

        runCommand("check", source, "Holds");
        var shownVerdict =
                page.lines().filter(it -> it.startsWith("Proved: OneTicket")).findFirst();
        runCommand("prove", source, shownVerdict.orElseThrow());
        var failedProof = runCommand("prove", source, "Not inductive", "--no-lemma-search");
        assertEquals(16, failedProof.exit());
        assertTrue(failedProof.out().contains("Take preserves OneTicket"), failedProof.out());

        var shownStep = page.substring(page.indexOf("Take breaks")).split("```", 2)[0];
        assertTrue(
                collapseSpaces(failedProof.out()).contains(collapseSpaces(shownStep)),
                failedProof.out());

        var sourceWithLemmas = source.substring(0, source.lastIndexOf('}')) + lemmas + "}";
        var verdict =
                runCommand("prove", sourceWithLemmas, "Proved", "--no-lemma-search").verdict();
        assertTrue(collapseSpaces(page).contains(verdict), verdict);

        var faultySource = sourceWithLemmas.replace("at.index() == 0", "at.index() % 4 == 0");
        runCommand("check", faultySource, "Holds");
        runCommand("prove", faultySource, "Violated");
    }

    private Run runCommand(String command, String source, String expectedVerdict, String... options)
            throws IOException {
        var modelFile = Files.writeString(folder.resolve("TicketRing.java"), source);
        var run =
                Run.of(
                        Values.concat(List.of(command, modelFile.toString()), List.of(options))
                                .toArray(String[]::new));
        assertTrue(run.verdict().startsWith(expectedVerdict), run.out() + run.err());
        return run;
    }

    private static String collapseSpaces(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}
