package dev.ironwright.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.ClusterCommands;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.RunningServer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/// Servers of the model `Bank` in this process, and a client.
final class BankCluster implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    final List<String> warnings = new CopyOnWriteArrayList<>();
    final List<RunningServer> servers = new ArrayList<>();
    private final HostCode code;
    private final Path configFile;
    private final Client client;

    BankCluster(HostCode code, Path folder, int size) throws Exception {
        this.code = code;
        configFile = writeConfiguration(folder, size);
        var configuration = ClusterConfiguration.read(configFile, code);
        for (var name : configuration.servers()) {
            servers.add(RunningServer.start(code, name, configuration, warnings::add));
        }
        client = connect(code);
    }

    static String source() throws IOException {
        return Resources.toString(Resources.getResource(BankCluster.class, "Bank.java.txt"), UTF_8);
    }

    static HostCode compile(Path classes, UnaryOperator<String> edit) throws IOException {
        var model = Loader.compile(List.of(new SourceFile("Bank.java", edit.apply(source()))));
        return GeneratedServers.compile(Generator.generate(model), classes).code();
    }

    /// Writes a `cluster.conf` for hosts of the role `Node`, with free ports.
    static Path writeConfiguration(Path folder, int size) throws IOException {
        var lines = new ArrayList<>(List.of("data = data"));
        var sockets = new ArrayList<ServerSocket>();
        for (int i = 0; i < size; i++) {
            sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            lines.add("host.node%d = 127.0.0.1:%d".formatted(i, sockets.getLast().getLocalPort()));
        }
        for (var socket : sockets) {
            socket.close();
        }
        return Files.write(folder.resolve("cluster.conf"), lines);
    }

    static void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("the condition did not become true");
            }
            Thread.sleep(10);
        }
    }

    /// Connects a client, which may be built from another version of the model.
    Client connect(HostCode clientCode) throws Exception {
        return Client.connect(clientCode, ClusterConfiguration.read(configFile, clientCode));
    }

    /// Returns the reply without its number.
    String ask(String request) throws Exception {
        var reply = new String(client.ask(request.getBytes(UTF_8), TIMEOUT), UTF_8);
        return reply.replaceFirst("id=\\d+, ", "");
    }

    /// Returns the result of the command `status`.
    JsonObject status() throws Exception {
        var out = new ByteArrayOutputStream();
        var arguments = List.of("status", "--format", "json", "--config", configFile.toString());
        var _ = ClusterCommands.run(code, arguments, new PrintStream(out, true, UTF_8));
        return JsonParser.parseString(out.toString(UTF_8)).getAsJsonObject();
    }

    @Override
    public void close() throws IOException {
        client.close();
        for (var server : servers) {
            server.close();
        }
    }
}
