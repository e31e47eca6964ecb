package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.launcher.json.CheckJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.operations.check.CheckDocument;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.operations.status.ClaimStatus;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Tests how the commands report and save stalls.
@Tag("integration")
class StallReportsTest {
    private static final String MODELS = "src/test/resources/dev/ironwright/launcher/walks/";
    private static final String RETRIES = MODELS + "Retries.java";
    private static final String SIMULATE =
            "simulate " + RETRIES + " --seed 1 --workers 1 --max-steps 3000";
    private static final String COUNTING = " --set countsAttempts=true";

    @TempDir private Path folder;

    @Tag("extended")
    @Test
    void lassoIsMarkedAndCanBeContinuedFromItsScenario() {
        var run = run(SIMULATE + " --trace TMP/a.itf.json --scenario TMP/a.scenario");
        assertPrints(
                13,
                run,
                "Not live: Finishes",
                "this fault lasts",
                "No fair run recovered from state 2: server0 crashes.");
        assertPrints(0, run("trace TMP/a.itf.json"), "no fair run recovered from here");
        assertPrints(0, run("scenario TMP/a.scenario"), "server0 crashes");
        assertPrints(
                13,
                run("liveness " + RETRIES + " --from TMP/a.scenario --memory 2g"),
                "Not live: ");
        assertEquals(
                151, run("liveness " + RETRIES + " --from TMP/a.scenario --set crashes=0").exit());
        assertEquals(151, run("liveness " + RETRIES + " --from TMP/missing.scenario").exit());
    }

    @Tag("extended")
    @Test
    void livenessFromAScenarioCoversOnlyItsContinuations() throws IOException {
        Files.writeString(
                folder.resolve("up.scenario"), "Up\n\nmodel: Retries.java\n\nserver0: Start\n");
        assertPrints(
                0,
                run("liveness " + RETRIES + " --from TMP/up.scenario"),
                "Only behaviours that extend the trace");
        assertPrints(
                13, run("liveness " + RETRIES + " --scenario TMP/loop.scenario"), "Not live: ");
        assertPrints(0, run("scenario TMP/loop.scenario"), "server0 crashes");
    }

    @Test
    void lassoOfASimulationIsNotACompleteSearch() {
        var run = run(SIMULATE + " --format json --expect liveness:Finishes");
        assertPrints(
                0,
                run,
                "\"complete\":false",
                "\"stall\":{\"start\":1,\"lastingFaults\":[1]}",
                "\"undecided\":[]",
                "\"stoppedBy\":\"finding\"",
                "\"lasso\":{");
        assertPrints(
                13,
                run(SIMULATE + " --format junit"),
                "name=\"Patient\"><skipped>",
                "name=\"Finishes\"><failure",
                "this fault lasts");
    }

    @Tag("extended")
    @Test
    void suspicionIsAnnouncedAndSavedButIsNoVerdict() {
        var run = run(SIMULATE + COUNTING + " --trace TMP/a.itf.json --scenario TMP/a.scenario");
        assertPrints(
                78,
                run,
                "Suspected stall: ",
                "This is not a verdict",
                "no fair run recovered from here");
        assertTrue(run.verdict().startsWith("No violation "), run.out());
        assertTrue(run.unwrappedErr().contains("the search continues"), run.err());
        assertPrints(0, run("trace TMP/a.itf.json"), "suspected-stall Finishes");
        assertPrints(
                78,
                run("liveness " + RETRIES + " --from TMP/a.scenario --random-search off"),
                "countsAttempts=true");
        assertPrints(
                78,
                run(SIMULATE + COUNTING + " --format json"),
                "\"verdict\":\"holds-within\"",
                "\"trace\":null",
                "\"suspectedStalls\":[{\"property\":\"Finishes\"");
        assertPrints(
                78,
                run(SIMULATE + COUNTING + " --format junit"),
                "failures=\"0\"",
                "Suspected stall: ");
    }

    @Tag("extended")
    @Test
    void checksDrawANewSeedAndReportIt() {
        var command = "check " + RETRIES + COUNTING;
        assertPrints(
                78,
                run(command + " --seed 7"),
                "Suspected stall: ",
                "The seed of the random search was 7.");
        assertNotEquals(
                run(command + " --format json").json().get("seed").getAsLong(),
                run(command + " --format json").json().get("seed").getAsLong());
    }

    @Test
    void simulationWithoutAFindingPassesInCiButDecidesNoClaim() {
        var command = SIMULATE + " --set crashes=0";
        assertPrints(78, run(command), "No stall was found, but liveness is not decided.");
        assertPrints(
                0,
                run(command + " --expect holds-within --format junit"),
                "errors=\"0\" skipped=\"2\"");
        assertPrints(
                19, run(command + " --expect violated --format json"), "\"stoppedBy\":\"steps\"");
        assertPrints(151, run(command + " --expect holds --format junit"), "errors=\"1\"");
        assertPrints(78, run(command + " --format sarif"), "ironwright/simulate/");
    }

    @Tag("extended")
    @Test
    void skippedClaimIsNamedWithItsReason() {
        var command = "simulate " + RETRIES + " --walks 2 --property Finishes";
        assertPrints(78, run(command), "skipped Finishes: a fixed number of walks");
        assertPrints(
                78,
                run(command + " --format json"),
                "\"checkedClaims\":[],\"stoppedBy\":\"walks\"");
    }

    @Test
    void stoppedSearchVouchesOnlyForSafety() {
        var options = RETRIES + " --set crashes=0 --max-depth 2";
        assertPrints(78, run("check " + options), "No violation of safety in all behaviours");
        assertPrints(
                78,
                run("liveness " + options),
                "No violation was found, but liveness is not decided");
        assertPrints(
                13, run("liveness " + MODELS + "GivesUp.java --max-states 1000"), "Not live: ");
    }

    @Test
    void lassoOfAStoppedCheckDecidesNoInvariant() {
        var check =
                new ModelCheck(
                        Loader.load(RETRIES).model().within(Map.of(), Optional.empty()),
                        Plan.DEFAULT.withMaxDepth(4));
        var result = check.runAndAdvise(new Control(), _ -> {});
        assertEquals(ClaimVerdict.VIOLATED, ClaimStatus.of("Finishes", result).verdict());
        assertEquals(ClaimVerdict.UNKNOWN, ClaimStatus.of("Patient", result).verdict());
        assertPrints(
                13,
                run("check " + RETRIES + " --max-depth 4 --format junit"),
                "name=\"Patient\"><skipped>");
    }

    @Tag("extended")
    @Test
    void crashOfTheRandomSearchReachesTheReports() {
        var model = Loader.load(RETRIES);
        var instance = model.model().within(Map.of("countsAttempts", "true"), Optional.empty());
        var result =
                new ModelCheck(instance, Plan.DEFAULT)
                        .withSuspicionListener(_ -> {
                            throw new ArithmeticException("a seeded crash");
                        })
                        .runAndAdvise(new Control(), _ -> {});
        var document = new CheckDocument(result, model, false);
        for (var report : List.of(document.summaryReport(), document.fullReport())) {
            assertTrue(report.warnings().toString().contains("a seeded crash"), report::toString);
        }
        var traces =
                new CheckJson.CheckTraces(Optional.empty(), List.of(), List.of(), Optional.empty());
        var json = Json.serialize(CheckJson.of(RETRIES, model, result, traces, List.of(), false));
        assertTrue(json.contains("\"kind\":\"random-search-failed\""), json);
    }

    @Tag("extended")
    @Test
    void stallIsFoundAmongMillionsOfPartitionsAndInitialStates() {
        assertPrints(
                13,
                run(
                        "simulate "
                                + MODELS
                                + "Ring.java --seed 1 --workers 1 --max-steps 5000"
                                + " --scenario TMP/a.scenario --trace TMP/a.itf.json"),
                "the other hosts cannot reach");
        assertPrints(0, run("scenario TMP/a.scenario"), "partition");
        assertPrints(0, run("trace TMP/a.itf.json"), "this fault lasts");
    }

    private Run run(String command) {
        return Run.of(
                Stream.of(command.split(" "))
                        .map(it -> it.replace("TMP", folder.toString()))
                        .toArray(String[]::new));
    }

    static void assertPrints(int status, Run run, String... texts) {
        assertEquals(status, run.exit(), run::toString);
        for (var text : texts) {
            assertTrue(run.out().replaceAll("\\s+", " ").contains(text), () -> text + " in " + run);
        }
    }
}
