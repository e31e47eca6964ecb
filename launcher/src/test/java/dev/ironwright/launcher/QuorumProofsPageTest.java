package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Follows the tutorial on quorums in `docs/proofs.md`, with the page's own commands.
@Tag("extended")
class QuorumProofsPageTest {
    private static final String JAVA_BLOCK = "(?s)```java\\R(.*?)```";

    @TempDir private Path folder;

    @Test
    void tutorialLeadsFromAnEmptyFileToAProvedExport() throws IOException {
        var file = Files.writeString(folder.resolve("Owner.java"), matches(JAVA_BLOCK).getFirst());
        var commands = matches("(?m)^\\./ironwright (.*)$");
        assertEquals(5, commands.size());
        for (var line : commands) {
            var run = run(line);
            assertEquals(0, run.exit(), run::toString);
            assertTrue(run.verdict().startsWith(line.replaceFirst("[^#]*(# )?", "")), run::out);
        }
        assertTrue(
                Files.readString(folder.resolve("owner/README.md"))
                        .contains("**proved** with nodes >= 1 | yes"));

        var faulty = Files.readString(file).replace("2 * votes.size() >", "2 * votes.size() >=");
        Files.writeString(file, faulty);
        assertEquals(0, run(commands.getFirst()).exit());
        var proof = run(commands.getLast());
        assertTrue(proof.verdict().startsWith("Violated: OneOwner"), proof::toString);
        assertEquals(faulty, Files.readString(file));
    }

    @Test
    void hintForPaxosHolds() throws IOException {
        var sample = Files.readString(Path.of(matches("\\((\\S+/PaxosVotes.java)").getFirst()));
        var unclosed = sample.substring(sample.indexOf('\n'), sample.lastIndexOf('}'));
        var file =
                Files.writeString(
                        folder.resolve("PaxosVotes.java"),
                        unclosed + matches(JAVA_BLOCK).getLast() + "}");
        var check = Run.of("check", file.toString(), "--property", "ProposalIsSafe");
        assertTrue(check.verdict().startsWith("Holds"), check::toString);
    }

    private Run run(String line) {
        return Run.of(
                Stream.of(line.replaceFirst(" *#.*", "").split(" ", -1))
                        .map(it ->
                                it.matches("Owner.java|owner") ? folder.resolve(it).toString() : it)
                        .toArray(String[]::new));
    }

    private static List<String> matches(String regex) throws IOException {
        var section = ManualPages.section("proofs", "From an empty file to a proved export");
        return Pattern.compile(regex).matcher(section).results().map(it -> it.group(1)).toList();
    }
}
