package dev.ironwright.launcher;

import static dev.ironwright.launcher.BankCluster.await;
import static dev.ironwright.launcher.ModelVersions.assertContains;
import static dev.ironwright.launcher.ModelVersions.assertRejectedWithoutChanges;
import static dev.ironwright.launcher.ModelVersions.compile;
import static dev.ironwright.launcher.ModelVersions.edited;
import static dev.ironwright.launcher.ModelVersions.project;
import static dev.ironwright.launcher.ModelVersions.todo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.generator.GenerationException;
import dev.ironwright.protocols.generator.UpgradePreview;
import dev.ironwright.runtime.EmbeddedNode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.simulation.TrialRun;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// Tests the end of the servers' ticks, and the upgrade that continues after it.
@Tag("extended")
class ClockEpochTest {

    /// The end for a cluster that is created in 2027.
    private static final long END = Instant.parse("2033-10-01T00:00:00Z").toEpochMilli();

    @TempDir private Path folder;

    /// Returns a model that stores the tick of each task.
    private static String stampedTasks() throws IOException {
        return todo(
                "Task(String text)",
                "Task(String text, int at)",
                "Serve()",
                "Serve(Clock now)",
                "Task(it.text)",
                "Task(it.text, now.tick())",
                ".mayStop()",
                ".mayStop().clocks(2)");
    }

    private static String withEpoch(int year, String source) {
        return edited(source, "public final class", "@ClockEpoch(" + year + ") public final class");
    }

    @Test
    void acknowledgedWritesSurviveTheEndAndACrash() throws IOException {
        var first = compile(project(stampedTasks()), folder);
        var onlyAnnotated = withEpoch(2034, stampedTasks());
        var careless = compile(project(onlyAnnotated), folder);
        var next =
                compile(
                        project(
                                edited(
                                        onlyAnnotated,
                                        "int at)",
                                        "int at, @Default(\"0\") int since)",
                                        "now.tick())",
                                        "0, now.tick())")),
                        folder);
        var data = folder.resolve("data");
        try (var cluster = new SteppedCluster(data, first, 1)) {
            cluster.start(first, Map.of());
            assertContains("tasks=1", cluster.ask("Append early"));
            while (cluster.now < END - 10_000) {
                cluster.now = Math.min(END - 10_000, cluster.now + Duration.ofDays(300).toMillis());
                cluster.run(1);
            }
            assertContains("tasks=2", cluster.ask("Append before"));
            assertContains("ticks end on 2033-10-01", cluster.reports());
            cluster.now = END;
            var unanswered = assertThrows(AssertionError.class, () -> cluster.ask("Append late"));
            assertContains("ticks ended on 2033-10-01", unanswered.getMessage());
            cluster.kill();

            cluster.start(first, Map.of());
            cluster.stop();
            assertRejectedWithoutChanges(
                    "earlier ticks: Task.at.", data, () -> cluster.start(careless, Map.of()));
        }
        try (var cluster = new SteppedCluster(data, next, 1, 8)) {
            cluster.now = Instant.parse("2034-01-01T00:01:40Z").toEpochMilli();
            cluster.start(next, Map.of());
            assertContains("tasks=3", cluster.ask("Append after"));
            cluster.kill();
            cluster.start(next, Map.of());
            var tasks = cluster.field("tasks").getFirst();
            assertTrue(tasks.matches(".*before.*since=0.*after.*since=100\\d\\b.*"), tasks);
            assertEquals("", cluster.reports());
        }
        assertNotEquals(first.codeDigest(), careless.codeDigest());
        var trial =
                TrialRun.run(next, List.of(new HostName("node", 0)), Map.of(), List.of("Count"));
        assertEquals(1, trial.answered());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Clock now     | clocks(2)    | true  | false
                    Clock now     | clocks(2, 2) | true  | true
                    @Now int now  | mayStop()    | true  | false
                    @Now long now | clocks(2, 1) | false | false
                    ''            | clocks(2, 1) | false | false
                    """)
    void onlyReadersOfTicksGetAnotherClock(
            String component, String setting, boolean ends, boolean limitsSkew) throws IOException {
        var project =
                project(
                        todo(
                                "Serve()",
                                "Serve(" + component + ")",
                                "mayStop()",
                                setting,
                                "int requests) {}",
                                component.contains("@Now")
                                        ? "int requests) { List<Integer> nows() { return"
                                                + " List.of(0); } }"
                                        : "int requests) {}"));
        var server = project.file("src/main/java/todo/TodoServer.java").orElseThrow().text();
        assertEquals(ends, server.contains("clockEpoch()"));
        assertEquals(limitsSkew, server.contains("limitsClockSkew()"));
        assertEquals(ends, project.file("README.md").orElseThrow().text().contains("ticks end"));
    }

    @Test
    void exportOverAnEarlierOneReportsTheNewEpoch() throws IOException {
        project(stampedTasks()).writeTo(folder);
        assertFalse(previewOf(stampedTasks()).effects().toString().contains("epoch"));

        var onlyAnnotated = withEpoch(2034, stampedTasks());
        assertContains(
                "from the default to 2034, but the stored types do not",
                previewOf(onlyAnnotated).warnings().getFirst());

        var next =
                previewOf(
                        edited(
                                onlyAnnotated,
                                "int at)",
                                "int at, @Default(\"0\") int since)",
                                "now.tick())",
                                "0, now.tick())"));
        assertEquals(List.of(), next.warnings());
        assertContains("from the default to 2034, and stored ticks", next.effects().getLast());
    }

    private UpgradePreview previewOf(String source) {
        return new UpgradePreview(folder, ModelVersions.load(source), project(source));
    }

    @Test
    void newClusterWorksInAnyYearAndKeepsItsEpoch() throws IOException {
        var code = compile(project(stampedTasks()), folder);
        try (var cluster = new SteppedCluster(folder.resolve("data"), code, 1)) {
            cluster.now = Instant.parse("2050-01-01T00:01:40Z").toEpochMilli();
            cluster.start(code, Map.of());
            cluster.ask("Append first");
            cluster.kill();
            cluster.now = Instant.parse("2051-01-01T00:00:00Z").toEpochMilli();
            cluster.start(code, Map.of());
            cluster.ask("Append second");
            var tasks = cluster.field("tasks").getFirst();
            assertTrue(tasks.matches(".*at=100\\d\\b.*at=31536000\\d\\b.*"), tasks);
            assertEquals("", cluster.reports());
        }
    }

    @Test
    void epochMustBeAYear() throws IOException {
        var source = withEpoch(32, stampedTasks());
        var error = assertThrows(GenerationException.class, () -> compile(project(source), folder));
        assertContains("@ClockEpoch(32) is not a year", error.getMessage());
    }

    @Test
    void suspendedEmbeddedNodeStartsAndReportsItsProblem() throws Exception {
        var code =
                BankCluster.compile(
                        folder,
                        source ->
                                withEpoch(9999, source)
                                        .replace("record Apply()", "record Apply(Clock now)")
                                        .replace("new Setup()", "new Setup().clocks(1)"));
        var view =
                new EmbeddedNode.View<>(
                        code, "node", host -> host.stateRecord().orElseThrow(), _ -> 0);
        var log = new CopyOnWriteArrayList<String>();
        try (var node =
                EmbeddedNode.start(
                        view, BankCluster.writeConfiguration(folder, 1), "node0", log::add)) {
            await(() -> node.health().problem().equals(Optional.of("ticks have not started")));
            assertFalse(node.leadership().isLeader());
            assertContains("ticks start on 9999-01-01", log.toString());
        }
    }
}
