package dev.ironwright.launcher;

import static dev.ironwright.launcher.ModelVersions.assertContains;
import static dev.ironwright.launcher.ModelVersions.compile;
import static dev.ironwright.launcher.ModelVersions.lease;
import static dev.ironwright.launcher.ModelVersions.project;
import static dev.ironwright.runtime.simulation.LeaseRun.ARBITER;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.simulation.Faults;
import dev.ironwright.runtime.simulation.Flaw;
import dev.ironwright.runtime.simulation.LeaseRun;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Runs a proved lease with wrong system clocks. As a control, the same servers get two leaders
/// with the clock of models that do not limit the skew.
class LeaseServersTest {

    @TempDir private static Path classes;
    private static HostCode exported;
    private static HostCode control;

    @BeforeAll
    static void compileServers() throws IOException {
        var project = project(lease());
        exported = compile(project, classes);
        control =
                compile(
                        project.withText(
                                "src/main/java/askedlease/AskedLeaseServer.java",
                                ModelVersions::withoutClockMethods),
                        classes);
    }

    @Test
    @Tag("integration")
    void crashesPartitionsAndPausesLeaveOneLeader() {
        var faults = new Faults(10, 10, true, 1000, 1000, 400, 0, 0, Flaw.NONE);
        for (int seed = 0; seed < 30; seed++) {
            var run = new LeaseRun(exported, Seeds.random(seed).nextLong(), faults);
            run.setClockError(ARBITER, 150);
            run.run(3000);
            run.endFaults();
            run.run(3000);
            run.cutOffLeader(3000);
            run.run(2000);
            run.pause(run.leader, 3000);
            run.pause(ARBITER, 3000);
            run.run(2000);
            assertHandsOver(run, false);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void smallCorrectionsOfAFastClockDoNotAddUp(boolean isControl) {
        var run = new LeaseRun(isControl ? control : exported, 1, Faults.NONE);
        for (int second = 0; second < 1800; second++) {
            // The clock gains 250 ppm, and is set back before it is 50 ms wrong.
            run.setClockError(ARBITER, second % 200 / 4);
            run.run(1000);
        }
        run.setClockError(ARBITER, 0);
        run.cutOffLeader(5000);
        assertHandsOver(run, isControl);
        assertEquals(List.of(), run.warnings);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("extended")
    void pastJumpHasNoLastingEffect(boolean isControl) {
        var run = new LeaseRun(isControl ? control : exported, 1, Faults.NONE);
        run.run(2000);
        run.setClockError(ARBITER, 60_000);
        run.run(1000);
        run.setClockError(ARBITER, 0);
        run.run(300_000);
        run.restart(ARBITER);
        run.run(120_000);
        run.overlapMillis = 0;
        run.handovers = 0;
        run.cutOffLeader(90_000);
        assertHandsOver(run, isControl);
        assertEquals(!isControl, run.warnings.toString().contains("ahead of the system clock"));
    }

    @ParameterizedTest
    @CsvSource({"100, false", "150, true"})
    @Tag("extended")
    void statedErrorIsSafeButALargerOneIsNot(int errorMillis, boolean overlaps) {
        var run = new LeaseRun(exported, 1, Faults.NONE);
        run.setClockError(ARBITER, errorMillis);
        run.setClockError(1, -errorMillis);
        run.setClockError(2, -errorMillis);
        for (int i = 0; i < 20; i++) {
            run.pause(1 + i % 2, 300 + 13L * i); // Moves the requests relative to the ticks.
            run.run(2000);
            run.cutOffLeader(2000);
        }
        assertHandsOver(run, overlaps);
    }

    @Test
    @Tag("extended")
    void simulatedClockJumpsStayWithinTheSkew() {
        var run = new LeaseRun(exported, 1, new Faults(0, 0, false, 0, 0, 0, 0, 50, Flaw.NONE));
        run.run(1000);
        run.cutOffLeader(3000);
        assertHandsOver(run, false);
        assertEquals(List.of(), run.warnings);
    }

    private static void assertHandsOver(LeaseRun run, boolean overlaps) {
        assertTrue(run.handovers > 0);
        assertEquals(
                overlaps, run.overlapMillis > 0, "two leaders for " + run.overlapMillis + " ms");
    }

    @Test
    @Tag("extended")
    void journalThatIsAheadReplaysAndWaitsForTheSystemClock(@TempDir Path data) throws IOException {
        assertEquals(control.codeDigest(), exported.codeDigest());
        try (var cluster = new SteppedCluster(data, control, LeaseRun.SERVERS, 1)) {
            cluster.start(control, Map.of());
            cluster.now -= 5000;
            cluster.run(110);
            var until = cluster.field("until");
            cluster.kill();

            cluster.start(exported, Map.of());
            cluster.run(400);
            assertEquals(until, cluster.field("until"));
            assertContains("suspended: host time is", cluster.reports());
            cluster.run(200);
            assertNotEquals(until, cluster.field("until"));
        }
    }

    @Test
    @Tag("extended")
    void serversOfDifferentYearsAgreeOnAnEpoch(@TempDir Path data) throws IOException {
        try (var cluster = new SteppedCluster(data, exported, LeaseRun.SERVERS, 1)) {
            cluster.now = Instant.parse("2040-12-31T23:59:59Z").toEpochMilli();
            cluster.startAlone(1, exported, Map.of());
            cluster.run(100);
            cluster.start(exported, Map.of());
            cluster.run(400);
            cluster.kill(2);
            cluster.run(300);
            // Only the server that proposed 2040 can hold the lease now.
            long margin = ticksOf(cluster, "until") - ticksOf(cluster, "stepDown");
            assertTrue(margin >= 2 && margin <= 4, margin + " ticks");
            assertContains("server0", cluster.field("leader").toString());
            assertFalse(cluster.reports().contains("rejected"), cluster::reports);
        }
    }

    private static long ticksOf(SteppedCluster cluster, String field) {
        return cluster.field(field).stream()
                .filter(Objects::nonNull)
                .mapToLong(Long::parseLong)
                .max()
                .orElseThrow();
    }

    @Test
    @Tag("extended")
    void operatorResetsAWrongTimeThatWasRead(@TempDir Path data) throws IOException {
        try (var cluster = new SteppedCluster(data, exported, LeaseRun.SERVERS, 1)) {
            long slipMillis = Duration.ofDays(1000).toMillis();
            cluster.start(exported, Map.of());
            cluster.run(100);
            cluster.stop();
            cluster.now += slipMillis;
            cluster.start(exported, Map.of());
            cluster.run(100);
            cluster.kill();
            long wrongEnd =
                    (cluster.now - Instant.parse("2027-01-01T00:00:00Z").toEpochMilli()) / 100;
            cluster.now -= slipMillis;
            cluster.start(exported, Map.of());
            cluster.run(100);
            assertTrue(ticksOf(cluster, "until") > wrongEnd);
            assertContains("create the file reset-clock", cluster.reports());
            cluster.kill();

            var request = Files.createFile(data.resolve("arbiter0/reset-clock"));
            cluster.start(exported, Map.of());
            cluster.run(200);
            assertTrue(ticksOf(cluster, "until") < wrongEnd);
            assertFalse(Files.exists(request));
        }
    }

    @Test
    @Tag("extended")
    void leaseIsGrantedAgainInALaterEpoch(@TempDir Path data) throws IOException {
        var next =
                compile(
                        project(
                                lease(
                                        "public final class",
                                        "@ClockEpoch(2033) public final class",
                                        "until",
                                        "end",
                                        "stepDown",
                                        "lastsTo",
                                        "int end)",
                                        "int until, @Default(\"0\") int end)",
                                        "covers(int until, @Default(\"0\") int",
                                        "covers(int",
                                        "int lastsTo)",
                                        "int stepDown, @Default(\"0\") int lastsTo)",
                                        "empty(), 0",
                                        "empty(), 0, 0",
                                        "asker, end",
                                        "asker, 0, end",
                                        "new Lease(",
                                        "new Lease(0, ",
                                        "new Server(",
                                        "new Server(0, ")),
                        classes);
        try (var cluster = new SteppedCluster(data, exported, LeaseRun.SERVERS, 1)) {
            cluster.start(exported, Map.of());
            cluster.run(100);
            cluster.stop();
            cluster.now = Instant.parse("2033-09-30T23:59:59Z").toEpochMilli();
            cluster.start(exported, Map.of());
            cluster.run(300);
            cluster.stop();
            cluster.start(next, Map.of());
            cluster.run(100);

            long tick = (cluster.now - Instant.parse("2033-01-01T00:00:00Z").toEpochMilli()) / 100;
            var ticksLeft =
                    cluster.field("lastsTo").stream()
                            .skip(1)
                            .map(it -> Long.parseLong(it) - tick)
                            .filter(it -> it > 0)
                            .toList();
            assertEquals(1, ticksLeft.size());
            assertTrue(ticksLeft.getFirst() <= 8, ticksLeft::toString);
        }
    }
}
