package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.HostCode;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import javax.tools.ToolProvider;

/// Ends a process with two embedded nodes in several ways. Changed code opens their directories
/// only if both were closed.
@Tag("integration")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "has no SIGTERM")
class EmbeddedShutdownTest {

    private static final String APPLICATION =
            """
            import bank.*;
            import java.nio.file.Path;
            import java.util.Map;
            import java.util.concurrent.*;

            public class App {
                static void atExit(AutoCloseable task) {
                    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                        try { task.close(); } catch (Exception e) { e.printStackTrace(); }
                    }));
                }

                static long hookCount() throws Exception {
                    var field = Class.forName("java.lang.ApplicationShutdownHooks").getDeclaredField("hooks");
                    field.setAccessible(true);
                    return ((Map<?, ?>) field.get(null)).keySet().stream().filter(it -> it.toString().contains("close nodes")).count();
                }

                public static void main(String[] args) throws Exception {
                    var config = Path.of("cluster.conf");
                    var node = BankNode.start(config, "node0", line -> {
                        if (line.contains("a request failed")) System.exit(4);
                    });
                    var peer = BankNode.start(config, "node1");
                    node.deposit(5, "a").join();
                    peer.deposit(1, "a").join();
                    var main = Thread.currentThread();
                    switch (args[0]) {
                        case "return" -> { return; }
                        case "exit in listener" -> node.onChange(_ -> System.exit(3));
                        case "exit in log" -> node.deposit(Integer.MAX_VALUE, "overflow");
                        case "hook closes" -> atExit(node);
                        case "hook writes" -> atExit(() -> node.deposit(2, "b").join());
                        case "hook interrupts" -> atExit(main::interrupt);
                        case "hook writes late" -> {
                            node.keepOpenAtExit();
                            var isPeerClosed = new CountDownLatch(1);
                            while (!peer.leadership().isLeader()) Thread.sleep(10);
                            atExit(() -> {
                                peer.onLeadership(it -> { if (!it.isLeader()) isPeerClosed.countDown(); });
                                isPeerClosed.await();
                                node.deposit(2, "b").join();
                                node.close();
                            });
                        }
                        case "count hooks" -> {
                            node.close();
                            long whileOpen = hookCount();
                            peer.close();
                            System.exit(whileOpen == 1 && hookCount() == 0 ? 0 : 1);
                        }
                        default -> {}
                    }
                    if (!args[0].startsWith("exit")) IO.println("awaiting SIGTERM");
                    while (!main.isInterrupted()) java.util.concurrent.locks.LockSupport.park();
                    node.close();
                }
            }
            """;

    @TempDir private static Path classes;
    private static String classPath;
    private static HostCode original;
    private static HostCode changed;
    @TempDir private Path folder;

    @BeforeAll
    static void compile() throws IOException {
        var originalClasses = classes.resolve("original");
        original = BankCluster.compile(originalClasses, source -> source);
        changed =
                BankCluster.compile(
                        classes.resolve("changed"), it -> it.replace("1000 *", "2000 *"));
        classPath = originalClasses + File.pathSeparator + System.getProperty("java.class.path");
        var source = Files.writeString(originalClasses.resolve("App.java"), APPLICATION);
        var compiler = ToolProvider.getSystemJavaCompiler();
        // Without a source path, javac may compile the sources in the runtime's jar.
        var appFolder = originalClasses.toString();
        String[] arguments = {"-sourcepath", appFolder, "-cp", classPath, source.toString()};
        assertEquals(0, compiler.run(null, null, null, arguments));
    }

    private void runApplication(String ending, int expectedStatus) throws Exception {
        BankCluster.writeConfiguration(folder, 2);
        var outputFile = folder.resolve("output");
        var process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-ea",
                                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                                "-cp",
                                classPath,
                                "App",
                                ending)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(outputFile.toFile())
                        .start();
        try {
            BankCluster.await(() ->
                    !process.isAlive()
                            || Files.readString(outputFile).contains("awaiting SIGTERM"));
            process.destroy();
            assertTrue(process.waitFor(50, TimeUnit.SECONDS), "the shutdown hangs");
            var output = Files.readString(outputFile);
            assertEquals(expectedStatus, process.exitValue(), output);
            assertFalse(output.contains("\tat ") || output.contains("ERROR"), output);
        } finally {
            process.destroyForcibly();
        }
    }

    private List<String> totalsAfterRestart(HostCode code) throws IOException {
        try (var cluster = new SteppedCluster(folder.resolve("data"), code, 2)) {
            cluster.start(code, Map.of());
            return cluster.field("total");
        }
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({
        "no hook, 143, 5",
        "return, 0, 5",
        "exit in listener, 3, 5",
        "hook closes, 143, 5",
        "hook writes, 143, 7",
        "hook writes late, 143, 7",
        "hook interrupts, 143, 5",
        "count hooks, 0, 5"
    })
    void nodesCanBeUpgradedAfterTheProcessEnds(String ending, int status, String total)
            throws Exception {
        runApplication(ending, status);
        assertEquals(List.of(total, "1"), totalsAfterRestart(changed));
    }

    @Test
    void exitOnTheHostsThreadLeavesTheJournal() throws Exception {
        runApplication("exit in log", 4);
        assertEquals(List.of("5", "1"), totalsAfterRestart(original));
    }
}
