package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests that `generate` writes an implementation only if it agrees with the model.
class GenerateTest {

    @TempDir private Path folder;

    @Test
    void writesAProjectAndReportsTheNumberOfMatchingTransitions() {
        var out = folder.resolve("lock-service");
        var run = Run.of("generate", "lock", "--out", out.toString(), "--set", "lastEpoch=4");
        assertEquals(0, run.exit(), run.out() + run.err());
        assertTrue(run.verdict().startsWith("Code matches: all "), run.out());
        assertTrue(run.verdict().contains(" host steps, 3 initial host states and "), run.out());
        assertTrue(Files.exists(out.resolve("pom.xml")));
        assertTrue(Files.exists(out.resolve("README.md")));
    }

    @Tag("integration")
    @Test
    void generatedReadmeDescribesHowTheCodeWasChecked() throws IOException {
        var out = folder.resolve("project");
        assertEquals(0, Run.of("generate", "lock", "--out", out.toString()).exit());
        var readme = Files.readString(out.resolve("README.md"));
        assertTrue(readme.contains("./ironwright generate lock"), readme);
    }

    @Test
    void rejectsAModelThatIsNotMessagePassing() {
        var out = folder.resolve("jugs");
        var run = Run.of("generate", "die-hard", "--out", out.toString());
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains("shared variables"), run.err());
        assertFalse(Files.exists(out));
    }

    @Test
    void outputFolderThatWasNotGeneratedIsNotOverwritten() throws IOException {
        Files.writeString(folder.resolve("precious.txt"), "mine");
        var run = Run.of("generate", "lock", "--out", folder.toString());
        assertEquals(151, run.exit(), run.out());
        assertEquals("mine", Files.readString(folder.resolve("precious.txt")));
        assertFalse(Files.exists(folder.resolve("pom.xml")));
    }

    @Tag("integration")
    @Test
    void generateIsInconclusiveAfterAnIncompleteSearchAndNamesTheLimit() {
        var out = folder.resolve("part");
        var run = Run.of("generate", "paxos", "--out", out.toString(), "--max-states", "200");
        assertEquals(78, run.exit(), run.out() + run.err());
        assertTrue(run.out().contains("stopped at --max-states 200"), run.out());
    }

    @Tag("integration")
    @Test
    void violatedModelIsGeneratedWithTheStatusOfTheViolation() {
        var run = Run.of("generate", "lock:announces-the-next", "--out", folder.toString());
        assertTrue(run.verdict().contains("Violated: "), run.out());
        assertEquals(Run.of("check", "lock:announces-the-next").exit(), run.exit(), run.out());
        assertTrue(Files.exists(folder.resolve("pom.xml")));
    }

    private static final String SWITCHED =
            """
            import dev.ironwright.protocols.*;

            public class Hand implements Protocol<Hand.Bounds> {
                record Parameters(@Default("false") @Running("true") boolean eager) {}
                record Bounds(Parameters parameters) {}
                record Host(boolean holds) {}
                record Pass() implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, 2, at -> Outcome.to(new Host(true))).over(Network.UNORDERED);
                }

                record Give(Parameters parameters) implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        if (!self.holds || !parameters.eager()) return skip("waits");
                        return to(new Host(false)).send(at.next(), new Pass());
                    }
                }

                record Take() implements Receive<Host, Pass> {
                    public Outcome<Host> step(Host self, Packet<Pass> in, Local at) { return to(new Host(true)); }
                }
            }
            """;

    @Tag("integration")
    @Test
    void generateUsesTheGivenParametersAndReportsWhatWasNotChecked() throws IOException {
        var model = Files.writeString(folder.resolve("Hand.java"), SWITCHED).toString();
        var out = folder.resolve("out");
        var defaultRun = Run.of("generate", model, "--out", out.toString());
        assertTrue(
                defaultRun.out().contains("eager=true (checked: false)"),
                defaultRun.out() + defaultRun.err());
        assertFalse(defaultRun.out().contains("Never compared"), defaultRun.out());

        var set = Run.of("generate", model, "--out", out.toString(), "--set", "eager=false");
        assertFalse(set.out().contains("Not checked"), set.out());
        assertTrue(set.out().contains("Never compared: Give, Take."), set.out());
        var server = Files.readString(out.resolve("src/main/java/hand/HandServer.java"));
        assertTrue(server.contains("\"eager=false\""), server);
        assertFalse(
                Files.exists(out.resolve("src/main/runtime/dev/ironwright/runtime/simulation")));
        assertTrue(Files.exists(out.resolve("src/test/runtime/dev/ironwright/runtime/simulation")));
    }

    @Test
    @Tag("long")
    void generatedReplicaEditedToOmitItsVotesIsReportedAsDifferentFromTheModel()
            throws IOException {
        assertEquals(0, Run.of("generate", "iron-rsl", "--out", folder.toString()).exit());
        var replica = folder.resolve("src/main/java/ironrsl/Replica.java");
        Files.writeString(
                replica,
                Files.readString(replica)
                        .replace("point, acceptor.votes())", "point, java.util.Map.of())"));
        var run = Run.of("generate", "iron-rsl", "--out", folder.toString(), "--keep");
        assertEquals(17, run.exit(), run.out());
        assertTrue(run.verdict().startsWith("Different: "), run.out());
        assertTrue(run.out().contains("The first difference"), run.out());
    }

    /// A handwritten lock host whose state is one number, negative while it holds the lock.
    private static final String PACKED =
            """
            package lock;

            import lock.LockMessage.*;
            import lock.runtime.*;

            public final class Host {
                private final Local at;
                private final Outbox out;
                private final Bounds bounds;
                private long packed;

                public Host(Local at, Outbox out, Bounds bounds, boolean held, long epoch) {
                    this.at = at;
                    this.out = out;
                    this.bounds = bounds;
                    packed = Sign.of(held, epoch);
                }

                public static Host initial(Local at, Outbox out, Bounds bounds) {
                    var first = at.index() == 0;
                    return new Host(at, out, bounds, first, first ? 1 : 0);
                }

                public Step grant() {
                    if (packed >= 0) return Step.skipped("does not hold the lock");
                    if (-packed >= bounds.lastEpoch()) return Step.skipped("has reached the epoch limit");
                    packed = -packed;
                    out.send(at.next(), new Transfer(packed + 1));
                    return Step.taken();
                }

                public Step accept(Packet<Transfer> in) {
                    long epoch = in.message().epoch();
                    if (packed < 0) return Step.skipped("holds the lock");
                    if (epoch <= packed) return Step.skipped("the transfer is stale");
                    packed = -epoch;
                    out.send(in.source(), new Locked(epoch));
                    return Step.taken();
                }

                public boolean held() { return packed < 0; }

                public long epoch() { return Math.abs(packed); }
            }
            """;

    private static final String SIGN =
            """
            package lock;

            final class Sign {
                static long of(boolean held, long epoch) { return held ? -epoch : epoch; }
            }
            """;

    @Tag("integration")
    @Test
    void handEditedCodeThatOnlyPassesTheTestsIsKeptInDoubt() throws IOException {
        var out = folder.resolve("lock");
        var host = out.resolve("src/main/java/lock/Host.java");
        assertEquals(0, Run.of("generate", "lock", "--out", out.toString()).exit());
        Files.writeString(host, PACKED);
        Files.writeString(host.resolveSibling("Sign.java"), SIGN);

        var rejectedRun = Run.of("generate", "lock", "--out", out.toString());
        assertEquals(151, rejectedRun.exit());
        assertTrue(rejectedRun.unwrappedErr().contains("--keep"), rejectedRun.err());

        var keepEditsRun =
                Run.of("generate", "lock", "--out", out.toString(), "--keep", "--walks", "2");
        assertEquals(78, keepEditsRun.exit(), keepEditsRun.out() + keepEditsRun.err());
        assertTrue(keepEditsRun.verdict().contains("In doubt: "), keepEditsRun.out());
        assertTrue(Files.readString(out.resolve("README.md")).contains("**In doubt.**"));
        assertTrue(keepEditsRun.out().contains("src/main/java/lock/Host.java"), keepEditsRun.out());
        assertEquals(PACKED, Files.readString(host));
        assertEquals(SIGN, Files.readString(host.resolveSibling("Sign.java")));
    }

    @Tag("integration")
    @Test
    void divergingHandEditedCodeIsReportedWithTheFirstDifferentStep() throws IOException {
        var out = folder.resolve("lock");
        var host = out.resolve("src/main/java/lock/Host.java");
        assertEquals(0, Run.of("generate", "lock", "--out", out.toString()).exit());
        var buggySource =
                PACKED.replace("epoch <= packed", "epoch < packed")
                        .replace("Sign.of(held, epoch)", "held ? -epoch : epoch");
        Files.writeString(host, buggySource);
        var run = Run.of("generate", "lock", "--out", out.toString(), "--keep");
        assertEquals(17, run.exit(), run.out() + run.err());
        assertTrue(run.out().contains("Accept"), run.out());
        assertTrue(run.out().contains("the transfer is stale"), run.out());
        assertEquals(buggySource, Files.readString(host));
    }

    @Tag("integration")
    @Test
    void jsonHasTheUnreachedBranchesAndASampledDifference() throws IOException {
        String[] command = {
            "generate", "lock", "--out", folder.toString(), "--keep", "--format", "json"
        };
        var comparison = Run.of(command).json().getAsJsonObject("comparison");
        assertEquals(0, comparison.get("unreachedBranches").getAsInt(), comparison::toString);
        assertEquals(4, comparison.getAsJsonArray("samples").size());

        var host = folder.resolve("src/main/java/lock/Host.java");
        Files.writeString(host, PACKED.replace("new Locked(epoch)", "new Locked(epoch % 16)"));
        Files.writeString(host.resolveSibling("Sign.java"), SIGN);
        var run = Run.of(command);

        assertEquals(17, run.exit(), run::toString);
        var difference = run.json().getAsJsonObject("sampledDifference");
        assertEquals("21", difference.getAsJsonObject("settings").get("lastEpoch").getAsString());
        assertEquals(30, difference.getAsJsonObject("trace").getAsJsonArray("states").size());
    }

    @Tag("integration")
    @Test
    void initialConditionsAreExported() {
        var run = Run.of("generate", "alternating-bit", "--out", folder.resolve("code").toString());
        assertEquals(0, run.exit(), run::toString);
        assertTrue(
                Files.exists(
                        folder.resolve(
                                "code/src/main/java/alternatingbit/InitialStateConditions.java")));
    }
}
