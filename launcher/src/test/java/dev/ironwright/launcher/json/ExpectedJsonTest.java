package dev.ironwright.launcher.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.gson.JsonParser;

import dev.ironwright.invariants.estimate.SymbolicTrial;
import dev.ironwright.launcher.Main;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;

/// Compares the JSON output of each command with a file, which fixes the keys, their order, the
/// nulls and the number formats. Run with `-Dreports.update=true` to rewrite the files after an
/// intended change.
///
/// In a command, `IN` is the folder of input files and `TMP` is a temporary folder.
class ExpectedJsonTest {

    private static final String RESOURCES = "src/test/resources/dev/ironwright/launcher/json";
    private static final String INPUTS = RESOURCES + "/inputs";

    @TempDir private Path folder;

    @Tag("integration")
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    check-holds        | check lock --coverage
                    check-vacuous      | check lock --set lastEpoch=1
                    check-limit        | check lock --max-depth 3
                    check-symbolic     | check two-phase-commit --search symbolic --coverage
                    check-violated     | check lock:ignores-epochs
                    check-witness      | check lock:wrong-witness
                    check-refinement   | check two-phase-commit:commits-early --property RefinesTransactionCommit
                    check-history      | check abd-register:reads-the-future --property ActsAsOneRegister
                    check-deadlock     | check philosophers
                    check-keep-going   | check IN/Counter.java --set last=5 --keep-going
                    check-unreached    | check IN/Counter.java --set last=1 --deadlock off
                    check-model-error  | check IN/Counter.java --set throwsAt=1
                    check-uncompilable | check IN/Uncompilable.java
                    check-malformed    | check IN/Malformed.java
                    check-usage        | check lock --max-depth many
                    goal-reached       | check IN/Counter.java --goal ReachesTwo
                    goal-unreached     | check IN/Counter.java --set last=1 --goal ReachesTwo
                    liveness-lasso     | liveness alternating-bit:unlucky
                    liveness-chain     | liveness lock:keeps-the-lock --set fair=true --set hosts=2
                    liveness-holds     | liveness lock --set fair=true --set hosts=2
                    estimate           | estimate two-phase-commit --max-time 5m --apply
                    induct-broken      | induct lock --set hosts=2 --set lastEpoch=2 --invariant MutualExclusion
                    induct-refinement  | induct two-phase-commit --set resourceManagers=1 --property RefinesTransactionCommit
                    infer-inductive    | infer lock-server --set clients=2
                    infer-no-invariant | infer IN/Counter.java --set last=5
                    infer-violated     | infer lock:ignores-epochs --property MutualExclusion
                    mutate             | mutate IN/Counter.java --deadlock off --limit 3 --save TMP/mutants
                    mutate-failing     | mutate IN/Counter.java --set throwsAt=1
                    states             | states lock --set hosts=2 --set lastEpoch=2
                    """)
    void jsonOfSearchCommandsMatchesGoldenFile(String name, String command) throws IOException {
        assertMatchesFile(name, run(command + " --workers 1 --format json"));
    }

    /// Without a budget of states, the trial would run only on a slow machine.
    @Tag("extended")
    @Test
    void jsonOfAStoppedSearchHasAForecastAndASymbolicTrial() throws IOException {
        var command = "check two-phase-commit --set resourceManagers=4 --max-states 500";
        System.setProperty(SymbolicTrial.STATE_BUDGET_PROPERTY, "10000");
        String output;
        try {
            output = run(command + " --workers 1 --format json");
        } finally {
            System.clearProperty(SymbolicTrial.STATE_BUDGET_PROPERTY);
        }

        var trial = JsonParser.parseString(output).getAsJsonObject().get("symbolicTrial");
        assertEquals(
                "{\"distinctStates\":1568,\"seconds\":<decimal>,\"conclusive\":true}",
                normalize(trial.toString()));
        assertMatchesFile("check-forecast", output.replace(trial.toString(), "null"));
    }

    @Tag("integration")
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    simulate-violated | simulate lock:announces-the-next --seed 1 --walks 100 --format json
                    simulate-error    | simulate IN/Counter.java --set throwsAt=1 --seed 1 --walks 100 --format json
                    scenario          | scenario IN/grant.scenario --format json
                    scenario-until    | scenario lock --until host1.epoch==2 --format json
                    reduce            | reduce IN/reducible.jsonl --format json
                    reduce-rejected   | reduce IN/irreducible.jsonl --format json
                    conform-agrees    | conform IN/steps --format json
                    conform-differs   | conform IN/changed-steps --format json
                    list-folder       | list IN --format json
                    grade-class       | grade ../course/lock --all IN/class --format json
                    sarif-violated    | check IN/Counter.java --set last=5 --workers 1 --format sarif
                    sarif-undecided   | check IN/Counter.java --max-depth 1 --workers 1 --format sarif
                    sarif-error       | check IN/Uncompilable.java --format sarif
                    """)
    void jsonOfNonSearchCommandsMatchesGoldenFile(String name, String command) throws IOException {
        assertMatchesFile(name, run(command));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "prove-proved, IN/Counter.java --set last=2 --set throwsAt=9",
        "prove-violated, IN/Counter.java --set last=5"
    })
    void jsonOfProofsMatchesGoldenFile(String name, String model) throws IOException {
        assertMatchesFile(name, run("prove " + model + " --format json"));
    }

    /// Compares only one entry, so that a new sample does not change the file.
    @ParameterizedTest(name = "{0}")
    @CsvSource({"list, models, lock", "scenario, scenarios, two-holders"})
    void jsonListingOfABuiltInModelOrScenarioMatchesGoldenFile(
            String command, String key, String name) throws IOException {
        var fullOutput = JsonParser.parseString(run(command + " --format json")).getAsJsonObject();
        fullOutput
                .getAsJsonArray(key)
                .asList()
                .removeIf(it -> !it.getAsJsonObject().get("name").getAsString().equals(name));
        assertMatchesFile("built-in-" + key, fullOutput.toString());
    }

    @Test
    void jsonOfLivenessCommandWithAtOptionMatchesGoldenFile() throws IOException {
        run("liveness lock:goes-nowhere --workers 1 --trace TMP/lasso.itf.json");
        assertMatchesFile(
                "liveness-at",
                run("liveness lock:goes-nowhere --at TMP/lasso.itf.json --format json"));
    }

    @Test
    void eventLogMatchesGoldenFile() throws IOException {
        run("check lock:ignores-epochs --workers 1 --trace TMP/bug.itf.json");
        run("reduce TMP/bug.itf.json --seed 1 --events TMP/events.jsonl");
        assertEqualsFile("event-log", Files.readString(folder.resolve("events.jsonl")));
    }

    @Test
    void gradeAndGradescopeResultsMatchGoldenFiles() throws IOException {
        var grade = run("grade ../course/lock IN/steps --gradescope TMP/out.json --format json");
        assertMatchesFile("grade", grade);
        assertMatchesFile("gradescope", Files.readString(folder.resolve("out.json")).strip());
    }

    @Test
    void jsonOfLoadingTimeoutsMatchesGoldenFiles() throws IOException {
        var elapsed = Duration.ofSeconds(1);
        assertMatchesFile(
                "induct-timeout",
                Json.serialize(InductionJson.ofUndecided("lock", "timed out", elapsed)));
        assertMatchesFile(
                "infer-timeout",
                Json.serialize(InferenceJson.ofUndecided("lock", "timed out", elapsed)));
    }

    /// It has no golden file, because it lists every exported file and proof obligation.
    @Tag("extended")
    @Test
    void jsonOfAnExportConformsToItsSchema() {
        var output = run("generate lock --set hosts=2 --out TMP/lock --workers 1 --format json");
        assertTrue(JsonParser.parseString(output).getAsJsonObject().has("codeProof"), output);
        Schemas.assertConforms("generate", output);
    }

    /// Runs a command, and returns its standard output.
    private String run(String command) {
        var arguments =
                Splitter.on(' ')
                        .splitToStream(command)
                        .map(it -> it.replace("IN", INPUTS).replace("TMP", folder.toString()))
                        .toArray(String[]::new);
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var _ =
                Main.run(
                        arguments,
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8));
        assertFalse(out.size() == 0, () -> err.toString(UTF_8));
        return out.toString(UTF_8).strip();
    }

    /// Asserts that the JSON object in `output` matches the named file of expected output,
    /// which has one line for each top-level key.
    private void assertMatchesFile(String name, String output) throws IOException {
        var json = JsonParser.parseString(output).getAsJsonObject();
        assertEquals(json.toString(), output, "expected compact JSON without duplicate keys");
        var lines =
                json.entrySet().stream()
                        .map(entry -> '"' + entry.getKey() + "\":" + entry.getValue())
                        .collect(Collectors.joining(",\n", "{\n", "\n}\n"));
        assertEqualsFile(name, normalize(lines));
    }

    private static void assertEqualsFile(String name, String actual) throws IOException {
        var file = Path.of(RESOURCES, "expected", name + ".txt");
        if (Boolean.getBoolean("reports.update")) {
            Files.writeString(file, actual);
        }
        assertEquals(Files.readString(file).replace("\r\n", "\n"), actual);
    }

    /// Replaces paths, versions and measurements in the JSON with placeholders, so that it is
    /// the same in every run. Integers and decimals get different placeholders.
    private String normalize(String json) {
        return json.replace(folder.toString().replace("\\", "\\\\"), "TMP")
                .replace("\\\\", "/")
                .replace(Path.of("").toAbsolutePath().toString().replace('\\', '/') + "/", "")
                .replace(INPUTS, "IN")
                .replaceAll("(\"version\":\"|Created by \\w+ )(?!2\\.1\\.0)[^\"]+", "$1<version>")
                .replaceAll("\\[I@\\p{XDigit}+", "<array>")
                .replaceAll("\\d+(,\"premises\")", "<integer>$1")
                .replaceAll("(\"seconds\":)\\d+\\.\\d+", "$1<decimal>")
                .replaceAll(
                        "(\"(\\w+Bytes|hostSteps|comparisons|solverCalls|problems|execution_time)\":)\\d+",
                        "$1<integer>");
    }
}
