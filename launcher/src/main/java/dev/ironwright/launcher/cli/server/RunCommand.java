package dev.ironwright.launcher.cli.server;

import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.Interruption;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.Server;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The `run` command, which generates servers from a protocol and starts them.
public final class RunCommand implements Command {

    /// The options that apply only to a local cluster.
    private static final List<String> LOCAL_ONLY_OPTIONS =
            List.of("--local", "--set", "--log", "--for", "--request", "--bench", "--transport");

    private static final List<String> BENCH_ONLY_OPTIONS = List.of("--clients", "--value-size");

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Runs a protocol's generated servers: a local cluster with a"
                                + " client, or one server of a distributed cluster.",
                        options(),
                        List.of(
                                "run iron-rsl --local 3",
                                "run iron-rsl --local 3 --app MyStateMachine.java --request hello",
                                "run two-phase-commit",
                                "run iron-rsl --local 3 --bench 10s --clients 16 --format json",
                                "run iron-rsl --replica 0 --config cluster.conf"))
                .addPositional(Options.model());
    }

    private static List<OptionSpec> options() {
        return Options.list(
                Options.value(
                        "--local",
                        "N",
                        "starts N servers of the first role (default: as many as"
                                + " the model has)"),
                Options.value("--for", "TIME", "stops after this time, such as 60s, 5m or 1h"),
                Options.flag(
                        "--in-memory",
                        "disables persistence; by default, a server writes its state"
                                + " to disk before responding"),
                Options.value(
                        "--request", "TEXT", "the request that the client repeats (default: 1=1)"),
                Options.value(
                        "--bench",
                        "TIME",
                        "measures throughput and latency under full load for this time"),
                Options.value(
                        "--clients",
                        "N",
                        "with --bench: number of requests in flight (default: 1)"),
                Options.value(
                        "--value-size",
                        "N",
                        "with --bench: writes values of N characters to random keys"),
                Options.format(),
                Options.value(
                        "--app",
                        "NAME",
                        "the replicated application: counter, key-value, or a Java"
                                + " file with a custom state machine"),
                Options.value("--log", "DIR", "logs every step to DIR, for the conform command"),
                Options.value(
                        "--transport",
                        "KIND",
                        "transport for small packets between servers: tcp or udp"
                                + " (default: tcp)"),
                Options.repeatable("--set", "NAME=VALUE", "sets a parameter of the protocol"),
                Options.value(
                        "--replica",
                        "N",
                        "runs one server of a cluster, given by name or index, in"
                                + " this process"),
                Options.value(
                        "--config", "FILE", "with --replica: the cluster's configuration file"));
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) throws IOException {
        if (!parsedOptions.has("--bench")) {
            rejectOptions(parsedOptions, BENCH_ONLY_OPTIONS, "needs --bench, as in --bench 10s");
        }
        var loadedModel = model(parsedOptions);
        var generatedServers = servers(loadedModel, parsedOptions, console);
        try {
            return parsedOptions.has("--replica") || parsedOptions.has("--config")
                    ? runReplica(parsedOptions, generatedServers.code())
                    : new LocalRun(parsedOptions, loadedModel, generatedServers, console).run();
        } catch (BadConfigurationException e) {
            throw Failure.refused(String.valueOf(e.getMessage()));
        }
    }

    /// Runs the server selected by `--replica` in this process, until the process exits.
    private static ExitCode runReplica(ParsedOptions parsedOptions, HostCode code)
            throws BadConfigurationException {
        rejectOptions(
                parsedOptions,
                LOCAL_ONLY_OPTIONS,
                "applies only to run --local; omit it, and configure the server in"
                        + " the --config file");
        var file =
                parsedOptions
                        .text("--config")
                        .orElseThrow(() -> missingOptionError("--config", "cluster.conf"));
        var replica =
                parsedOptions
                        .text("--replica")
                        .orElseThrow(() -> missingOptionError("--replica", "0"));
        var configuration = ClusterConfiguration.read(Path.of(file), code);
        var configuredApplication =
                configuration.parameters().getOrDefault(LocalRun.APPLICATION, "");
        parsedOptions
                .text("--app")
                .map(LocalRun::application)
                .filter(application -> !application.equalsIgnoreCase(configuredApplication))
                .ifPresent(application -> {
                    throw Failure.refused(
                            "--app does not match the application in the"
                                    + " cluster's configuration",
                            "Write set.%s = %s into %s"
                                    .formatted(LocalRun.APPLICATION, application, file));
                });
        var servers = configuration.servers();
        var server =
                servers.stream()
                        .filter(each ->
                                each.toString().equals(replica) || hasIndex(servers, each, replica))
                        .findFirst()
                        .orElseThrow(() ->
                                OptionException.noSuchValue(
                                        "--replica", replica, "one of " + servers));
        Interruption.onFirst(() -> new Thread(() -> System.exit(0), "exit").start());
        Server.main(code, new String[] {"--host", server.toString(), "--config", file});
        return ExitCode.OK;
    }

    private static void rejectOptions(
            ParsedOptions parsedOptions, List<String> options, String reason) {
        options.stream()
                .filter(parsedOptions::has)
                .findFirst()
                .ifPresent(option -> {
                    throw Failure.refused(option + " " + reason);
                });
    }

    private static boolean hasIndex(List<HostName> servers, HostName server, String index) {
        return index.equals(String.valueOf(servers.indexOf(server)));
    }

    private static Failure missingOptionError(String option, String example) {
        return Failure.refused(
                "running a single server requires both --replica and"
                        + " --config; missing "
                        + option,
                "Add %s %s".formatted(option, example));
    }

    static LoadedModel model(ParsedOptions parsedOptions) {
        return new ModelChoice(
                        parsedOptions.parameter(0).orElseThrow(),
                        Map.of(),
                        Map.of(),
                        List.of(),
                        Optional.empty(),
                        ClassPathOption.of(parsedOptions))
                .load();
    }

    /// Compiles the servers, with the state machine that `--app` names.
    static GeneratedServers servers(
            LoadedModel loadedModel, ParsedOptions parsedOptions, Console console)
            throws IOException {
        var cache = GeneratedServers.cache(console.processEnvironment().environment());
        var generatedServers = GeneratedServers.cached(loadedModel.loaded(), cache);
        var application = parsedOptions.text("--app").filter(name -> name.endsWith(".java"));
        return application.isPresent()
                ? generatedServers.with(Path.of(application.get()), cache)
                : generatedServers;
    }
}
