package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Tests the `estimate` command, which predicts the size of a state space.
class EstimateTest {

    @Tag("integration")
    @Test
    void reportsGrowthFactorsAndFieldsThatNoClaimReads() {
        var run = Run.of("estimate", "two-phase-commit", "--set", "resourceManagers=5");
        assertEquals(0, run.exit(), run.err());
        assertTrue(run.out().contains("rerun: ./ironwright estimate two-phase-commit --set"));
        assertTrue(run.out().matches("(?s).*\\d+\\.\\d  ResourceManager.stage\n.*"), run.out());
        assertTrue(run.out().contains("resourceManagers: from 4 to 5 multiplies the states by"));
        assertTrue(run.out().contains("no claim mentions: Abort packets · Commit packets"));
        assertTrue(run.verdict().startsWith("Fully explored: 8,832 states"), run.out());
    }

    @Test
    void jsonOutputContainsTheEstimateAndAdvice() {
        var json = Run.of("estimate", "two-phase-commit", "--format", "json").json();
        var contributions = json.getAsJsonObject("contributions");
        assertTrue(
                contributions.get("ResourceManager.stage").getAsDouble() > 2,
                contributions::toString);
        var growth = json.getAsJsonObject("factors").getAsJsonObject("resourceManagers");
        assertEquals(3, growth.get("to").getAsLong());
        assertTrue(growth.get("factor").getAsDouble() > 4, growth::toString);
        assertTrue(growth.get("states").isJsonNull());
        assertTrue(json.getAsJsonArray("unmentioned").toString().contains("Bounds.fair"));
    }

    /// Each recommendation must be accepted by `check` and give the predicted state count.
    @Tag("integration")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "two-phase-commit --set resourceManagers=4",
                "paxos-votes --set maxBallot=1",
                "register-paxos --set clients=1",
                "raft --set terms=1",
                "lock"
            })
    void checkAcceptsTheRecommendedOptions(String model) {
        var words = List.of(model.split(" "));
        var json = Run.of(words("estimate", words, "--format", "json")).json();
        double unreducedStates = json.get("distinctStates").getAsDouble();
        assertTrue(json.get("complete").getAsBoolean(), model);
        for (var each : json.getAsJsonArray("advice")) {
            var advice = each.getAsJsonObject();
            assertTrue(advice.get("write").isJsonNull(), advice::toString);
            var typed = new ArrayList<>(words);
            advice.getAsJsonObject("settings")
                    .asMap()
                    .forEach((name, value) ->
                            typed.addAll(List.of("--set", name + "=" + value.getAsString())));
            advice.getAsJsonObject("options")
                    .asMap()
                    .forEach((name, value) -> typed.addAll(List.of(name, value.getAsString())));
            var check = Run.of(words("check", typed, "--format", "json")).json();
            assertTrue(check.get("complete").getAsBoolean(), check::toString);
            double reductionFactor = unreducedStates / check.get("distinctStates").getAsDouble();
            assertEquals(
                    advice.get("factor").getAsDouble(), reductionFactor, 1e-6, advice::toString);
        }
    }

    private static String[] words(String command, List<String> model, String... extraArguments) {
        return Stream.of(Stream.of(command), model.stream(), Stream.of(extraArguments))
                .flatMap(it -> it)
                .toArray(String[]::new);
    }

    private static final String TICKETS =
            """
            import dev.ironwright.protocols.*;

            final class Tickets implements Protocol<Tickets.Bounds> {
                record Bounds(@Default("4") int guests) {}

                record Guest(int tickets) {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Guest.class, bounds.guests(), _ -> Outcome.to(new Guest(0)));
                }

                record Buy() implements HostAction<Guest> {
                    public Outcome<Guest> step(Guest self, Local at) {
                        if (self.tickets == 3) return skip("has enough");
                        return to(new Guest(self.tickets + 1));
                    }
                }

                record Few(At<Guest> guest) implements Invariant {
                    public boolean holds() { return guest.state().tickets() < 4; }
                }

                /// Keeps a search from leaving out orders of steps.
                record Enough(At<Guest> guest) implements Constraint {
                    public boolean holds() { return guest.state().tickets() < 4; }
                }

                record Served(At<Guest> guest) implements Final {
                    public boolean holds() { return guest.state().tickets() == 3; }
                }
            }
            """;

    @Test
    void applyOptionMeasuresTheBestSuggestedReductionWithoutEditingTheModel(@TempDir Path folder)
            throws IOException {
        var file = Files.writeString(folder.resolve("Tickets.java"), TICKETS);
        var run = Run.of("estimate", file.toString(), "--apply");
        assertEquals(0, run.exit(), run.err());
        // 4 guests with 0 to 3 tickets: 4^4 states, or 35 with symmetry reduction.
        var applied = run.verdict();
        assertTrue(applied.startsWith("Applied: Declare the hosts of Guest"), run.out());
        assertTrue(applied.contains("before: 256 states (complete)"), applied);
        assertTrue(applied.contains("after: 35 states (complete)"), applied);
        assertTrue(applied.contains("write .symmetric(Guest.class) in the setup"), applied);
        assertTrue(applied.endsWith("check " + file + " --symmetry on"), applied);
        assertEquals(TICKETS, Files.readString(file));

        Files.writeString(file, TICKETS.replace("(0)));", "(0))).symmetric(Guest.class);"));
        var symmetricResult =
                Run.of("check", file.toString(), "--symmetry", "on", "--format", "json").json();
        assertEquals(35, symmetricResult.get("distinctStates").getAsLong());
    }
}
