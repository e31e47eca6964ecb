package dev.ironwright.launcher.cli;

import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.launcher.cli.ModelChoice.Ready;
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

/// `run`: starts what is generated.
final class RunCommand implements Command {

    /// What a server of a cluster takes from its configuration, or cannot do alone.
    private static final List<String> OF_LOCAL =
            List.of("--local", "--set", "--log", "--for", "--request", "--bench", "--transport");

    private static final List<String> OF_BENCH = List.of("--clients", "--value-size");

    @Override
    public CommandSpec spec() {
        return Options.spec(
                        "Runs a protocol: its servers as processes of this machine, with a client,"
                                + " or one server of a cluster.",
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
                Options.value("--for", "TIME", "ends after 60s, 5m or 1h"),
                Options.flag(
                        "--in-memory",
                        "a server that stops forgets everything; without it, all"
                                + " is on disk before it answers"),
                Options.value(
                        "--request", "TEXT", "what the client asks again and again (default: 1=1)"),
                Options.value(
                        "--bench",
                        "TIME",
                        "sends requests as fast as it can for this long, and says"
                                + " how fast they are answered"),
                Options.value(
                        "--clients", "N", "with --bench: requests under way at once (default: 1)"),
                Options.value("--value-size", "N", "with --bench: puts values of N characters"),
                Options.format(),
                Options.value(
                        "--app",
                        "NAME",
                        "what is replicated: counter, key-value, or a Java file"
                                + " with a state machine of your own"),
                Options.value("--log", "DIR", "writes every step there, for conform"),
                Options.value(
                        "--transport",
                        "KIND",
                        "what carries short packets between servers: tcp or udp"
                                + " (default: tcp)"),
                Options.several(
                        "--set", "NAME=VALUE", "gives a parameter another value than its default"),
                Options.value(
                        "--replica",
                        "N",
                        "runs one server of a cluster, by its name or its place, in"
                                + " this process"),
                Options.value("--config", "FILE", "the configuration of that cluster"));
    }

    @Override
    public ExitCode run(ParsedOptions given, Console console) throws IOException {
        if (!given.has("--bench")) {
            refuse(given, OF_BENCH, "needs --bench, as in --bench 10s");
        }
        var ready = model(given);
        var generated = servers(ready, given, console);
        try {
            return given.has("--replica") || given.has("--config")
                    ? replica(given, generated.code())
                    : new LocalRun(given, ready, generated, console).run();
        } catch (BadConfigurationException e) {
            throw Failure.refused(String.valueOf(e.getMessage())).asException();
        }
    }

    /// Runs one server in this process, which ends with it.
    private static ExitCode replica(ParsedOptions given, HostCode code)
            throws BadConfigurationException {
        refuse(
                given,
                OF_LOCAL,
                "is said by the configuration of the cluster, or is for run --local");
        var file = given.text("--config").orElseThrow(() -> missing("--config", "cluster.conf"));
        var word = given.text("--replica").orElseThrow(() -> missing("--replica", "0"));
        var configuration = ClusterConfiguration.read(Path.of(file), code);
        var said = configuration.parameters().getOrDefault(LocalRun.APPLICATION, "");
        given.text("--app")
                .map(LocalRun::application)
                .filter(application -> !application.equalsIgnoreCase(said))
                .ifPresent(application -> {
                    throw Failure.refused(
                                    "all servers replicate the same, as their configuration says",
                                    "Write set.%s = %s into %s"
                                            .formatted(LocalRun.APPLICATION, application, file))
                            .asException();
                });
        var servers = configuration.servers();
        var server =
                servers.stream()
                        .filter(each -> each.toString().equals(word) || isAt(servers, each, word))
                        .findFirst()
                        .orElseThrow(() ->
                                OptionException.noSuchValue(
                                        "--replica", word, "one of " + servers));
        Interruption.onFirst(() -> new Thread(() -> System.exit(0), "exit").start());
        Server.main(code, new String[] {"--host", server.toString(), "--config", file});
        return ExitCode.OK;
    }

    private static void refuse(ParsedOptions given, List<String> options, String why) {
        options.stream()
                .filter(given::has)
                .findFirst()
                .ifPresent(option -> {
                    throw Failure.refused(option + " " + why).asException();
                });
    }

    private static boolean isAt(List<HostName> servers, HostName server, String place) {
        return place.equals(String.valueOf(servers.indexOf(server)));
    }

    private static FailureException missing(String option, String example) {
        return Failure.refused(
                        "one server of a cluster needs --replica and --config: missing=" + option,
                        "Add %s %s".formatted(option, example))
                .asException();
    }

    static Ready model(ParsedOptions given) {
        return new ModelChoice(
                        given.parameter(0).orElseThrow(),
                        Map.of(),
                        Map.of(),
                        List.of(),
                        Optional.empty(),
                        ClassPathOption.of(given))
                .load();
    }

    /// Compiles the servers, with the state machine that `--app` names.
    static GeneratedServers servers(Ready ready, ParsedOptions given, Console console)
            throws IOException {
        var cache = GeneratedServers.cache(console.around().environment());
        var generated = GeneratedServers.cached(ready.loaded(), cache);
        var application = given.text("--app").filter(name -> name.endsWith(".java"));
        return application.isPresent()
                ? generated.with(Path.of(application.get()), cache)
                : generated;
    }
}
