package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Follows the tutorial in `docs/proofs.md`.
class ProofsPageTest {

    private static final Pattern JAVA_BLOCK = Pattern.compile("(?s)```java\\R(.*?)```");

    @TempDir private Path folder;

    @Tag("integration")
    @Test
    void tutorialLeadsFromACheckThroughInferenceToAProof() throws IOException {
        var page = Files.readString(Path.of("../docs/proofs.md"));
        var javaBlocks = JAVA_BLOCK.matcher(page).results().map(block -> block.group(1)).toList();
        var source = javaBlocks.get(0);
        var lemmas = javaBlocks.get(1);

        runCommand("check", source, "Holds");
        var failedProof = runCommand("prove", source, "Not inductive");
        assertEquals(16, failedProof.exit());
        assertTrue(failedProof.out().contains("Take preserves OneTicket"), failedProof.out());

        var shownStep = page.substring(page.indexOf("Take breaks")).split("```", 2)[0];
        assertTrue(
                collapseSpaces(failedProof.out()).contains(collapseSpaces(shownStep)),
                failedProof.out());

        var inferenceOutput = runCommand("infer", source, "inductive").out();
        for (var lemma : lemmas.split("\\R\\R", -1)) {
            assertTrue(
                    collapseSpaces(inferenceOutput).contains(collapseSpaces(lemma)),
                    inferenceOutput);
        }

        var sourceWithLemmas = source.substring(0, source.lastIndexOf('}')) + lemmas + "}";
        var verdict = runCommand("prove", sourceWithLemmas, "Proved").verdict();
        assertTrue(collapseSpaces(page).contains(verdict), verdict);

        var faultySource = sourceWithLemmas.replace("at.index() == 0", "at.index() % 4 == 0");
        runCommand("check", faultySource, "Holds");
        runCommand("prove", faultySource, "Violated");
    }

    private Run runCommand(String command, String source, String expectedVerdict)
            throws IOException {
        var modelFile = Files.writeString(folder.resolve("Ticket.java"), source);
        var run = Run.of(command, modelFile.toString());
        assertTrue(run.verdict().startsWith(expectedVerdict), run.out() + run.err());
        return run;
    }

    private static String collapseSpaces(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}
