package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Tests the grading of submitted claims against correct and faulty protocols.
@Tag("integration")
class ClaimsGraderTest {

    private static final String HANDOUT =
            """
            import dev.ironwright.protocols.*;

            public final class Ticket implements Protocol<Ticket.Bounds>, MyClaims {

                public record Bounds(@Default("2") int hosts) {}

                public record Host(boolean holds, int passed) {}

                public record Pass() implements Message {}

                @Override
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(
                                    Host.class,
                                    bounds.hosts(),
                                    at -> Outcome.to(new Host(at.index() == 0, 0)))
                            .over(Network.UNORDERED);
                }

                public record HandOn() implements HostAction<Host> {
                    @Override
                    public Outcome<Host> step(Host self, Local at) {
                        if (!self.holds()) return skip("has no ticket");
                        if (self.passed() == 2) return skip("keeps it");
                        return to(new Host(false, self.passed() + 1)).send(at.next(), new Pass());
                    }
                }

                public record Take() implements Receive<Host, Pass> {
                    @Override
                    public Outcome<Host> step(Host self, Packet<Pass> in, Local at) {
                        return to(new Host(true, self.passed()));
                    }
                }
            }
            """;

    private static final String ONE_HOLDER =
            """
            import dev.ironwright.protocols.*;

            public interface MyClaims {
                record One(At<Ticket.Host> a, At<Ticket.Host> b) implements Invariant {
                    @Override
                    public boolean holds() {
                        return a.equals(b) || !a.state().holds() || !b.state().holds();
                    }
                }
            }
            """;

    @TempDir private Path folder;

    @BeforeEach
    void lab() throws IOException {
        var handout = Files.createDirectory(folder.resolve("handout"));
        var hidden = Files.createDirectory(folder.resolve("hidden"));
        Files.writeString(handout.resolve("Ticket.java"), HANDOUT);
        Files.writeString(handout.resolve("MyClaims.java"), "public interface MyClaims {}");
        Files.writeString(
                hidden.resolve("Ticket.keeps-it.variant"),
                """
                The host keeps the ticket, too.

                - return to(new Host(false, self.passed() + 1)).send(at.next(), new Pass());
                + return to(new Host(true, self.passed() + 1)).send(at.next(), new Pass());
                """);
        Files.writeString(
                hidden.resolve("for-ever.variant"),
                """
                It is passed on three times.

                - if (self.passed() == 2) return skip("keeps it");
                + if (self.passed() == 3) return skip("keeps it");
                """);
        Files.writeString(
                hidden.resolve("once.variant"),
                """
                A ticket that is passed on once is right, too.

                - if (self.passed() == 2) return skip("keeps it");
                + if (self.passed() == 1) return skip("keeps it");
                """);
        Files.writeString(
                folder.resolve("lab.json"),
                """
                {"title": "Claims", "files": ["MyClaims.java"], "levels": [
                  {"name": "Bugs", "points": 10, "bugs": ["keeps-it", "for-ever"], "right": ["once"],
                   "hints": {"for-ever": "How often may it be passed on?"}}]}
                """);
    }

    private LevelOutcome outcome(String claims) throws IOException {
        return outcome(claims, Plan.DEFAULT);
    }

    private LevelOutcome outcome(String claims, Plan plan) throws IOException {
        var outcomes = new ArrayList<LevelOutcome>();
        var submission = new Submission("anna", Map.of("MyClaims.java", claims), Map.of());
        new SubmissionGrader(CourseLab.read(folder), submission, plan)
                .gradeAllLevels(outcomes::add);
        return outcomes.getFirst();
    }

    @Test
    void submittedClaimsEarnPointsInProportionToTheBugsTheyDetect() throws IOException {
        var outcome = outcome(ONE_HOLDER);
        assertEquals(5, outcome.earnedPoints(10), outcome::toString);
        assertEquals("The claims detect 1 of 2 bugs.", outcome.message());
        assertEquals("How often may it be passed on?", outcome.hint());
        assertEquals(
                List.of("  noticed  keeps-it, by One", "  missed   for-ever"), outcome.detail());
    }

    @Test
    void claimViolatedByACorrectProtocolEarnsNoPoints() throws IOException {
        var never = ONE_HOLDER.replace("a.equals(b) ||", "a.state().passed() < 1 &&");
        var outcome = outcome(never);
        assertEquals(0, outcome.earnedPoints(10));
        assertTrue(
                outcome.message()
                        .startsWith(
                                "The claims must hold for a correct protocol, but the result is:"
                                        + " Violated: One"),
                outcome::message);
        assertFalse(outcome.detail().isEmpty());
    }

    @Test
    void incompleteSearchEarnsNoPoints() throws IOException {
        var outcome = outcome(ONE_HOLDER, Plan.DEFAULT.withMaxStates(2));
        assertEquals(0, outcome.earnedPoints(10));
        assertTrue(
                outcome.message()
                        .startsWith(
                                "The claims must hold for a correct protocol, but the result is: No"
                                        + " violation"),
                outcome::message);
    }

    @Test
    void submissionMustHaveClaimsAndCannotChangeTheProtocol() throws IOException {
        assertEquals(
                "The submission declares no claims.",
                outcome("public interface MyClaims {}").message());
        // A submission may itself contain the line that a seeded bug replaces.
        var copied =
                ONE_HOLDER.replace(
                        "return a",
                        "/*\nif (self.passed() == 2) return skip(\"keeps it\");\n*/ return a");
        assertEquals(5, outcome(copied).earnedPoints(10));
        var constraint = ONE_HOLDER.replace("implements Invariant", "implements Constraint");
        assertTrue(outcome(constraint).isRejected());
    }
}
