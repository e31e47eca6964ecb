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

/// Follows the tutorials in `docs/proofs.md` and `docs/liveness.md`.
class ProofsPageTest {

    private static final Pattern JAVA_BLOCK = Pattern.compile("(?s)```java\\R(.*?)```");

    @TempDir private Path folder;

    @Tag("integration")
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

    @Tag("integration")
    @Test
    void livenessTutorialLeadsFromALassoToAProof() throws IOException {
        var page = Files.readString(Path.of("../docs/liveness.md"));
        var blocks = JAVA_BLOCK.matcher(page).results().map(block -> block.group(1)).toList();
        var file = Files.writeString(folder.resolve("Ring.java"), blocks.get(0));
        assertTrue(Run.of("liveness", file.toString()).verdict().startsWith("Not live"));
        assertLivenessProof(blocks.get(0), 16, "Work");

        var fair = blocks.get(0).replace("Fair(Work.class)", "Fair(Forward.class)");
        assertLivenessProof(fair, 78, "the system may stop short of the goal");
        assertTrue(Run.of("liveness", file.toString()).verdict().startsWith("Holds"));

        var withLemma = fair.replace("record ProbeReturns", blocks.get(1) + "record ProbeReturns");
        assertLivenessProof(withLemma, 78, "these steps may repeat forever: Forward, Work");

        var argument = page.substring(page.indexOf("Why ProbeReturns holds")).split("```", 2)[0];
        assertLivenessProof(
                withLemma.replace("LeadsTo {", "LeadsTo {" + blocks.get(2)), 0, argument);
    }

    @Tag("integration")
    @Test
    void multiPaxosExampleIsTheSampleAndItsOutline() throws IOException {
        var page = Files.readString(Path.of("../docs/liveness.md"));
        var section =
                page.substring(
                        page.indexOf("## Multi-Paxos"), page.indexOf("## When a proof fails"));
        var sample =
                Files.readString(
                        Path.of(
                                "../samples/src/main/java/dev/ironwright/samples/multipaxos/StableLeader.java"));
        var blocks = JAVA_BLOCK.matcher(section).results().map(block -> block.group(1)).toList();
        assertEquals(5, blocks.size());
        // The formatter splits long strings.
        var code = sample.replaceAll("@Override|\\s", "").replace("\"+\"", "");
        for (var block : blocks) {
            assertTrue(code.contains(block.replaceAll("\\s", "")), block);
        }

        var run = Run.of("prove", "multi-paxos", "--property", "StableLeaderDecides");

        assertEquals(0, run.exit(), run.out() + run.err());
        var outline = section.substring(section.indexOf("Liveness theorem")).split("```", 2)[0];
        assertTrue(collapseSpaces(run.out()).contains(collapseSpaces(outline)), run.out());
    }

    private void assertLivenessProof(String source, int exit, String text) throws IOException {
        var file = Files.writeString(folder.resolve("Ring.java"), source);
        var run = Run.of("prove", file.toString(), "--liveness");
        assertEquals(exit, run.exit(), run.out() + run.err());
        assertTrue(collapseSpaces(run.out()).contains(collapseSpaces(text)), run.out());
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
