package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.invariants.estimate.SymbolicTrial;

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

/// End-to-end tests of symbolic search and host sets.
class SymbolicCheckTest {
    private static final String COUNTERS =
            """
            import dev.ironwright.protocols.*;
            public class Counters implements Protocol<Counters.Bounds> {
                record Bounds(@Default("2") int hosts) {}
                record Counter(int n) {}
                public Setup setup(Bounds b) { return new Setup().hosts(Counter.class, b.hosts, at -> Outcome.to(new Counter(0))); }
                record Count() implements HostAction<Counter> {
                    public Outcome<Counter> step(Counter c, Local at) { return to(new Counter((c.n + 1) % 10)); }
                }
            }
            """;

    @TempDir private Path folder;

    private String counters(String variant) throws IOException {
        Files.writeString(folder.resolve("Counters.wide.variant"), variant);
        return Files.writeString(folder.resolve("Counters.java"), COUNTERS).toString();
    }

    @Test
    void plainCheckSelectsHostSetsUnlessAnOptionNeedsSingleStates() throws IOException {
        var model = counters("Many counters.\nset: hosts=6\n") + ":wide";
        var selected = Run.of("check", model, "--format", "json").json();

        assertEquals("host-sets", selected.get("search").getAsString());
        assertEquals(1_000_000, selected.get("distinctStates").getAsLong());
        assertTrue(selected.get("depth").isJsonNull());
        for (var option : List.of(List.of("--search", "breadth-first"), List.of("--coverage"))) {
            var options = new ArrayList<>(List.of("check", model, "--format", "json"));
            options.addAll(option);
            var explicit = Run.of(options.toArray(String[]::new)).json();
            assertEquals("breadth-first", explicit.get("search").getAsString());
            assertEquals(1_000_000, explicit.get("distinctStates").getAsLong());
        }
    }

    @Test
    void hostSetsRejectADepthLimit() {
        var run = Run.of("check", "lock", "--search", "host-sets", "--max-depth", "3");

        assertTrue(
                run.exit() != 0
                        && run.unwrappedErr()
                                .contains("--max-depth cannot be combined with --search host-sets"),
                run.err());
    }

    @Test
    void hostSetsRejectASearchWithoutOptimizations() {
        var run = Run.of("check", "lock", "--search", "host-sets", "--no-optimizations");

        assertEquals(151, run.exit());
        assertTrue(
                run.unwrappedErr()
                        .contains("--no-optimizations cannot be combined with --search host-sets"),
                run.err());
    }

    @Test
    void hostSetsRejectPartialOrderReduction() {
        var run = Run.of("check", "lock", "--search", "host-sets", "--por", "on");

        assertEquals(151, run.exit());
        assertTrue(
                run.unwrappedErr().contains("--por on cannot be combined with --search host-sets"),
                run.err());
    }

    @Test
    void incompleteSearchByHostSetsReportsItsStatesInsteadOfADepth() {
        var run = Run.of("check", "paxos", "--search", "host-sets", "--max-states", "1000");

        assertEquals(78, run.exit(), run.out());
        assertTrue(
                run.out().matches("(?s).*No violation in the [0-9,]+ states explored; stopped.*"),
                run.out());
    }

    @Test
    void jsonOfSymbolicSearchHasNullForStatisticsThatNeedExplicitSearch() {
        var json =
                Run.of(
                                "check",
                                "two-phase-commit",
                                "--search",
                                "symbolic",
                                "--format",
                                "json",
                                "--coverage")
                        .json();

        assertEquals("holds", json.get("verdict").getAsString());
        assertEquals(288, json.get("distinctStates").getAsLong());
        assertTrue(json.get("exact").getAsBoolean());
        assertTrue(json.get("diagramNodes").getAsLong() > 0);
        for (var key : List.of("generatedStates", "depth", "setBytes", "queueBytes")) {
            assertTrue(json.get(key).isJsonNull(), key);
        }
        var action =
                json.getAsJsonObject("coverage").getAsJsonArray("actions").get(0).getAsJsonObject();
        assertTrue(action.get("enabled").getAsLong() > 0);
        assertTrue(action.get("newStates").isJsonNull());
    }

    @Test
    void symbolicCounterexampleEqualsExplicitCounterexample() {
        var explicit = Run.of("check", "lock:ignores-epochs", "--format", "json");
        var symbolic =
                Run.of("check", "lock:ignores-epochs", "--format", "json", "--search", "symbolic");

        assertEquals(explicit.exit(), symbolic.exit());
        assertEquals(
                explicit.json().getAsJsonObject("trace").get("states"),
                symbolic.json().getAsJsonObject("trace").get("states"));
    }

    @Test
    void symbolicSearchListsLivenessClaimsAsUnsupportedAndIsInconclusive() {
        var explicit = Run.of("check", "lock", "--set", "fair=true", "--format", "json").json();
        var claim =
                explicit.getAsJsonArray("temporal")
                        .get(0)
                        .getAsJsonObject()
                        .get("claim")
                        .getAsString();

        var run = Run.of("check", "lock", "--set", "fair=true", "--search", "symbolic");
        var text = run.out().replaceAll("\\s+", " ");
        assertEquals(78, run.exit(), text);
        assertTrue(text.contains(claim) && text.contains("does not support liveness claims"), text);
        assertFalse(text.contains("Holds:"), text);

        var junit =
                Run.of(
                                "check",
                                "lock",
                                "--set",
                                "fair=true",
                                "--search",
                                "symbolic",
                                "--format",
                                "junit")
                        .out();
        assertEquals(
                explicit.getAsJsonArray("temporal").size(),
                junit.lines().filter(it -> it.contains("<skipped")).count(),
                junit);
        assertFalse(junit.contains("stopped early"), junit);
    }

    @Test
    void reportShowsThatSaturationIsOffWhenAConstraintRelatesTwoHosts() throws IOException {
        var constraint =
                "record Near(At<Counter> a, At<Counter> b) implements Constraint { public boolean"
                        + " holds() { return a.state().n - b.state().n < 3; } }";
        var source =
                COUNTERS.replace(
                        "record Counter(int n) {}", "record Counter(int n) {}\n" + constraint);
        var model = Files.writeString(folder.resolve("Counters.java"), source).toString();

        assertTrue(Run.of("check", model, "--search", "symbolic").out().contains("saturation off"));
        assertFalse(
                Run.of("check", "lock", "--search", "symbolic").out().contains("saturation off"));
    }

    @Test
    void searchOptionOverridesTheConfigurationFile() throws IOException {
        var modelName =
                counters("Many counters.\r\nsearch: symbolic\r\nset: hosts=20\r\n") + ":wide";

        var wide = Run.of("check", modelName);
        assertTrue(
                wide.verdict().startsWith("Holds: all 100,000,000,000,000,000,000 states"),
                wide.out());
        var explicit =
                Run.of(
                        "check",
                        modelName,
                        "--search",
                        "breadth-first",
                        "--set",
                        "hosts=2",
                        "--format",
                        "json");
        assertEquals("breadth-first", explicit.json().get("search").getAsString());
    }

    @Test
    void misspelledSearchModeInAConfigurationIsRejected() throws IOException {
        var run = Run.of("check", counters("search: symbolc\nset: hosts=20\n") + ":wide");

        assertTrue(run.exit() != 0 && run.unwrappedErr().contains("search: symbolic"), run.err());
    }

    /// The explicit searches cannot finish 10^12 states on any machine, and the trial has a budget
    /// of states instead of time.
    @Tag("extended")
    @Test
    void checkAndEstimateRecommendSymbolicSearchWhenALargeModelHitsALimit() throws IOException {
        var model = counters("set: hosts=2\n");

        System.setProperty(SymbolicTrial.STATE_BUDGET_PROPERTY, "10000000000000");
        try {
            var check = Run.of("check", model, "--set", "hosts=12", "--max-states", "100000");
            var estimate = Run.of("estimate", model, "--set", "hosts=12", "--max-time", "3s");
            for (var run : List.of(check, estimate)) {
                assertTrue(run.out().contains("Try --search symbolic."), run.out());
            }
            var advice = check.out().replaceAll("\\s+", " ");
            assertTrue(advice.contains("Also try --search host-sets"), advice);
        } finally {
            System.clearProperty(SymbolicTrial.STATE_BUDGET_PROPERTY);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--keep-going",
                "--goal=LastHostHolds",
                "--symmetry=on",
                "--checkpoint=saved"
            })
    void anOptionThatNeedsExplicitSearchIsRejected(String option) {
        var run = Run.of("check", "lock", "--search", "symbolic", option);

        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains(option.replaceAll("=.*", "")), run.err());
    }

    @Tag("integration")
    @Test
    void generatedCodeIsComparedOnTheSameTransitionsAfterSymbolicOrExplicitSearch() {
        var explicit =
                Run.of("generate", "two-phase-commit", "--out", folder.resolve("a").toString());
        var symbolic =
                Run.of(
                        "generate",
                        "two-phase-commit",
                        "--out",
                        folder.resolve("b").toString(),
                        "--search",
                        "symbolic");

        assertEquals(0, symbolic.exit(), symbolic.err());
        assertTrue(symbolic.out().contains("diagram nodes"), symbolic.out());
        assertEquals(
                explicit.out().substring(explicit.out().indexOf("Code matches")),
                symbolic.out().substring(symbolic.out().indexOf("Code matches")));
    }
}
