package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Tests the output and errors of the `run` command.
@Tag("integration")
class RunCommandTest {

    @TempDir Path folder;

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    lock --clients 3             | --clients needs --bench, as in --bench 10s
                    lock --value-size 3          | --value-size needs --bench
                    lock --replica 0             | missing --config
                    lock --config none.conf      | missing --replica
                    lock --replica 0 --config none.conf | none.conf
                    lock --replica 0 --config none.conf --set hosts=4 | --set applies only to run --local
                    lock --replica 0 --config none.conf --transport udp | --transport applies only to run --local
                    lock --transport quic        | --transport: quic; expected tcp or udp
                    lock --app counter           | no such parameter: application
                    lock --app Mine.java         | such as iron-rsl; there is none in lock
                    lock --set nonsense=1        | no such parameter: nonsense
                    lock --local none            | --local
                    lock --bench 1s              | requires a protocol that serves clients
                    peterson                     | shared variables
                    """)
    void runRejectsUnsupportedModelsAndOptionsWithAReason(
            String arguments, String expectedMessage) {
        var commandLine = new ArrayList<>(List.of("run"));
        commandLine.addAll(Splitter.on(' ').splitToList(arguments));
        var run = Run.of(commandLine.toArray(String[]::new));
        var err = run.unwrappedErr();
        assertTrue(err.contains(expectedMessage), err);
        assertEquals(151, run.exit(), err);
    }

    @Tag("extended")
    @Test
    void invalidDefaultRequestIsTracedToItsOption() {
        var model = Path.of(System.getProperty("tests.root"), "samples/tutorial/Tickets.java");
        var run = Run.of("run", model.toString(), "--local", "1", "--for", "1s");
        assertTrue(run.out().contains("the client repeats 1=1 (--request)"), run::out);
        assertTrue(
                run.out()
                        .contains(
                                "--request failed: the request is not valid; write one of:"
                                        + " Reserve"),
                run::out);
    }

    @Test
    void hostMissingFromTheClusterConfigurationIsRejected() throws IOException {
        var file = folder.resolve("cluster.conf");
        Files.writeString(file, "host.host0 = 127.0.0.1:7400\n");
        var run = Run.of("run", "lock", "--replica", "1", "--config", file.toString());
        assertTrue(run.unwrappedErr().contains("one of [host0]"), run::err);
        assertEquals(151, run.exit());
        var other =
                Run.of(
                        "run",
                        "lock",
                        "--replica",
                        "0",
                        "--config",
                        file.toString(),
                        "--app",
                        "own");
        assertTrue(other.unwrappedErr().contains("set.application = own"), other::err);
    }

    @Test
    void localClusterExecutesCommandsFromStandardInput() throws Exception {
        var launched = CommandProcess.of(List.of("run", "lock", "--for", "1m"));
        try (var in = launched.process().outputWriter()) {
            in.write("stop 1\nquit\n");
        }
        var run = launched.run();
        assertTrue(run.out().contains("host1 was killed."), run::out);
        assertEquals(0, run.exit());
    }

    @Tag("extended")
    @Test
    void pipedRequestIsAnsweredBeforeTheClusterQuits() throws Exception {
        var launched = CommandProcess.of(List.of("run", "iron-rsl", "--local", "3"));
        try (var in = launched.process().outputWriter()) {
            in.write("ask x=7\nquit\n");
        }
        var run = launched.run();
        assertTrue(run.out().lines().anyMatch(it -> it.matches("\\d+")), run::out);
        assertEquals(0, run.exit());
    }

    @Tag("extended")
    @Test
    void durableServerLogsASendToItselfWithoutOtherOutput() throws Exception {
        var source =
                """
                import dev.ironwright.protocols.*;

                public class Echo implements Protocol<Echo.Bounds> {
                    record Bounds(@Default("1") int hosts) {}
                    record Node(boolean sent) {}
                    record Ping() implements Message {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Node.class, bounds.hosts, _ -> Outcome.to(new Node(false)));
                    }
                    record Send() implements HostAction<Node> {
                        public Outcome<Node> step(Node self, Local at) {
                            return self.sent ? skip("sent") : to(new Node(true)).send(at.self(), new Ping());
                        }
                    }
                }
                """;
        var model = Files.writeString(folder.resolve("Echo.java"), source);
        var file =
                Files.writeString(
                        folder.resolve("cluster.conf"),
                        "host.node0 = 127.0.0.1:%s\nlog = steps\ndata = data\n"
                                .formatted(OperatedCluster.freePorts(1)));
        var log = folder.resolve("steps/node0.steps.jsonl");
        var server =
                CommandProcess.of(
                                List.of(
                                        "run",
                                        model.toString(),
                                        "--replica",
                                        "0",
                                        "--config",
                                        file.toString()))
                        .process();
        try {
            OperatedCluster.await(
                    "the logged send",
                    () -> Files.exists(log) && Files.readString(log).contains("Ping"));
            assertTrue(server.isAlive());
        } finally {
            server.destroy();
            server.waitFor();
        }
    }

    /// The servers must exit even if the launcher is killed.
    @Tag("extended")
    @Test
    void serversExitWhenTheLauncherExits() throws Exception {
        var launched =
                CommandProcess.of(
                        List.of("run", "lock", "--transport", "udp", "--log", folder.toString()));
        try (var out = launched.process().inputReader()) {
            var line = out.readLine();
            while (line != null && (!line.contains("host2  ") || line.contains("epoch=0"))) {
                line = out.readLine();
            }
            assertTrue(line != null && line.contains("epoch="), line);
            var servers = launched.process().descendants().toList();
            assertEquals(3, servers.size());
            launched.process().destroyForcibly();
            for (var server : servers) {
                server.onExit().get();
            }
        } finally {
            launched.process().destroyForcibly();
        }
        assertEquals(0, Run.of("conform", folder.toString()).exit());
    }

    @Tag("extended")
    @Test
    void invalidRequestIsRejectedBeforeAnyServerStarts() {
        var model = Path.of(System.getProperty("tests.root"), "samples/tutorial/Tickets.java");
        var run = Run.of("run", model.toString(), "--request", "Resrve 1", "--for", "1s");
        assertEquals(151, run.exit(), run::toString);
        assertTrue(run.unwrappedErr().contains("write one of: Reserve"), run::err);
        assertEquals("", run.out());
    }
}
