package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Follows the election in `docs/liveness.md`.
@Tag("extended")
class StallGuideTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\R(.*?)^```");
    private static final Pattern FIX = Pattern.compile("change `([^`]+)` to `([^`]+)`");

    @Test
    void electionStallsUntilItIsFixed(@TempDir Path folder) throws IOException {
        var source = election();
        var file = Files.writeString(folder.resolve("Election.java"), source);
        var faulty = simulate(file.toString());
        assertEquals(13, faulty.exit(), faulty::toString);
        assertOutputIsAsShown("Election.java", faulty);
        assertTrue(faulty.out().contains("needs no election"), faulty::toString);

        var fix = FIX.matcher(guide()).results().findFirst().orElseThrow();
        Files.writeString(file, source.replace(fix.group(1), fix.group(2)));
        var fixed = simulate(file.toString());
        assertTrue(fixed.out().contains("Searched for stalls of LeaderReturns"), fixed::toString);
        assertTrue(fixed.verdict().startsWith("No "), fixed::toString);
        assertFalse(fixed.out().contains("Suspected stall"), fixed::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "\\.(roundRobin|fairDelivery)\\(\\); The setup declares no fairness",
                "@Proof.*; LeaderReturns has no assumption",
                "\\.over.*; from a crashed host"
            })
    void reportExplainsAnOmission(String omitted, String hint, @TempDir Path folder)
            throws IOException {
        var source =
                election().replace("!self.votes.isEmpty()", "self.leads").replaceAll(omitted, "");
        var run = simulate(Files.writeString(folder.resolve("Election.java"), source).toString());
        assertTrue(run.out().replaceAll("\\s+", " ").contains(hint), run::toString);
    }

    private static String election() throws IOException {
        var code = blocks("java");
        var members = String.join("", code.subList(1, code.size()));
        return code.getFirst().replaceFirst("}\\s*$", "") + members + "}";
    }

    @Test
    void growingTermsAreOnlySuspected() throws IOException {
        var model = "raft-pre-vote:no-pre-vote";
        var run = simulate(model);
        assertEquals(78, run.exit(), run::toString);
        assertOutputIsAsShown(model, run);
    }

    private static Run simulate(String model) {
        return Run.of("simulate", model, "--seed", "1", "--workers", "1", "--max-steps", "30000");
    }

    private static void assertOutputIsAsShown(String model, Run run) throws IOException {
        var blocks = blocks("");
        int commandIndex = blocks.indexOf("./ironwright simulate " + model);
        assertTrue(commandIndex >= 0, model);
        var output = run.out().replaceAll("\\s+", " ");
        for (var part : blocks.get(commandIndex + 1).split("…", -1)) {
            assertTrue(output.contains(part.strip()), () -> part + " is missing from " + run);
        }
    }

    private static String guide() throws IOException {
        return ManualPages.section("liveness", "Finding a stalled election");
    }

    private static List<String> blocks(String language) throws IOException {
        return BLOCK.matcher(guide())
                .results()
                .filter(it -> it.group(1).equals(language))
                .map(it -> it.group(2).strip())
                .toList();
    }
}
