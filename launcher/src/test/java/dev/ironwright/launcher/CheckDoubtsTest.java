package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A check succeeds only if its result is not in doubt.
@Tag("integration")
class CheckDoubtsTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Alarm implements Protocol<Alarm.Bounds> {
                record Bounds(@Default("2") int limit) {}
                record Sensor(int level) {}
                record Ring(int level) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().mayStop()
                            .hosts(Sensor.class, 1, _ -> Outcome.to(new Sensor(0)));
                }
                record Rise(Bounds bounds) implements HostAction<Sensor> {
                    public Outcome<Sensor> step(Sensor self, Local at) {
                        if (self.level == bounds.limit) return skip("is at its limit");
                        var next = to(new Sensor(self.level + 1));
                        return self.level < 2 ? next : next.send(at.self(), new Ring(self.level));
                    }
                }
                CLAIM
            }
            """;

    private static final String NEVER_EVALUATED =
            """
            record Loud(Packet<Ring> ring) implements Invariant {
                public boolean holds() { return ring.message().level < 2; }
            }
            """;

    private static final String NEVER_TRIGGERED =
            """
            record Loud(At<Sensor> sensor) implements LeadsTo {
                public boolean from() { return sensor.state().level == 3; }
                public boolean to() { return sensor.state().level == 0; }
            }
            """;

    private static final String PREMISE_NEVER_TRUE =
            """
            record Loud(At<Sensor> sensor) implements Conjunction {
                public java.util.List<Part> parts() {
                    return java.util.List.of(implies("high", sensor.state().level == 3, () -> false));
                }
            }
            """;

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {NEVER_EVALUATED, NEVER_TRIGGERED, PREMISE_NEVER_TRUE})
    void vacuousClaimIsInDoubt(String claim) throws IOException {
        var model = write(claim);
        var run = Run.of("check", model);
        assertEquals(78, run.exit(), run.out() + run.err());
        assertTrue(run.out().contains("In doubt: Loud holds only vacuously"), run.out());
        assertTrue(run.err().contains("--accept vacuous"), run.err());
        assertEquals(78, Run.of("check", model, "--expect", "holds").exit());
        assertEquals(78, Run.of("check", model, "--accept", "no-witness").exit());
        var accepted = Run.of("check", model, "--accept", "no-witness,vacuous");
        assertEquals(0, accepted.exit());
        assertTrue(accepted.out().contains("Accepted doubt: Loud holds only"), accepted.out());
        assertFalse(accepted.out().contains("In doubt"), accepted.out());

        var exercised = Run.of("check", model, "--set", "limit=3", "--accept", "vacuous");
        assertEquals(claim.equals(NEVER_TRIGGERED) ? 13 : 12, exercised.exit());
        assertFalse(exercised.out().contains("In doubt"), exercised.out());
    }

    @Test
    void livenessAndResumeFollowTheSameRule() throws IOException {
        assertEquals(78, Run.of("liveness", write(NEVER_TRIGGERED)).exit());
        assertEquals(0, Run.of("liveness", write(NEVER_TRIGGERED), "--accept", "vacuous").exit());

        var saved = folder.resolve("saved").toString();
        var model = write(NEVER_EVALUATED);
        var stopped =
                Run.of(
                        "check",
                        model,
                        "--checkpoint",
                        saved,
                        "--max-depth",
                        "1",
                        "--expect",
                        "holds-within");
        assertEquals(0, stopped.exit(), stopped.out() + stopped.err());
        assertEquals(78, Run.of("resume", saved, "--max-depth", "9", "--expect", "holds").exit());
        assertEquals(
                0,
                Run.of(
                                "resume",
                                saved,
                                "--max-depth",
                                "9",
                                "--expect",
                                "holds",
                                "--accept",
                                "vacuous")
                        .exit());
    }

    /// The text of the word keeps the code from establishing the symmetry, and the unreduced search
    /// is too large to be repeated.
    @Test
    void symmetryThatIsOnlySampledIsInDoubt() throws IOException {
        var source =
                """
                import dev.ironwright.protocols.*;
                import java.util.List;
                public class Words implements Protocol<Words.Bounds> {
                    record Bounds() {}
                    enum Letter { A, B, C }
                    record Word(List<Letter> letters) {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().mayStop().shared(new Word(List.of())).symmetric(List.of(Letter.values()));
                    }
                    record Spell(Letter letter) implements SharedAction<Word> {
                        public Outcome<Word> step(Word word) {
                            if (word.letters.size() == 11 || word.letters.toString().isEmpty()) return skip("is complete");
                            return to(new Word(Values.append(word.letters, letter)));
                        }
                    }
                }
                """;
        var model = Files.writeString(folder.resolve("Words.java"), source).toString();
        var run = Run.of("check", model, "--symmetry", "on");
        assertEquals(78, run.exit(), run.out() + run.err());
        assertEquals(
                0,
                Run.of("check", model, "--symmetry", "on", "--accept", "sampled-symmetry").exit());
    }

    @Test
    void claimThatForbidsAPacketIsNotVacuous() throws IOException {
        var model = write(NEVER_EVALUATED.replace("ring.message().level < 2", "false"));
        var run = Run.of("check", model);
        assertEquals(0, run.exit(), run.out() + run.err());
        assertFalse(run.out().contains("never evaluated"), run.out());
        assertEquals(12, Run.of("check", model, "--set", "limit=3").exit());
    }

    @Test
    void jsonVerdictIsNoSuccessUntilTheDoubtIsAccepted() throws IOException {
        var model = write(NEVER_EVALUATED);
        var json =
                JsonParser.parseString(Run.of("check", model, "--format", "json").out())
                        .getAsJsonObject();
        assertEquals("in-doubt", json.get("verdict").getAsString());
        var doubt = json.getAsJsonArray("doubts").get(0).getAsJsonObject();
        assertEquals("vacuous", doubt.get("kind").getAsString());
        assertEquals("[\"Loud\"]", doubt.get("claims").toString());

        var accepted = Run.of("check", model, "--format", "json", "--accept", "vacuous").out();
        assertTrue(accepted.contains("\"verdict\":\"holds\""), accepted);
        assertTrue(accepted.contains("\"accepted\":true"), accepted);
    }

    @Test
    void reportForContinuousIntegrationHasAnError() throws IOException {
        var model = write(NEVER_EVALUATED);
        var run = Run.of("check", model, "--format", "junit");
        assertEquals(78, run.exit());
        assertTrue(run.out().contains("errors=\"1\""), run.out());
        var accepted = Run.of("check", model, "--format", "junit", "--accept", "vacuous");
        assertTrue(accepted.out().contains("errors=\"0\""), accepted.out());
    }

    @Test
    void unknownKindIsRejected() throws IOException {
        var run = Run.of("check", write(NEVER_EVALUATED), "--accept", "vacous");
        assertEquals(151, run.exit());
        assertTrue(run.err().contains("vacuous"), run.err());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    record Low() implements Invariant { public boolean holds() { return true; } } | such as At<
                    record Low(At<Sensor> s) implements Invariant { public boolean holds() { return true; } } | such as At<
                    record Low(Hosts<Sensor> all, Bounds b) implements Reachable { public boolean holds() { return b.limit > 0; } } | such as At<
                    """)
    void claimThatReadsNoStateIsInDoubt(String claim, String advice) throws IOException {
        assertInDoubt(Run.of("check", write(claim)), "Low reads no state", advice);
    }

    @ParameterizedTest
    @CsvSource({
        "Sensor, At<Sensor>",
        "java.util.List<Sensor>, Hosts<Sensor>",
        "Ring, Packet<Ring>"
    })
    void componentOfAStateTypeGetsAdvice(String type, String advice) throws IOException {
        var claim =
                "record Low(TYPE x) implements Invariant { public boolean holds() { return x !="
                        + " null; } }";

        var run = Run.of("check", write(claim.replace("TYPE", type)));

        assertEquals(150, run.exit());
        assertTrue(run.err().contains("Write " + advice), run.err());
    }

    @Test
    void oneUnexercisedPartIsInDoubt() throws IOException {
        var claim =
                PREMISE_NEVER_TRUE.replace(
                        "List.of(", "List.of(implies(\"low\", true, () -> true), ");

        assertInDoubt(Run.of("check", write(claim)), "Loud holds only vacuously");
    }

    @Test
    void constraintThatEndsTheSearchBeforeAnActionIsInDoubt() throws IOException {
        var reset =
                """
                record Reset() implements HostAction<Sensor> {
                    public Outcome<Sensor> step(Sensor self, Local at) {
                        return self.level < 2 ? skip("is low") : to(new Sensor(0));
                    }
                }
                """;
        var constraint =
                "record Few(At<Sensor> s) implements Constraint { public boolean holds() { return"
                        + " s.state().level < %s; } }";

        assertInDoubt(
                Run.of("check", write(reset + constraint.formatted(2))),
                "Few ended the search before Reset could occur");
        assertInDoubt(
                Run.of("check", write(constraint.formatted(1))),
                "Few ended the search before a second step");
        assertEquals(0, Run.of("check", write(constraint.formatted(2))).exit());

        var stepConstraint =
                "record Few(Change<Sensor> s) implements StepConstraint { public boolean holds() {"
                        + " return s.after().level < 2; } }";
        assertInDoubt(
                Run.of("check", write(reset + stepConstraint), "--deadlock", "off"),
                "Few ended the search before Reset could occur");
        assertEquals(0, Run.of("check", write(stepConstraint), "--deadlock", "off").exit());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "record Low(At<Sensor> a, At<Sensor> b) implements Invariant { public boolean"
                        + " holds() { return a.state().equals(b.state()) || a.state().level !="
                        + " b.state().level; } }",
                "record Low(Change<Sensor> s) implements StepInvariant { public boolean holds() {"
                        + " return s.after().level >= s.before().level || s.before().level >"
                        + " s.after().level; } }"
            })
    void tautologyIsInDoubt(String claim) throws IOException {
        var model = write(claim);

        assertInDoubt(Run.of("prove", model), "Low is a tautology");
        assertEquals(0, Run.of("prove", model, "--accept", "vacuous").exit());
    }

    @Test
    void stepInvariantThatInductSkipsIsInDoubt() throws IOException {
        var model =
                write(
                        """
                        record Low(At<Sensor> s) implements Invariant { public boolean holds() { return s.state().level >= 0; } }
                        record Falls(Change<Sensor> s) implements StepInvariant {
                            public boolean holds() { return s.after().level <= s.before().level; }
                        }
                        """);

        assertInDoubt(Run.of("induct", model), "Falls was not checked");
        assertEquals(0, Run.of("induct", model, "--invariant", "Low").exit());
    }

    @Test
    void valueOutsideItsDeclaredDomainIsReported() throws IOException {
        var source =
                MODEL.replace("CLAIM", "")
                        .replace("Sensor(int level)", "Sensor(@Range(max = 1) int level)");
        var model = Files.writeString(folder.resolve("Alarm.java"), source).toString();

        var run = Run.of("check", model);

        assertTrue(
                run.out().contains("Sensor.level had the value 2, although its @Range ends at 1"),
                run.out());
        assertFalse(Run.of("check", model, "--set", "limit=1").out().contains("@Range"));
    }

    private static void assertInDoubt(Run run, String... texts) {
        var output = run.out().replaceAll("\\s+", " ");
        assertEquals(78, run.exit(), output + run.err());
        for (var text : texts) {
            assertTrue(output.contains(text), output);
        }
    }

    private String write(String claim) throws IOException {
        return Files.writeString(folder.resolve("Alarm.java"), MODEL.replace("CLAIM", claim))
                .toString();
    }
}
