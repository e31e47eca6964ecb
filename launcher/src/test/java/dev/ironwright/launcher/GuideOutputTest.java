package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Runs the commands of the introductory guides, and compares each with the output below it.
@Tag("integration")
class GuideOutputTest {
    private static final Pattern COMMAND_AND_OUTPUT =
            Pattern.compile("```\n\\./ironwright ([^\n]*)\n```\n\n```\n(?s)(.*?)```");

    @TempDir private Path folder;

    @Test
    void gettingStartedLeadsFromACounterexampleToALargerCheck() throws IOException {
        var source = ManualPages.codeBlocks("getting-started", "java").getFirst();
        var file = Files.writeString(folder.resolve("Ticket.java"), source);
        follow("getting-started", "A first counterexample");

        // The page shows the fix as a diff, which is the format of a variant.
        var diff = ManualPages.codeBlocks("getting-started", "diff").getFirst();
        var fix = new SourceFile("Ticket.fixed.variant", "Fixed.\nexpect: holds\n\n" + diff);
        var fixed = Loader.seeded(List.of(new SourceFile("Ticket.java", source)), fix);
        Files.writeString(file, fixed.getFirst().text());
        follow("getting-started", "Checking a model");
    }

    @Test
    void scenarioReplaysAndIsContinued() throws IOException {
        var section = ManualPages.section("view-changes", "Writing a scenario");
        var scenario = ManualPages.codeBlocksIn(section, "").getFirst();
        Files.writeString(folder.resolve("vote.scenario"), scenario);
        follow("view-changes", "Writing a scenario");
    }

    @Test
    void traceIsSavedReplayedAndReduced() throws IOException {
        follow("view-changes", "Working with traces");
    }

    @Test
    void mutantsOfTheLockAreKilled() throws IOException {
        follow("stronger-claims", "Testing the claims");
    }

    private void follow(String page, String heading) throws IOException {
        var examples =
                COMMAND_AND_OUTPUT.matcher(ManualPages.section(page, heading)).results().toList();
        assertFalse(examples.isEmpty(), heading);
        for (var example : examples) {
            var arguments =
                    Pattern.compile(" ")
                            .splitAsStream(example.group(1))
                            .filter(word -> !word.equals("--watch"))
                            .map(word -> word.contains(".") ? "" + folder.resolve(word) : word)
                            .toArray(String[]::new);
            ManualPages.assertPrints(example.group(2), Run.of(arguments));
        }
    }
}
