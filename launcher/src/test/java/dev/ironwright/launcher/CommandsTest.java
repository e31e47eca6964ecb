package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;

import dev.ironwright.launcher.cli.CommandDispatcher;
import dev.ironwright.launcher.cli.common.ExitCode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.Stream;

/// Tests usage errors and the commands that run no search.
class CommandsTest {

    @Test
    void listsEveryModelWithItsBoundsBugsAndClaims() {
        var models = Run.of("list", "--format", "json").json().getAsJsonArray("models");
        var lock =
                models.asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .filter(model -> model.get("name").getAsString().equals("lock"))
                        .findFirst()
                        .orElseThrow();
        assertEquals(
                List.of("name", "summary", "bounds", "variants", "claims", "configurations"),
                List.copyOf(lock.keySet()));
        assertEquals(3, lock.getAsJsonObject("bounds").get("hosts").getAsInt());
        var variants = lock.getAsJsonArray("variants").asList().stream();
        assertTrue(variants.anyMatch(v -> v.getAsString().equals("lock:keeps-the-lock")));
        var claims = lock.getAsJsonArray("claims").asList().stream();
        assertTrue(claims.anyMatch(claim -> claim.getAsString().equals("MutualExclusion")));
    }

    @Test
    void listPrintsModelsAsTextByDefault() {
        var run = Run.of("list");
        assertEquals(0, run.exit());
        assertTrue(run.out().contains("two-phase-commit\n"), run.out());
        assertTrue(run.out().contains("    bugs "), run.out());
    }

    @Test
    void listShowsPassingVariantsAsConfigurationsRatherThanBugs() {
        var lines = Run.of("list").out().lines().toList();
        var lease = lines.subList(lines.indexOf("leader-lease"), lines.size());
        assertEquals(
                List.of("    configurations :in-time"),
                lease.stream().filter(line -> line.contains(":in-time")).limit(1).toList());
        var models = Run.of("list", "--format", "json").json().getAsJsonArray("models");
        var configurations = models.toString();
        assertTrue(configurations.contains("\"configurations\":[\"leader-lease:in-time\"]"));
    }

    @Test
    void listSeparatesCorrectVariantsFromBugs() {
        var lines = Run.of("list").out().lines().toList();
        assertTrue(lines.contains("    correct variants :stable-proposer"), lines::toString);
        assertEquals(1, lines.stream().filter(it -> it.contains(":stable-proposer")).count());
    }

    @Test
    void listCommandReportsAtLeastSixteenModels() {
        var models = Run.of("list", "--format", "json").json().getAsJsonArray("models");
        assertTrue(models.size() >= 16, "models=" + models.size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "window",
                "list",
                "new",
                "check",
                "simulate",
                "mutate",
                "trace",
                "reduce",
                "scenario",
                "grade",
                "generate",
                "completion",
                "manual"
            })
    void helpOfEveryCommandIncludesExamples(String command) {
        var run = Run.of(command, "--help");
        assertEquals(0, run.exit());
        assertTrue(run.out().startsWith("ironwright " + command), run.out());
        assertTrue(run.out().contains("Examples:"), run.out());
        assertEquals(run.out(), Run.of("help", command).out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    check | --workers  | N is from 1 to 1024         | 1025
                    check | --memory   | SIZE is from 256m to 65536g | 255m
                    check | --memory   | SIZE is from 256m to 65536g | 65537g
                    prove | --max-time | TIME is from 1ms to 8760h   | 8761h
                    """)
    void valueOutsideTheRangeInTheHelpIsRejected(
            String command, String option, String range, String value) {
        var description = CommandDispatcher.commandSpecOf(command).findOption(option).description();
        assertTrue(String.join(" ", description).contains(range), range);
        var run = Run.of(command, "lock", option, value);
        assertEquals(151, run.exit());
        assertTrue(run.err().contains(option), run.err());
    }

    @Test
    void helpOfACommandGivesItsDefaultsAndExitCodes() {
        var help = Run.of("states", "--help").out();
        assertTrue(help.contains("(default: text)"), help);
        assertTrue(help.matches("(?s).*Exit codes.*\\b78 +the search stopped.*Examples:.*"), help);
        var codes = Stream.of(ExitCode.values()).map(it -> String.valueOf(it.number())).toList();
        for (var name : CommandDispatcher.commandNames()) {
            var listed = CommandDispatcher.commandSpecOf(name).usageMessage().exitCodeList();
            assertTrue(codes.containsAll(listed.keySet()), name);
        }
    }

    @Test
    void helpListsEveryCommandOnceUnderItsTask() {
        var lines = Run.of("--help").out().lines().toList();
        for (var name : CommandDispatcher.commandNames()) {
            var prefix = "  " + name + " ";
            assertEquals(1, lines.stream().filter(line -> line.startsWith(prefix)).count(), name);
        }
        var listed =
                lines.stream()
                        .filter(line -> line.matches("  [a-z].*"))
                        .map(line -> line.strip().replaceFirst(" .*", ""));
        assertEquals(List.of("check", "prove", "generate"), listed.limit(3).toList());
    }

    @Test
    void helpListsCommandsAndExitCodes() {
        var run = Run.of("--help");
        assertEquals(0, run.exit());
        assertTrue(run.out().contains("  generate "), run.out());
        assertTrue(run.out().contains("   12  safety violation"), run.out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    chek lock                  | Did you mean ./ironwright check?
                    lock                       | Did you mean ./ironwright check lock?
                    paxos:forgets-vote         | Did you mean ./ironwright check paxos:forgets-vote?
                    vote-carried-over          | Did you mean ./ironwright scenario vote-carried-over?
                    Mine.java                  | Did you mean ./ironwright check Mine.java?
                    check lock --worker 2      | Did you mean --workers?
                    check lock --exspect holds | Did you mean --expect?
                    --workers 2                | expected a command before the option
                    check lock paxos           | too many arguments for check: paxos
                    check                      | MODEL
                    generate lock --out        | --out
                    completion tcsh            | one of [bash, zsh, fish]
                    """)
    void invalidCommandLineIsRejectedWithASuggestion(String line, String advice) {
        var run = Run.of(line.split(" "));
        assertEquals(151, run.exit());
        assertEquals("", run.out());
        assertTrue(run.unwrappedErr().contains(advice), run.err());
    }

    @Test
    void missingDisplaySuggestsHeadlessCommands() {
        var run = Run.of();
        assertEquals(153, run.exit());
        assertTrue(run.unwrappedErr().contains("There is no display"), run.err());
        assertTrue(run.unwrappedErr().contains("./ironwright check two-phase-commit"), run.err());
    }

    /// Text that roff would interpret as a request must be escaped.
    @Test
    void manPageHasSectionsForTheCheckRunAndManualCommands() {
        var run = Run.of("manual");
        assertEquals(0, run.exit());
        for (var name : List.of("check", "run", "manual")) {
            assertTrue(run.out().lines().anyMatch((".SS " + name)::equals), run.out());
        }
        assertTrue(run.out().contains("\\-\\-network"), run.out());
    }

    @ParameterizedTest
    @CsvSource({
        "bash, complete -F",
        "zsh, compdef _ironwright ironwright",
        "fish, complete -c ironwright"
    })
    void shellCompletionProposesModelsAndTheirSeededBugs(String shell, String line) {
        var run = Run.of("completion", shell);
        assertEquals(0, run.exit());
        assertTrue(run.out().contains(line), run.out());
        assertTrue(run.out().contains("paxos:forgets-vote"), run.out());
        assertTrue(run.out().contains("--max-states") || run.out().contains("-l max-states"));
    }
}
