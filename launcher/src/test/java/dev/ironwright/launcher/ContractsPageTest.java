package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;

import dev.ironwright.protocols.Values;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Follows the tutorial on contracts in `docs/advanced-proofs.md`.
@Tag("extended")
class ContractsPageTest {

    private static final String STATUS = "proved-assuming-contracts";

    @TempDir private Path folder;

    private static String block(int index) throws IOException {
        return ManualPages.codeBlocksIn(ManualPages.section("advanced-proofs", "Contracts"), "java")
                .get(index);
    }

    private static String hidden() throws IOException {
        return block(0).replace("static List", "@Opaque static List");
    }

    private static String withContract() throws IOException {
        return hidden().replace("record Meet", block(1) + "record Meet");
    }

    private static String withRareBug() throws IOException {
        return withContract().replace("sorted()", "sorted().limit(1000)");
    }

    private static String requiringProof(String source) {
        return source.replace("record InsertKeepsIds", "@Proof record InsertKeepsIds");
    }

    private static String withLoop(String source, String assertion) throws IOException {
        var body = block(2).replace("int next", assertion + "int next");
        return source.replaceFirst("return Values.append.*", body);
    }

    private static String withInvariantMethod() throws IOException {
        return withLoop(requiringProof(withContract()), "")
                .replace("implements Contract {", "implements Contract {" + block(4));
    }

    private String run(int exit, String command, String source, String... options)
            throws IOException {
        var file = Files.writeString(folder.resolve("Roster.java"), source);
        var run =
                Run.of(
                        Values.concat(List.of(command, file.toString()), List.of(options))
                                .toArray(String[]::new));
        assertEquals(exit, run.exit(), run.out() + run.err());
        return run.out();
    }

    @Test
    void tutorialLeadsFromAHiddenMethodToAProof() throws IOException {
        run(0, "check", block(0));
        run(0, "prove", block(0), "--expect", "proved");
        assertTrue(run(78, "prove", hidden()).contains("Contract"));
        assertEquals(
                "Proved, assuming 1 tested contract.",
                run(78, "prove", withRareBug()).lines().toList().getLast());

        var lossy = withContract().replace("sorted()", "sorted().limit(3)");
        run(0, "check", lossy);
        assertTrue(run(16, "prove", lossy).contains("Broken contract: InsertKeepsIds is false"));
        run(0, "prove", withRareBug(), "--expect", STATUS);
        run(19, "prove", withRareBug(), "--expect", "proved");
        run(0, "prove", withRareBug(), "--accept", "tested-contract");
        run(78, "prove", requiringProof(withRareBug()));
        assertTrue(
                run(0, "prove", withContract(), "--expect", "proved")
                        .contains("Contracts proved from the code"));
    }

    @Test
    void tutorialProvesALoop() throws IOException {
        var required = requiringProof(withContract());
        var asserted = withLoop(required, block(3));

        run(78, "prove", withLoop(required, ""));
        assertFalse(run(0, "prove", asserted, "--expect", "proved").contains("in doubt"));
        run(0, "prove", withLoop(block(0), block(3)), "--expect", "proved");

        var buggy = withInvariantMethod().replace("next != carried", "next != carried && i < 1000");
        var json =
                JsonParser.parseString(run(78, "prove", buggy, "--format", "json"))
                        .getAsJsonObject();
        var problem = json.getAsJsonObject("unprovedContract").get("problem").getAsString();
        assertTrue(problem.matches(".*`Values.append.* is preserved by the loop.*"), problem);
    }

    @Test
    void tutorialUsesAnInvariantMethodInductionAndALemma() throws IOException {
        var source = withInvariantMethod().replace("record Meet", block(5) + "record Meet");

        run(0, "prove", source, "--expect", "proved");
        assertTrue(
                run(78, "prove", source.replace("byInduction = true", ""))
                        .contains("LinksConnectAll is not proved"));
    }

    @Test
    void jsonSeparatesTheClaimsThatAssumeContracts() throws IOException {
        var json =
                JsonParser.parseString(run(78, "prove", withRareBug(), "--format", "json"))
                        .getAsJsonObject();

        assertEquals(STATUS, json.get("verdict").getAsString());
        assertTrue(json.getAsJsonArray("proved").isEmpty());
        assertEquals("KnowsItself", json.get("provedAssumingContracts").getAsString());
        assertEquals(
                "tested",
                json.getAsJsonArray("contracts")
                        .get(0)
                        .getAsJsonObject()
                        .get("status")
                        .getAsString());
    }

    @Test
    void exportAcceptsTestedContractsOnlyOnRequest() throws IOException {
        var out = folder.resolve("roster");

        run(19, "generate", withRareBug(), "--out", out.toString(), "--require", "proved");
        assertFalse(Files.exists(out));
        run(78, "generate", withRareBug(), "--out", out.toString(), "--prove", "--no-simulation");
        var report =
                run(0, "generate", withRareBug(), "--out", out.toString(), "--require", STATUS);

        assertTrue(report.contains("Proved, assuming 1 tested contract: "), report);
        var readme = Files.readString(out.resolve("README.md"));
        assertTrue(readme.contains("**proved, assuming 1 tested contract**"), readme);
        assertTrue(readme.contains("InsertKeepsIds: Inserting an id keeps all others."), readme);
    }

    @Test
    void longReportIsShortenedUnlessDetailsAreRequested() throws IOException {
        var template = block(1).replace("InsertKeepsIds", "C%d");
        var contracts =
                IntStream.range(0, 16).mapToObj(template::formatted).collect(Collectors.joining());
        var source = withRareBug().replace("record Meet", contracts + "record Meet");

        var brief = run(78, "prove", source);

        assertTrue(
                brief.lines().count() < 27
                        && brief.contains("C15")
                        && brief.contains("KnowsItself")
                        && brief.contains("--details"),
                brief);
        assertTrue(run(78, "prove", source, "--details").contains("C15: Inserting"));
    }
}
