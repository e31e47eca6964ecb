package dev.ironwright.launcher;

import static dev.ironwright.launcher.ModelVersions.assertContains;
import static dev.ironwright.launcher.ModelVersions.edited;
import static dev.ironwright.launcher.ModelVersions.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ironwright.runtime.HostCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Operates a protocol that has ordered links and a spare, and needs no majority.
@Tag("extended")
class PrimaryBackupTest {

    private static final String MIRROR =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            @Replicated(Mirror.Rules.class)
            public final class Mirror implements Protocol<Mirror.Bounds> {
                record Bounds() {}
                record Node(long applied, int total) {}
                record User(long sent) {}
                sealed interface Request extends Message {}
                record Add(long id, int amount) implements Request {}
                record Feed(long id, long applied) implements Request {}
                record Total(long id, int total) implements Message {}
                record Copy(Node state, HostId user, long id) implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Node.class, 3, _ -> Outcome.to(new Node(0, 0)))
                            .hosts(User.class, 1, _ -> Outcome.to(new User(0)))
                            .clients(User.class, Request.class, Total.class)
                            .over(Network.ORDERED)
                            .mayStop();
                }

                record OnAdd() implements Receive<Node, Add> {
                    public Outcome<Node> step(Node self, Packet<Add> in, Local at) {
                        if (at.index() != 0) return stay();
                        var next = new Node(self.applied + 1, self.total + in.message().amount);
                        return to(next).send(at.next(), new Copy(next, in.source(), in.message().id));
                    }
                }

                /// Moves the spare to a log entry.
                record OnFeed() implements Receive<Node, Feed> {
                    public Outcome<Node> step(Node self, Packet<Feed> in, Local at) {
                        if (at.index() != 0) return stay();
                        var state = new Node(in.message().applied, self.total);
                        return to(self)
                                .send(at.role().get(2), new Copy(state, in.source(), 0))
                                .send(in.source(), new Total(in.message().id, self.total));
                    }
                }

                record OnCopy() implements Receive<Node, Copy> {
                    public Outcome<Node> step(Node self, Packet<Copy> in, Local at) {
                        var copy = in.message();
                        return to(copy.state).send(copy.user, new Total(copy.id, copy.state.total));
                    }
                }

                interface Rules {
                    static boolean isLeader(Node node, Local at) { return at.index() == 0; }
                    static long appliedIndex(Node node) { return node.applied(); }
                }
            }
            """;

    private static final String[] CAPPED = {
        "self.total + in.message().amount", "self.total + Math.min(100, in.message().amount)"
    };

    /// The user repeats its request, and the primary discards the first that it receives.
    private static final String[] RETRYING = {
        "interface Rules {",
        """
        record Ask() implements HostAction<User> {
            public Outcome<User> step(User self, Local at) {
                return to(self).broadcast(at.hosts(Node.class), new Add(1, 1));
            }
        }
        interface Rules {
        """,
        "var next =",
        "if (self.total == 0) return to(new Node(0, 10)); var next ="
    };

    private static final Map<String, HostCode> CODE_BY_SOURCE = new HashMap<>();

    @TempDir private static Path classes;
    @TempDir private Path folder;

    private OperatedCluster cluster(String... replacements) throws Exception {
        return new OperatedCluster(folder, code(edited(MIRROR, replacements)), 3, Map.of());
    }

    private static HostCode code(String source) throws IOException {
        if (!CODE_BY_SOURCE.containsKey(source)) {
            CODE_BY_SOURCE.put(source, ModelVersions.compile(project(source), classes));
        }
        return CODE_BY_SOURCE.get(source);
    }

    private static void awaitStatus(OperatedCluster cluster, String text) throws Exception {
        OperatedCluster.await(text, () -> cluster.run("status").contains(text));
    }

    private void applyTwoEntriesWithoutTheSpare() throws Exception {
        try (var cluster = cluster()) {
            cluster.start(0, 1, 2);
            cluster.run("request", "Add 1");
            cluster.run("request", "Add 2");
            awaitStatus(cluster, " spare ");
        }
    }

    @Test
    void spareSurvivesAnUpgradeAndJoinsWithACopy() throws Exception {
        applyTwoEntriesWithoutTheSpare();
        try (var cluster = cluster(CAPPED)) {
            cluster.start(0, 1, 2);
            cluster.awaitHealthy();
            assertContains("total=3", cluster.run("request", "Feed 2"));
            OperatedCluster.await("the copy", () -> !cluster.run("status").contains(" spare "));
            cluster.awaitHealthy();
            assertEquals(0, cluster.status().getAsJsonObject("lag").get("node2").getAsInt());
        }
    }

    @Test
    void spareDoesNotExecuteAnEntryFromBeforeTheUpgrade() throws Exception {
        applyTwoEntriesWithoutTheSpare();
        try (var cluster = cluster(CAPPED)) {
            cluster.start(0, 1, 2);
            cluster.awaitHealthy();
            var failure = cluster.running.get(2).failure();
            cluster.run("request", "Feed 1");
            assertContains("execute log entry 1", failure.get(2, TimeUnit.MINUTES).toString());
        }
    }

    @Test
    void serverThatWasDownIsNotTakenForASpare() throws Exception {
        try (var cluster = cluster()) {
            cluster.start(0, 1, 2);
            cluster.awaitHealthy();
            cluster.stop(2);
            cluster.run("request", "Add 1");
        }
        try (var cluster = cluster(CAPPED)) {
            cluster.start(0, 1, 2);
            awaitStatus(cluster, "upgraded at another state");
        }
    }

    @Test
    void upgradedMajorityWaitsForTheReplicaThatMayHaveExecutedMore() throws Exception {
        var earlier = code(MIRROR);
        var later = code(edited(MIRROR, CAPPED));
        try (var cluster = new SteppedCluster(folder, earlier, 3)) {
            cluster.start(earlier, Map.of());
            cluster.stop(1);
            assertEquals(Optional.empty(), cluster.tryAsk("Add 500", 5));
            cluster.stop();

            cluster.startWithout(0, later, Map.of());
            assertContains("waiting for node0", cluster.reports());
            cluster.switchClient(later, 8);
            cluster.start(later, Map.of());
            assertContains("node0 is rejected: it was upgraded at another", cluster.reports());
            assertEquals(Optional.empty(), cluster.tryAsk("Add 1", 5));
            assertEquals(
                    List.of("0", "0", "500"), cluster.field("total"), "no server has taken a step");

            cluster.stop();
            cluster.start(earlier, Map.of());
            cluster.run(200);
            assertEquals(List.of("500", "500", "0"), cluster.field("total"));
        }
    }

    @Test
    void lostServerIsReplacedAfterTheUpgradeThatItsMessageAdvises() throws Exception {
        try (var cluster = cluster()) {
            cluster.start(0, 1, 2);
            cluster.run("request", "Add 3");
            awaitStatus(cluster, " spare ");
            cluster.loseDisk(1);
            var error =
                    assertThrows(IllegalArgumentException.class, () -> cluster.run("replace", "1"));
            assertContains("Add that method, upgrade the other servers", error.getMessage());
        }
        try (var cluster =
                cluster(
                        "interface Rules {",
                        "interface Rules { static Optional<Node> rebuild(Node initial, Map<HostId,"
                                + " Node> others, Local at) { return Optional.of(initial); }")) {
            cluster.start(0, 2);
            assertContains("rebuild has computed the state", cluster.run("replace", "1"));
            cluster.start(1);
            assertContains("total=7", cluster.run("request", "Add 4"));
            cluster.awaitHealthy();
        }
    }

    @Test
    void dataSurvivesWhenSessionsComeAndGo() throws Exception {
        var retries = new String[] {".mayStop()", ".handlingRetries().mayStop()"};
        int total = 0;
        for (var change : List.of(new String[0], retries, new String[0])) {
            try (var cluster = cluster(change)) {
                cluster.start(0, 1, 2);
                assertContains("total=" + ++total, cluster.run("request", "Add 1"));
                awaitStatus(cluster, " spare ");
                cluster.awaitHealthy();
            }
        }
    }

    @Test
    void retryOfTheModelsClientReachesAServerThatDiscardedTheRequest() throws Exception {
        try (var cluster = cluster(RETRYING)) {
            cluster.start(0, 1, 2);
            assertContains("total=11", cluster.run("request", "Add 1"));
        }
    }

    @Test
    void deliveringRetriesKeepsTheCodeDigest() throws Exception {
        var current = project(edited(MIRROR, RETRYING));
        var earlier =
                current.withText(
                        "src/main/java/mirror/MirrorServer.java",
                        text ->
                                text.replaceFirst(
                                        "(?s)@Override\\s+public boolean"
                                                + " repeatsRequest.*?(?=@Override)",
                                        ""));
        assertNotEquals(current, earlier);
        assertEquals(
                ModelVersions.compile(earlier, classes).codeDigest(),
                code(edited(MIRROR, RETRYING)).codeDigest());
    }

    @Test
    void longerHostListIsNamedAsTheProblem() throws Exception {
        try (var cluster = cluster()) {
            cluster.start(0);
        }
        try (var cluster = new OperatedCluster(folder, code(MIRROR), 4, Map.of())) {
            assertContains(
                    "The list is fixed",
                    assertThrows(IOException.class, () -> cluster.start(0)).getMessage());
        }
    }

    @Test
    void statusNamesMissingServersInsteadOfAQuorum() throws Exception {
        try (var cluster = cluster()) {
            cluster.start(0);
            var status = cluster.run("status");
            assertContains("no link to node1, node2", status);
            assertFalse(status.contains("quorum"), status);
        }
    }

    @Test
    void modelDefinesWhichServersTheLeaderNeeds() throws Exception {
        try (var cluster =
                cluster(
                        "interface Rules {",
                        "interface Rules { static boolean canServe(Node node, Set<HostId> up) {"
                                + " return up.stream().anyMatch(it -> it.index() == 1); }")) {
            cluster.start(0, 1, 2);
            cluster.awaitHealthy();
            cluster.stop(1);
            awaitStatus(cluster, "No quorum is serving.");
        }
    }
}
