package dev.ironwright.launcher.cli.server;

import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.Command;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.internal.ServerTrial;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.text.LineWrapper;
import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.Server;
import dev.ironwright.runtime.simulation.BusyActions;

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
    public CommandSpec commandSpec() {
        return OptionSpecs.commandSpec(
                "Runs a protocol's generated servers: a local cluster with a"
                        + " client, or one server of a distributed cluster.",
                optionSpecs(),
                List.of(
                        "run iron-rsl --local 3",
                        "run iron-rsl --local 3 --app MyStateMachine.java --request hello",
                        "run two-phase-commit",
                        "run iron-rsl --local 3 --bench 10s --clients 16 --format json",
                        "run iron-rsl --replica 0 --config cluster.conf"),
                OptionSpecs.modelParameter());
    }

    private static List<OptionSpec> optionSpecs() {
        return OptionSpecs.listOf(
                OptionSpecs.countOption(
                        "--local",
                        LocalClusterRun.MAX_SERVERS,
                        "starts N servers of the first role (default: as many as"
                                + " the model has)"),
                OptionSpecs.timeOption("--for", "stops after this time, such as 60s, 5m or 1h"),
                OptionSpecs.flagOption(
                        "--in-memory",
                        "disables persistence; by default, a server writes its state"
                                + " to disk before responding"),
                OptionSpecs.valueOption(
                        "--request", "TEXT", "the request that the client repeats (default: 1=1)"),
                OptionSpecs.timeOption(
                        "--bench", "measures throughput and latency under full load for this time"),
                OptionSpecs.countOption(
                        "--clients",
                        ServerBenchmark.MAX_CLIENTS,
                        "with --bench: number of requests in flight (default: 1)"),
                OptionSpecs.countOption(
                        "--value-size",
                        ServerBenchmark.MAX_VALUE_LENGTH,
                        "with --bench: writes values of N characters to random keys"),
                OptionSpecs.formatOption(),
                OptionSpecs.valueOption(
                        "--app",
                        "NAME",
                        "the replicated application: counter, key-value, or a Java"
                                + " file with a custom state machine"),
                OptionSpecs.valueOption(
                        "--log", "DIR", "logs every step to DIR, for the conform command"),
                OptionSpecs.valueOption(
                        "--transport",
                        "KIND",
                        "transport for small packets between servers: tcp or udp"
                                + " (default: tcp)"),
                OptionSpecs.repeatableOption(
                        "--set", "NAME=VALUE", "sets a parameter of the protocol"),
                OptionSpecs.valueOption(
                        "--replica",
                        "N",
                        "runs one server of a cluster, given by name or index, in"
                                + " this process"),
                OptionSpecs.valueOption(
                        "--config", "FILE", "with --replica: the cluster's configuration file"));
    }

    @Override
    public ExitCode run(ParsedOptions parsedOptions, Console console) throws IOException {
        if (!parsedOptions.hasOption("--bench")) {
            rejectOptions(parsedOptions, BENCH_ONLY_OPTIONS, "needs --bench, as in --bench 10s");
        }
        var loadedModel = loadModel(parsedOptions);
        var generatedServers = compileServers(loadedModel, parsedOptions, console);
        ServerTrial.modelWarnings(generatedServers.code(), loadedModel.instance())
                .forEach(text -> console.printErr(LineWrapper.wrap("Warning: " + text, "")));

        try {
            return parsedOptions.hasOption("--replica") || parsedOptions.hasOption("--config")
                    ? runReplica(parsedOptions, generatedServers.code(), console)
                    : new LocalClusterRun(parsedOptions, loadedModel, generatedServers, console)
                            .run();
        } catch (BadConfigurationException e) {
            throw CommandFailure.usageError(String.valueOf(e.getMessage()));
        }
    }

    /// Runs the server selected by `--replica` in this process, until the process exits.
    private static ExitCode runReplica(
            ParsedOptions parsedOptions, HostCode hostCode, Console console)
            throws BadConfigurationException {
        rejectOptions(
                parsedOptions,
                LOCAL_ONLY_OPTIONS,
                "applies only to run --local; omit it, and configure the server in"
                        + " the --config file");
        var configFile =
                parsedOptions
                        .stringValue("--config")
                        .orElseThrow(() -> missingOptionError("--config", "cluster.conf"));
        var replicaNameOrIndex =
                parsedOptions
                        .stringValue("--replica")
                        .orElseThrow(() -> missingOptionError("--replica", "0"));
        var configuration = ClusterConfiguration.read(Path.of(configFile), hostCode);
        var configuredApplication =
                configuration.parameters().getOrDefault(LocalClusterRun.APPLICATION_PARAMETER, "");
        parsedOptions
                .stringValue("--app")
                .map(LocalClusterRun::applicationConstant)
                .filter(application -> !application.equalsIgnoreCase(configuredApplication))
                .ifPresent(application -> {
                    throw CommandFailure.usageError(
                            "--app does not match the application in the"
                                    + " cluster's configuration",
                            "Write set.%s = %s into %s"
                                    .formatted(
                                            LocalClusterRun.APPLICATION_PARAMETER,
                                            application,
                                            configFile));
                });
        var servers = configuration.servers();
        var server =
                servers.stream()
                        .filter(candidateServer ->
                                candidateServer.toString().equals(replicaNameOrIndex)
                                        || hasIndex(servers, candidateServer, replicaNameOrIndex))
                        .findFirst()
                        .orElseThrow(() ->
                                OptionException.invalidValue(
                                        "--replica", replicaNameOrIndex, "one of " + servers));
        warnOfBusyActions(hostCode, servers, configuration.parameters(), console);
        InterruptHandler.onFirstInterrupt(() -> new Thread(() -> System.exit(0), "exit").start());
        Server.main(hostCode, new String[] {"--host", server.toString(), "--config", configFile});
        return ExitCode.OK;
    }

    static void warnOfBusyActions(
            HostCode code,
            List<HostName> servers,
            Map<String, String> parameters,
            Console console) {
        BusyActions.warning(code, servers, parameters)
                .ifPresent(text -> console.printErr(LineWrapper.wrap("Warning: " + text, "")));
    }

    private static void rejectOptions(
            ParsedOptions parsedOptions, List<String> optionNames, String reason) {
        optionNames.stream()
                .filter(parsedOptions::hasOption)
                .findFirst()
                .ifPresent(option -> {
                    throw CommandFailure.usageError(option + " " + reason);
                });
    }

    private static boolean hasIndex(List<HostName> servers, HostName server, String index) {
        return index.equals(String.valueOf(servers.indexOf(server)));
    }

    private static CommandFailure missingOptionError(String option, String exampleValue) {
        return CommandFailure.usageError(
                "running a single server requires both --replica and"
                        + " --config; missing "
                        + option,
                "Add %s %s".formatted(option, exampleValue));
    }

    static LoadedModel loadModel(ParsedOptions parsedOptions) {
        return new ModelChoice(
                        parsedOptions.positionalArgument(0).orElseThrow(),
                        Map.of(),
                        Map.of(),
                        List.of(),
                        Optional.empty(),
                        ClassPathOption.parseEntries(parsedOptions))
                .load();
    }

    /// Compiles the servers, with the state machine that `--app` names.
    static GeneratedServers compileServers(
            LoadedModel loadedModel, ParsedOptions parsedOptions, Console console)
            throws IOException {
        var cacheFolder =
                GeneratedServers.cache(console.processEnvironment().environmentVariables());
        var generatedServers = GeneratedServers.cached(loadedModel.compiledModel(), cacheFolder);
        var appSourceFile =
                parsedOptions
                        .stringValue("--app")
                        .filter(name -> FileNames.hasExtension(name, ".java"));
        return appSourceFile.isPresent()
                ? generatedServers.with(Path.of(appSourceFile.get()), cacheFolder)
                : generatedServers;
    }
}
