package dev.ironwright.launcher;

import static dev.ironwright.launcher.cli.common.ExitCode.DEADLOCK;
import static dev.ironwright.launcher.cli.common.ExitCode.LIMIT;
import static dev.ironwright.launcher.cli.common.ExitCode.NOT_INDUCTIVE;
import static dev.ironwright.launcher.cli.common.ExitCode.NOT_LIVE;
import static dev.ironwright.launcher.cli.common.ExitCode.OK;
import static dev.ironwright.launcher.cli.common.ExitCode.UNREACHED;
import static dev.ironwright.launcher.cli.common.ExitCode.UNREFINED;
import static dev.ironwright.launcher.cli.common.ExitCode.VIOLATED;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Sets;

import dev.ironwright.launcher.ModelCorpus.Entry;
import dev.ironwright.launcher.cli.CommandDispatcher;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OptionSpecs;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs every command that takes a model on every model of the [ModelCorpus]. A command must give
/// a result, or a rejection that the table in `docs/guarantees.md` lists for it.
///
/// `-Dtests.only=REGEX` selects models by name, and `-Dtests.commands=REGEX` selects commands.
class CommandMatrixTest {
    private static final Set<ExitCode> VERDICTS =
            Set.of(OK, DEADLOCK, VIOLATED, NOT_LIVE, UNREFINED, UNREACHED, LIMIT);

    private static final Set<ExitCode> PROOF_VERDICTS = Set.of(OK, VIOLATED, NOT_INDUCTIVE, LIMIT);

    /// A command line with the placeholders of [ModelSession], and the exit codes of its results.
    private record Row(String commandLine, Set<ExitCode> results) {
        String command() {
            return commandLine.substring(0, commandLine.indexOf(' '));
        }
    }

    /// A row may read the files that earlier rows wrote.
    private static final List<Row> ROWS =
            List.of(
                    new Row("check MODEL --workers 1 --max-states 2000", VERDICTS),
                    new Row("check MODEL --search symbolic --max-time TIME", VERDICTS),
                    new Row("check MODEL --workers 1 --max-states 5 --checkpoint @saved", VERDICTS),
                    new Row("resume @saved --workers 1 --max-states 200", VERDICTS),
                    new Row("liveness MODEL --workers 1 --max-states 500", VERDICTS),
                    new Row("simulate MODEL --seed 1 --walks 3 --max-depth 20", VERDICTS),
                    new Row("estimate MODEL --workers 1 --max-time TIME", Set.of(OK)),
                    new Row("mutate MODEL --workers 1 --limit 2 --max-states 200", VERDICTS),
                    new Row("induct MODEL --workers 1 --max-time TIME", PROOF_VERDICTS),
                    new Row("infer MODEL --workers 1 --max-time TIME", PROOF_VERDICTS),
                    new Row("prove MODEL --max-time TIME", Set.of(OK, NOT_INDUCTIVE, LIMIT)),
                    new Row("states MODEL --workers 1 --max-states 200", Set.of(OK, LIMIT)),
                    new Row("trace @walk.itf.json MODEL", Set.of(OK)),
                    new Row("reduce @walk.itf.json MODEL", Set.of(OK)),
                    new Row("scenario @walk.scenario", Set.of(OK)),
                    new Row("generate MODEL --workers 1 --max-states 500 --out @code", VERDICTS),
                    new Row("window MODEL", VERDICTS),
                    new Row("run MODEL --in-memory --for 1s --log @steps", Set.of(OK)),
                    new Row("cluster MODEL status", Set.of(OK)),
                    new Row("conform @steps MODEL", Set.of(OK, VIOLATED, UNREFINED, LIMIT)));

    /// `LabsTest` grades every handout and reference solution.
    private static final Set<String> COMMANDS_WITHOUT_MODEL =
            Set.of("list", "new", "grade", "course", "completion", "manual");

    private static final Pattern CODE_SPAN = Pattern.compile("`([^`]+)`");

    /// A row of the table of rejections: its commands, and the texts that identify the message.
    record Rejection(List<String> commands, List<String> messages) {
        boolean matches(String command, Run run) {
            return run.exit() == ExitCode.OPTIONS.number()
                    && commands.contains(command)
                    && messages.stream().anyMatch(run.unwrappedErr()::contains);
        }
    }

    @TempDir Path folder;

    @Test
    void everyCommandThatTakesAModelIsCoveredByTheTestMatrix() {
        var testedCommands = ROWS.stream().map(Row::command).collect(Collectors.toSet());
        assertEquals(
                COMMANDS_WITHOUT_MODEL,
                Sets.difference(Set.copyOf(CommandDispatcher.commandNames()), testedCommands));
        for (var command : COMMANDS_WITHOUT_MODEL) {
            assertFalse(
                    CommandDispatcher.commandSpecOf(command).positionalParameters().stream()
                            .anyMatch(parameter ->
                                    parameter.paramLabel().equals(OptionSpecs.MODEL_LABEL)),
                    command);
        }
    }

    @Test
    void rejectionCountsAsExpectedOnlyIfItIsDocumentedForThatCommand() throws IOException {
        var rejections = documentedRejections();
        rejections.forEach(
                it -> assertTrue(CommandDispatcher.commandNames().containsAll(it.commands())));
        var sharedVariables = Run.of("generate", "peterson", "--out", folder.toString());
        var unknownBound = Run.of("generate", "lock", "--out", folder.toString(), "--set", "x=1");
        assertTrue(rejections.stream().anyMatch(it -> it.matches("generate", sharedVariables)));
        assertFalse(rejections.stream().anyMatch(it -> it.matches("check", sharedVariables)));
        assertFalse(rejections.stream().anyMatch(it -> it.matches("generate", unknownBound)));
    }

    static Stream<Entry> slice() throws IOException {
        return ModelCorpus.entries().stream().filter(it -> it.name().equals("handout lock"));
    }

    static Stream<Entry> selectedModels() throws IOException {
        var names = Pattern.compile(System.getProperty("tests.only", ""));
        return ModelCorpus.entries().stream().filter(it -> names.matcher(it.name()).find());
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("slice")
    void everyCommandRunsOnLabStarterCodeOrRejectsItAsDocumented(Entry model) throws IOException {
        assertEveryCommandHandles(model);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("selectedModels")
    void everyCommandRunsOnEveryModelOrRejectsItAsDocumented(Entry model) throws IOException {
        assertEveryCommandHandles(model);
    }

    @Tag("extended")
    @Test
    void serversOfARoleNamedClientConnectToTheOthers() throws IOException {
        var session = new ModelSession("single-copy-register", folder);
        assertEquals(0, session.run("run MODEL --in-memory --for 1s").exit());
        var status = session.run("cluster MODEL status");
        assertEquals(0, status.exit(), status::out);
    }

    private void assertEveryCommandHandles(Entry model) throws IOException {
        var session = new ModelSession(model.writer().writeTo(folder), folder);
        assertEveryCommandHandles(model.name(), session, documentedRejections());
    }

    /// Asserts that each command gives a result, or one of these rejections.
    static void assertEveryCommandHandles(
            String model, ModelSession session, List<Rejection> rejections) throws IOException {
        var summary = new StringBuilder(model + ":");
        var failures = new ArrayList<String>();
        for (var row : ROWS) {
            if (!row.command().matches(System.getProperty("tests.commands", ".*"))
                    || (row.command().equals("conform") && !session.hasRunServers())) {
                continue;
            }
            var stopwatch = Stopwatch.createStarted();
            var run = session.run(row.commandLine());
            summary.append(
                    " %s=%d (%d ms)"
                            .formatted(row.command(), run.exit(), stopwatch.elapsed().toMillis()));
            if (row.results().stream().noneMatch(result -> result.number() == run.exit())
                    && rejections.stream().noneMatch(it -> it.matches(row.command(), run))) {
                failures.add(
                        "%s exited with %d: %s %s"
                                .formatted(
                                        row.commandLine(),
                                        run.exit(),
                                        run.out().substring(Math.max(0, run.out().length() - 800)),
                                        run.err()));
            }
        }
        System.out.println(summary);
        failures.forEach(System.out::println);
        assertTrue(failures.isEmpty(), () -> model + "\n" + String.join("\n", failures));
    }

    private static List<Rejection> documentedRejections() throws IOException {
        return Files.readAllLines(ModelCorpus.ROOT.resolve("docs/guarantees.md")).stream()
                .dropWhile(line -> !line.equals("### Rejected models"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("| `"))
                .map(line -> Arrays.asList(line.split("\\|", -1)))
                .map(cells -> new Rejection(codeSpans(cells.get(1)), codeSpans(cells.get(3))))
                .toList();
    }

    private static List<String> codeSpans(String markdown) {
        return CODE_SPAN.matcher(markdown).results().map(span -> span.group(1)).toList();
    }
}
