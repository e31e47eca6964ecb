package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Resources;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Tests that inferred lemmas about quorums and witnesses are inductive with two more hosts than
/// the largest instance that they were learned from.
class GeneralLemmasTest {

    @TempDir private Path folder;

    private static String source(String model) throws IOException {
        return Resources.toString(
                Resources.getResource(GeneralLemmasTest.class, "inference/" + model + ".java.txt"),
                StandardCharsets.UTF_8);
    }

    /// Returns the source of the lemmas, after `induct` has confirmed them at other bounds.
    private String generalLemmas(
            String model, String source, String property, String... largerBounds)
            throws IOException {
        var file = Files.writeString(folder.resolve(model + ".java"), source);
        var inferred = Run.of("infer", file.toString(), "--property", property, "--format", "json");
        assertEquals(0, inferred.exit(), inferred.out() + inferred.err());
        var command = new ArrayList<>(List.of("induct", file.toString(), "--invariant", property));
        var lemmas = new StringBuilder();
        for (var lemma : inferred.json().getAsJsonArray("lemmas")) {
            lemmas.append(lemma.getAsJsonObject().get("source").getAsString()).append('\n');
            command.addAll(
                    List.of("--invariant", lemma.getAsJsonObject().get("name").getAsString()));
        }
        List.of(largerBounds).forEach(setting -> command.addAll(List.of("--set", setting)));
        Files.writeString(file, source.substring(0, source.lastIndexOf('}')) + lemmas + "}\n");
        var confirmed = Run.of(command.toArray(String[]::new));
        assertEquals(0, confirmed.exit(), lemmas + confirmed.out() + confirmed.err());
        return lemmas.toString();
    }

    @Test
    void lemmaSaysThatSomeHostExists() throws IOException {
        var lemmas = generalLemmas("Baton", source("Baton"), "NoAlarm", "spares=4");
        assertTrue(lemmas.contains("record SomeRunnerHolds(Hosts<Runner> runnerHosts)"), lemmas);
    }

    @Tag("extended")
    @Test
    void lemmaSaysThatAnInboxHoldsAMajority() throws IOException {
        var lemmas =
                generalLemmas("QuorumElection", source("QuorumElection"), "OneLeader", "nodes=6");
        assertTrue(lemmas.contains(".count() > bounds.nodes()"), lemmas);
    }

    @Tag("long")
    @Test
    void majorityIsOfTheRoleIfNoBoundGivesItsSize() throws IOException {
        var source =
                source("QuorumElection")
                        .replace("bounds.nodes()", "bounds.nodes() + 1")
                        .replace("\"3\"", "\"2\"");
        var lemmas = generalLemmas("QuorumElection", source, "OneLeader", "nodes=5");
        assertTrue(lemmas.contains(".count() > nodeHosts.size()"), lemmas);
    }

    @Tag("extended")
    @Test
    void lemmaSaysThatEachElementHasAWitness() throws IOException {
        var lemmas =
                generalLemmas(
                        "Firewall",
                        source("Firewall"),
                        "AdmittedWasContacted",
                        "insiders=5",
                        "outsiders=5");
        assertTrue(
                lemmas.contains("allowed().stream().allMatch(") && lemmas.contains(".anyMatch("),
                lemmas);
    }

    @Tag("long")
    @Test
    void propertyThatSearchesHostsAndPacketsNeedsNoLemma() throws IOException {
        assertEquals("", generalLemmas("Shards", source("Shards"), "NoLostKeys", "nodes=6"));
    }
}
