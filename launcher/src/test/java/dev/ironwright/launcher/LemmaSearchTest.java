package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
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

/// Proves the benchmark's models, which state only their safety claims.
class LemmaSearchTest {
    private static final Path MODELS = Path.of("benchmarks/models/lemmas");

    /// Returns the names of the found lemmas.
    private static List<String> prove(String model, String claim) {
        return prove(model, claim, "name");
    }

    /// Returns one JSON value of each found lemma.
    private static List<String> prove(String model, String claim, String key) {
        var run =
                Run.of(
                        "prove",
                        MODELS.resolve(model + ".java").toString(),
                        "--property",
                        claim,
                        "--format",
                        "json");
        assertEquals("proved", run.json().get("verdict").getAsString(), run::out);
        return run.json().getAsJsonObject("inference").getAsJsonArray("lemmas").asList().stream()
                .map(it -> it.getAsJsonObject().get(key).getAsString())
                .toList();
    }

    @Tag("extended")
    @Test
    void lemmasRelateSharedVariablesToTheVariantsOfASealedType() {
        var comments = prove("TicketLock", "Exclusion", "comment");
        assertTrue(
                comments.stream()
                        .anyMatch(
                                it -> it.contains("serving") && it.contains("as Waiting).ticket")),
                comments::toString);
    }

    @Tag("extended")
    @Test
    void lemmasThatDifferInAConstantAreMerged() {
        var comments = prove("ThreePhaseCommit", "Atomic", "comment");
        assertTrue(
                comments.stream()
                        .anyMatch(it -> it.matches(".*`(\\S+) != \\w+` and `\\1 != \\w+`.*")),
                comments::toString);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "FencedLock, NoLostUpdate",
        "ShardHandoff, OneOwner",
        "RicartAgrawala, MutualExclusion",
        "ChainReplication, Durable",
        "Bracha, Consistent",
        "Tickets, OneLeader",
        "Synod, Agreement",
        "Register, Fresh"
    })
    void claimIsProvedWithFewLemmas(String model, String claim) {
        var names = prove(model, claim);
        assertTrue(!names.isEmpty() && names.size() <= 25, names::toString);
    }

    @Tag("long")
    @Test
    void lemmasRangeOverMapsAndCompareBallotsThatAreRecords() {
        var comments = prove("MultiPaxos", "Agreement", "comment");
        assertTrue(
                comments.stream()
                        .anyMatch(it ->
                                it.contains("there is no quorum")
                                        && it.contains("accepted.ballot")),
                comments::toString);
        assertTrue(
                comments.stream().anyMatch(it -> it.matches(".*`key` in `\\w+\\.chosen`.*")),
                comments::toString);
    }

    @Tag("extended")
    @Test
    void savedLemmasShiftAClockByAConstant(@TempDir Path folder) throws IOException {
        var source =
                """
                import dev.ironwright.protocols.*;
                public class Timer implements Protocol<Timer.Bounds> {
                    record Bounds(@Default("1") @Range(min = 1) int hosts) {}
                    record Time(long deadline) {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Time.class, bounds.hosts, _ -> Outcome.to(new Time(0))).clocks(2);
                    }
                    record Renew(Clock now) implements HostAction<Time> {
                        public Outcome<Time> step(Time self, Local at) { return to(new Time(now.tick() + 30)); }
                    }
                    record NeverShortened(Change<Time> it) implements StepInvariant {
                        public boolean holds() { return it.before().deadline <= it.after().deadline; }
                    }
                }
                """;
        var file = Files.writeString(folder.resolve("Timer.java"), source);
        var search = Run.of("prove", file.toString(), "--save-lemmas");
        assertTrue(Files.readString(file).contains(".id()).tick() + 30"), search::out);
        var proof = Run.of("prove", file.toString(), "--no-lemma-search", "--format", "json");
        assertEquals("proved", proof.json().get("verdict").getAsString(), proof::out);
    }

    @Tag("long")
    @Test
    void lemmasOfALeaseAreFound() {
        var run = Run.of("prove", "leader-lease", "--infer", "--format", "json");
        assertEquals("proved", run.json().get("verdict").getAsString(), run::out);
        assertTrue(
                run.json()
                        .get("inference")
                        .toString()
                        .matches(".*clock\\(\\w+\\) \\+ bounds\\.length.*"),
                run::out);
    }

    /// The first bug needs three ballots, and the second lies beyond every sample and scope.
    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "Synod, .ballot > self.best, .ballot < self.best",
        "FencedLock, write.token < self.fence, write.token < self.fence && write.token < 1000",
        "RicartAgrawala, in.message().stamp != self.stamp, false"
    })
    void seededBugIsNotProved(String model, String code, String bug, @TempDir Path folder)
            throws IOException {
        var source = Files.readString(MODELS.resolve(model + ".java"));
        assertTrue(source.contains(code));
        var file = Files.writeString(folder.resolve(model + ".java"), source.replace(code, bug));

        var run = Run.of("prove", file.toString(), "--format", "json");

        assertTrue(
                List.of("violated", "not-inductive")
                        .contains(run.json().get("verdict").getAsString()),
                run::out);
        assertTrue(run.json().getAsJsonArray("proved").isEmpty());
        if (model.equals("FencedLock")) {
            var search = run.json().getAsJsonObject("inference");
            assertTrue(
                    !search.getAsJsonArray("lemmas").isEmpty()
                            && search.get("obstacle").isJsonObject(),
                    run::out);
        }
    }
}
