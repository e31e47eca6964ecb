package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.status.ServerLog;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;

/// Runs one server of a cluster as a process of its own.
///
/// ```
/// java -cp … dev.ironwright.runtime.Server CODE_CLASS --host replica0 --config cluster.conf
/// ```
public final class Server {

    /// The release of Ironwright to which this copy of the runtime belongs.
    /// For internal use; this member is not public API.
    public static final String RELEASE = "0.6.0";

    /// The exit status if the command line, configuration, address or data directory is
    /// unusable.
    private static final int EXIT_BAD_INPUT = 2;

    /// The exit status after a fatal error.
    private static final int EXIT_FAILURE = 1;

    /// The option that makes a child server exit when its standard input closes.
    static final String EXIT_ON_EOF_OPTION = "--ends-with-input";

    /// The option with which [ServerProcesses] creates its cluster, like the `create` command.
    static final String NEW_CLUSTER_OPTION = "--creates-cluster";

    private static final String USAGE = "--host NAME --config FILE";

    private final HostCode hostCode;
    private final PrintStream out;
    private final PrintStream err;

    private Server(HostCode hostCode) {
        this.hostCode = hostCode;
        // The C locale would print a question mark for each non-ASCII character of a reply.
        boolean isAscii = System.out.charset().equals(StandardCharsets.US_ASCII);
        out = isAscii ? new PrintStream(System.out, true, StandardCharsets.UTF_8) : System.out;
        err = System.err;
    }

    /// Runs a server or a cluster command.
    ///
    /// @param args the name of a [HostCode] class, followed by the options
    public static void main(String[] args) {
        if (args.length == 0 || args[0].startsWith("-")) {
            System.err.println("usage: CODE_CLASS " + USAGE);
            System.exit(EXIT_BAD_INPUT);
        }
        HostCode hostCode;
        try {
            hostCode =
                    Class.forName(args[0])
                            .asSubclass(HostCode.class)
                            .getDeclaredConstructor()
                            .newInstance();
        } catch (ReflectiveOperationException | ClassCastException e) {
            System.err.println(
                    "expected the name of a HostCode class on the class path, but got " + args[0]);
            System.exit(EXIT_BAD_INPUT);
            return;
        }
        main(hostCode, Arrays.copyOfRange(args, 1, args.length));
    }

    /// Runs a server until it is terminated, or runs a cluster command. Then exits the JVM.
    ///
    /// @param args the options `--host` and `--config`, or one of the [ClusterCommands]
    public static void main(HostCode hostCode, String[] args) {
        // Netty's default level records a stack trace for one in 128 buffers.
        System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled");
        System.exit(new Server(hostCode).run(List.of(args)));
    }

    private int run(List<String> args) {
        if (args.isEmpty() || args.contains("--help")) {
            var usageStream = args.isEmpty() ? err : out;
            usageStream.printf("usage: %s%n   or: COMMAND [OPTIONS]%n%nCommands:%n", USAGE);
            ClusterCommands.COMMANDS.forEach(command -> usageStream.println(command.help()));
            usageStream.printf("%nOptions:%n");
            ClusterCommands.OPTIONS.forEach(option -> usageStream.println(option.help()));
            return args.isEmpty() ? EXIT_BAD_INPUT : 0;
        }
        return args.contains("--host") ? runServer(args) : runCommand(args);
    }

    private int runCommand(List<String> args) {
        try {
            return ClusterCommands.run(hostCode, args, out) ? 0 : EXIT_FAILURE;
        } catch (BadConfigurationException | IllegalArgumentException e) {
            err.println(e.getMessage());
            return EXIT_BAD_INPUT;
        } catch (IOException | InterruptedException e) {
            err.println(e.getMessage());
            return EXIT_FAILURE;
        }
    }

    private int runServer(List<String> args) {
        try {
            var options = parseOptions(args);
            if (options.exitsOnStdinClose) {
                Thread.ofPlatform().daemon().name("input").start(Server::exitWhenInputCloses);
            }
            var configuration = ClusterConfiguration.read(options.configFile, hostCode);
            var serverName = findServer(options.hostName, configuration);
            return startAndServe(serverName, configuration, options.createsCluster);
        } catch (BadConfigurationException | IllegalArgumentException e) {
            err.println(e.getMessage());
            return EXIT_BAD_INPUT;
        }
    }

    /// A server's command-line options.
    ///
    /// @param exitsOnStdinClose whether to exit when standard input closes, as it does when the
    ///   parent dies
    /// @param createsCluster whether a server without data serves before it has met its peers
    private record ServerOptions(
            String hostName, Path configFile, boolean exitsOnStdinClose, boolean createsCluster) {}

    private static void exitWhenInputCloses() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException _) {
            // Treat a read error as the end of input.
        }
        System.exit(0);
    }

    private static ServerOptions parseOptions(List<String> args) throws BadConfigurationException {
        var hostName = "";
        var configFile = "";
        boolean exitsOnStdinClose = false;
        boolean createsCluster = false;
        for (int i = 0; i + 1 < args.size(); i += 2) {
            var optionValue = args.get(i + 1);
            switch (args.get(i)) {
                case "--host" -> hostName = optionValue;
                case "--config" -> configFile = optionValue;
                case EXIT_ON_EOF_OPTION -> exitsOnStdinClose = optionValue.equals("true");
                case NEW_CLUSTER_OPTION -> createsCluster = optionValue.equals("true");
                default -> throw new BadConfigurationException("unknown option " + args.get(i));
            }
        }
        if (hostName.isEmpty() || configFile.isEmpty() || args.size() % 2 != 0) {
            throw new BadConfigurationException("usage: " + USAGE);
        }
        return new ServerOptions(hostName, Path.of(configFile), exitsOnStdinClose, createsCluster);
    }

    private static HostName findServer(String name, ClusterConfiguration configuration)
            throws BadConfigurationException {
        return configuration.servers().stream()
                .filter(server -> server.toString().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new BadConfigurationException(
                                "unknown host %s; use one of %s"
                                        .formatted(name, configuration.servers())));
    }

    private int startAndServe(
            HostName serverName, ClusterConfiguration configuration, boolean createsCluster) {
        var log = new ServerLog(serverName, InstantSource.system(), err::println);
        try {
            var server = RunningServer.start(hostCode, serverName, configuration, log);
            if (createsCluster) {
                server.execute((loop, _) -> loop.formation().join());
            }
            return serveUntilFailure(server, serverName, log);
        } catch (IOException | IllegalArgumentException e) {
            log.error("cannot start: " + e.getMessage());
            return EXIT_BAD_INPUT;
        }
    }

    private int serveUntilFailure(RunningServer server, HostName serverName, ServerLog log) {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> shutDownAndHalt(server, log), "stop"));
        var address = server.address();
        var statusPageNote =
                server.statusPort().map(", status on http://127.0.0.1:%s/"::formatted).orElse("");
        out.printf(
                "%s of %s listens on %s:%s%s%n",
                serverName,
                hostCode.protocol(),
                address.getHostString(),
                address.getPort(),
                statusPageNote);
        out.flush();
        var failure = server.failure().join();
        boolean isExpectedFailure = failure instanceof HostStoppedException;
        if (!isExpectedFailure || failure.getCause() != null) {
            failure.printStackTrace(err);
        }
        log.error("has stopped: " + (isExpectedFailure ? failure.getMessage() : failure));
        return EXIT_FAILURE;
    }

    /// Shuts the server down on a signal, and halts the JVM with status 0 if that succeeds.
    private void shutDownAndHalt(RunningServer server, ServerLog log) {
        boolean hasFailed = server.failure().isDone();
        try {
            server.close();
            if (!hasFailed) {
                ServerLog.info(log, "shut down");
            }
        } catch (IOException e) {
            log.error("the final snapshot failed: " + e.getMessage());
            hasFailed = true;
        }
        Runtime.getRuntime().halt(hasFailed ? EXIT_FAILURE : 0);
    }
}
