package dev.ironwright.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.protocols.internal.JavaCommand;

import org.apache.spark.launcher.JavaModuleOptions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A Spark standalone master and its workers, as processes on loopback.
final class StandaloneCluster implements AutoCloseable {

    static final String CLASS_PATH = System.getProperty("java.class.path");

    private static final String HOST = "127.0.0.1";

    private final Path folder;
    private final int port;
    private final List<Process> processes = new ArrayList<>();

    StandaloneCluster(Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        markSparkHome();
        Files.writeString(
                folder.resolve("log4j2.properties"),
                """
                rootLogger.level = info
                rootLogger.appenderRef.console.ref = console
                appender.console.type = Console
                appender.console.name = console
                """);
        try (var freePortSocket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = freePortSocket.getLocalPort();
        }
        var master =
                start(
                        "master",
                        "master.Master",
                        "--host",
                        HOST,
                        "--port",
                        "" + port,
                        "--webui-port",
                        "0");
        while (!isListening()) {
            assertTrue(master.isAlive(), log("master"));
            Thread.sleep(100);
        }
    }

    /// Workers recognize a Spark installation by this file.
    static void markSparkHome() throws IOException {
        Files.writeString(Path.of(System.getenv("SPARK_HOME"), "RELEASE"), "for tests\n");
    }

    private boolean isListening() {
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    String url() {
        return "spark://" + HOST + ":" + port;
    }

    /// Starts a worker, whose drivers and executors write to the folder `workFolder`.
    void addWorker(int cores) {
        var workFolder = folder.resolve("work").toString();
        var _ =
                start(
                        "worker",
                        "worker.Worker",
                        "--host",
                        HOST,
                        "--cores",
                        "" + cores,
                        "--memory",
                        "4g",
                        "--work-dir",
                        workFolder,
                        "--webui-port",
                        "0",
                        url());
    }

    /// Starts a class of `org.apache.spark.deploy`, with its output in [#log].
    Process start(String name, String mainClass, String... args) {
        var options = new ArrayList<>(List.of(JavaModuleOptions.defaultModuleOptionArray()));
        options.addAll(
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Dspark.master.rest.enabled=false"));
        options.add("-Dlog4j2.configurationFile=" + folder.resolve("log4j2.properties"));
        var command =
                JavaCommand.of(
                        options,
                        List.of(CLASS_PATH),
                        "org.apache.spark.deploy." + mainClass,
                        List.of(args));
        try {
            processes.add(
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(
                                    ProcessBuilder.Redirect.appendTo(
                                            folder.resolve(name + ".log").toFile()))
                            .start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return processes.getLast();
    }

    String log(String name) throws IOException {
        return new String(Files.readAllBytes(folder.resolve(name + ".log")), UTF_8);
    }

    @Override
    public void close() {
        var allProcesses =
                processes.stream()
                        .flatMap(process ->
                                Stream.concat(Stream.of(process.toHandle()), process.descendants()))
                        .toList();
        allProcesses.forEach(ProcessHandle::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }
}
