package dev.ironwright.launcher;

import static dev.ironwright.launcher.ModelVersions.assertContains;
import static dev.ironwright.launcher.ModelVersions.edited;
import static dev.ironwright.launcher.ModelVersions.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/// Tests when `generate` reports that a proof with a limited skew covers the servers.
class ExportedLeaseTest {

    @TempDir private Path folder;

    private Path exported(String path) {
        return folder.resolve("out").resolve(path);
    }

    private Run generate(String source, String... options) throws IOException {
        var file = Files.writeString(folder.resolve("AskedLease.java"), source);
        var words =
                new ArrayList<>(
                        List.of("generate", file.toString(), "--out", exported("").toString()));
        words.addAll(List.of("--keep", "--no-lemma-search", "--no-simulation"));
        words.addAll(List.of(options));
        return Run.of(words.toArray(String[]::new));
    }

    private void assertGap(String reason, String source) throws IOException {
        var run = generate(source, "--require", "proved", "--format", "json");
        var claim = ExportedClaimsTest.claimOf(run, "OneLeader");
        assertEquals(19, run.exit(), run::toString);
        assertFalse(claim.get("coversServers").getAsBoolean());
        assertContains(reason, claim.toString());
    }

    @Test
    @Tag("extended")
    void conditionFollowsTheConfigurationUntilTheClockIsEdited() throws IOException {
        var condition = "every server's system clock has always been within %s ms of true time";
        var run = generate(lease(), "--require", "proved");
        assertEquals(0, run.exit(), run::toString);
        assertContains(condition.formatted(100), run.out().replaceAll("\\s+", " "));
        var readme = Files.readString(exported("README.md"));
        assertContains("| yes, if " + condition.formatted(100), readme);
        assertContains("still need fencing", readme);

        Files.writeString(exported("cluster.conf"), "set.skew = 5\n", StandardOpenOption.APPEND);
        var server = exported("src/main/java/askedlease/AskedLeaseServer.java");
        var serverText = Files.readString(server);
        Files.writeString(server, serverText + "// A harmless edit.\n");
        var configured = generate(lease(), "--require", "proved", "--format", "json");
        assertContains(
                condition.formatted(250),
                ExportedClaimsTest.claimOf(configured, "OneLeader").toString());

        Files.writeString(server, ModelVersions.withoutClockMethods(serverText));
        assertGap("the edited AskedLeaseServer.java", lease());

        Files.writeString(server, serverText);
        Files.writeString(
                exported("src/main/runtime/dev/ironwright/runtime/HostLoop.java"),
                "// Edited.\n",
                StandardOpenOption.APPEND);
        assertGap("the edited HostLoop.java", lease());
    }

    @Test
    @Tag("long")
    void constantSkewIsCoveredButASearchBoundIsNot() throws IOException {
        var run =
                generate(
                        lease("clocks(4, bounds.parameters.skew)", "clocks(4, 1)"),
                        "--require",
                        "proved",
                        "--format",
                        "json");
        assertContains("within 50 ms", ExportedClaimsTest.claimOf(run, "OneLeader").toString());
        assertGap(
                "the skew is not a setting of the servers",
                lease(
                        "bounds.parameters.skew)\n                .over",
                        "bounds.drift).over",
                        "int servers, Parameters parameters) {}",
                        "int servers, @Default(\"1\") @Range(min = 1) int drift, Parameters"
                                + " parameters) { Bounds { if (drift > parameters.skew) throw new"
                                + " IllegalArgumentException(); } }"));
    }

    @Test
    @Tag("integration")
    void claimAboutCrashesIsNotCovered() throws IOException {
        assertGap(
                "the search used other settings",
                lease("return one.id()", "return !time.isUp(one.id()) || one.id()"));
    }

    @Test
    @Tag("extended")
    void missingServersAreExplained() throws IOException {
        assertGap(
                "Request has no timer to configure",
                lease("record Request()", "record Request(Clock now)"));
    }

    @Test
    @Tag("long")
    void millisecondsAreNotCovered() throws IOException {
        assertGap(
                "Lead reads a real clock with @Now",
                lease(
                        "Lead(Parameters",
                        "Lead(@Now long time, Parameters",
                        "Parameters parameters) {}",
                        "Parameters parameters) { java.util.List<Long> times() { return"
                                + " java.util.List.of(0L); } }"));
    }

    @Test
    @Tag("long")
    void clocksOfClientsAreNotCovered() throws IOException {
        var service =
                lease(
                        "record Ask()",
                        """
                        record User() {}
                        record Get(long id, String text) implements Message {}
                        record Got(long id, String text) implements Message {}
                        record Wait() implements HostAction<User> {
                            public Outcome<User> step(User self, Local at) { return stay(); }
                        }
                        record Ask()
                        """,
                        ".mayStop()",
                        ".mayStop().hosts(User.class, 1, _ -> Outcome.to(new"
                                + " User())).clients(User.class, Get.class, Got.class)");
        assertGap("the claim may read a client's clock", service);
        assertGap("Wait reads a client's clock", edited(service, "Wait()", "Wait(Clock now)"));
    }

    @Test
    @Tag("long")
    void timeBoundIsNotCovered() throws IOException {
        var source =
                lease(
                        "public final class",
                        "@Theorem({AskedLease.OneLeader.class, AskedLease.EndsSoon.class}) public"
                                + " final class",
                        "record Ask()",
                        """
                        @Assumed("steps are prompt")
                        record Prompt() implements Timely {
                            public int period() { return 1; }
                            public int delay() { return 1; }
                        }
                        @ProofOnly @Proof(uses = Prompt.class)
                        record EndsSoon(At<Arbiter> arbiter, Environment time, Bounds bounds) implements Timed {
                            public boolean holds() {
                                return arbiter.state().until <= time.clock(arbiter.id()).tick() + bounds.parameters.length;
                            }
                        }
                        record Ask()
                        """);
        var run = generate(source, "--liveness", "--format", "json");
        var claim = ExportedClaimsTest.claimOf(run, "EndsSoon");
        assertFalse(claim.get("coversServers").getAsBoolean());
        assertContains("servers guarantee no time bounds", claim.toString());
    }
}
