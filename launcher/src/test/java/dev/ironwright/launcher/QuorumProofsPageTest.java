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

/// Follows the tutorial in `docs/quorum-proofs.md`, with the page's own commands.
class QuorumProofsPageTest {

    private static final String FILE = "PaxosVotes.java";

    @TempDir private Path folder;

    @Tag("integration")
    @Test
    void tutorialLeadsFromInferredLemmasToAProofOfAgreement() throws IOException {
        var page = Files.readString(Path.of("../docs/quorum-proofs.md"));
        var lemmas = matches("(?s)```java\\R(.*?)```", page);
        var commands = matches("(?m)^\\./ironwright (.*)$", page);
        var sample = Files.readAllLines(Path.of("..", matches("sed 1d (\\S+)", page).getFirst()));
        Files.write(folder.resolve(FILE), sample.subList(1, sample.size()));

        paste(lemmas.get(0));
        var inference = run(commands.get(0), 0);
        assertContains(inference.verdict(), "The proof uses 4 inferred lemmas");
        assertContains(inference.out(), matches("such as `(.*?)`", page).getFirst());
        paste(matches("(?sm)^( {4}@ProofOnly.*?^ {4}})", inference.out()).getFirst());

        paste(lemmas.get(1));
        run(commands.get(1), 0);
        var shownStep = matches("(?s)(Phase2a breaks .*?)```", page).getFirst();
        assertContains(run(commands.get(2), 16).out(), shownStep);

        paste(lemmas.get(2));
        var proof = run(commands.get(3), 0);
        assertContains(proof.out(), "· Agreement ·");
        assertContains(page, proof.verdict());
    }

    /// Adds members at the end of the model's class.
    private void paste(String members) throws IOException {
        var source = Files.readString(folder.resolve(FILE));
        Files.writeString(
                folder.resolve(FILE),
                source.substring(0, source.lastIndexOf('}')) + members + "\n}\n");
    }

    /// Runs a command line, whose comment, if any, is the start of the expected verdict.
    private Run run(String line, int exit) {
        var commandAndVerdict = line.split("# ", 2);
        var arguments = commandAndVerdict[0].strip().split(" ", -1);
        arguments[1] = folder.resolve(arguments[1]).toString();
        var run = Run.of(arguments);
        assertEquals(exit, run.exit(), run.out() + run.err());
        if (commandAndVerdict.length == 2) {
            assertTrue(run.verdict().startsWith(commandAndVerdict[1]), run.out());
        }
        return run;
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(it -> it.group(1)).toList();
    }

    private static void assertContains(String text, String part) {
        assertTrue(
                text.replaceAll("\\s+", " ").contains(part.strip().replaceAll("\\s+", " ")),
                () -> part + "\nis not in\n" + text);
    }
}
