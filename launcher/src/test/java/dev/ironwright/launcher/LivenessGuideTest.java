package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Follows the checks and proofs in `docs/liveness.md`. [StallGuideTest] follows its election.
@Tag("extended")
class LivenessGuideTest {
    private static final Path STABLE_LEADER =
            Path.of("../samples/src/main/java/dev/ironwright/samples/multipaxos/StableLeader.java");

    @TempDir private Path folder;

    @Test
    void philosopherStarvesOnlyUnderWeakFairness() throws IOException {
        var section = ManualPages.section("liveness", "Checking a liveness claim");
        var outputs = ManualPages.codeBlocksIn(section, "text");

        ManualPages.assertPrints(outputs.get(0), Run.of("liveness", "philosophers:weak"));
        ManualPages.assertPrints(outputs.get(1), Run.of("liveness", "philosophers:strong"));
    }

    @Test
    void ringLeadsFromALassoToAProof() throws IOException {
        var section = ManualPages.section("liveness", "Liveness proofs");
        var blocks = ManualPages.codeBlocksIn(section, "java");
        var file = Files.writeString(folder.resolve("Ring.java"), blocks.get(0));
        assertTrue(Run.of("liveness", file.toString()).verdict().startsWith("Not live"));
        assertProof(blocks.get(0), 16, "Work");

        var fair = blocks.get(0).replace("Fair(Work.class)", "Fair(Forward.class)");
        assertProof(fair, 78, "the system may stop short of the conclusion");
        assertTrue(Run.of("liveness", file.toString()).verdict().startsWith("Holds"));

        var withLemma = fair.replace("record ProbeReturns", blocks.get(1) + "record ProbeReturns");
        assertProof(withLemma, 78, "these steps may repeat forever: Forward, Work");

        var withRank = withLemma.replace("LeadsTo {", "LeadsTo {" + blocks.get(2));
        assertProof(withRank, 0, ManualPages.codeBlocksIn(section, "text").getFirst());
    }

    @Test
    void multiPaxosExampleIsTheSampleAndItsOutline() throws IOException {
        var section = ManualPages.section("liveness", "Multi-Paxos under a stable leader");
        var blocks = ManualPages.codeBlocksIn(section, "java");
        assertEquals(5, blocks.size());
        // The formatter splits long strings.
        var code =
                Files.readString(STABLE_LEADER)
                        .replaceAll("@Override|\\s", "")
                        .replace("\"+\"", "");
        for (var block : blocks) {
            assertTrue(code.contains(block.replaceAll("\\s", "")), block);
        }

        var run = Run.of("prove", "multi-paxos", "--property", "StableLeaderDecides");

        assertEquals(0, run.exit(), run::toString);
        ManualPages.assertPrints(ManualPages.codeBlocksIn(section, "text").getFirst(), run);
    }

    private void assertProof(String source, int exit, String excerpt) throws IOException {
        var file = Files.writeString(folder.resolve("Ring.java"), source);
        var run = Run.of("prove", file.toString(), "--liveness");
        assertEquals(exit, run.exit(), run::toString);
        ManualPages.assertPrints(excerpt, run);
    }
}
