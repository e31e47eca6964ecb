package dev.ironwright.launcher.cli.server;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;

import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.InterruptHandler;
import dev.ironwright.launcher.run.LocalClusterMonitor;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.BoundsType.Bound;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.text.LineWrapper;
import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ServerProcesses;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Implements the local mode of `run`, which starts every server as a process on this machine.
record LocalClusterRun(
        ParsedOptions parsedOptions,
        LoadedModel loadedModel,
        GeneratedServers generatedServers,
        Console console) {

    static final int MAX_SERVERS = 32;
    static final String APPLICATION_PARAMETER = "application";

    /// Returns the constant of a model's `Application` enum that `--app` selects.
    static String applicationConstant(String appName) {
        return FileNames.hasExtension(appName, ".java") ? "custom" : appName.replace('-', '_');
    }

    ExitCode run() throws BadConfigurationException, IOException {
        var hostCode = generatedServers.code();
        if (parsedOptions.hasOption("--bench") && !loadedModel.instance().setup().serves()) {
            throw CommandFailure.usageError(
                    "--bench requires a protocol that serves clients, unlike "
                            + loadedModel.modelName());
        }
        var parameterSettings = new LinkedHashMap<>(parsedOptions.nameValuePairs("--set"));
        parsedOptions
                .stringValue("--app")
                .ifPresent(name ->
                        parameterSettings.put(APPLICATION_PARAMETER, applicationConstant(name)));
        var serverCountsByRole =
                serverCounts(loadedModel.compiledModel(), hostCode, parameterSettings);
        parsedOptions
                .positiveInt("--local", MAX_SERVERS)
                .ifPresent(serverCount ->
                        serverCountsByRole.put(hostCode.serverRoles().getFirst(), serverCount));
        parameterSettings.keySet().retainAll(hostCode.parameters().keySet());
        checkParameters(hostCode, serverCountsByRole, parameterSettings);
        var workFolder = Files.createTempDirectory("ironwright-run-");
        if (parsedOptions.outputFormat() == OutputFormat.TEXT) {
            console.print(headerLines(serverCountsByRole, workFolder));
            console.print("");
        }
        var logFolder = parsedOptions.stringValue("--log").map(Path::of);
        boolean usesUdp =
                parsedOptions.choiceValue("--transport", List.of("tcp", "udp")).equals("udp");
        var clusterSettings =
                new ServerProcesses.Setting(
                        serverCountsByRole,
                        parameterSettings,
                        !parsedOptions.hasOption("--in-memory"),
                        logFolder,
                        usesUdp);
        try (var servers =
                ServerProcesses.start(
                        hostCode, generatedServers.command(), workFolder, clusterSettings)) {
            return parsedOptions.hasOption("--bench")
                    ? ServerBenchmark.of(parsedOptions).run(hostCode, servers, console)
                    : watchCluster(new LocalClusterMonitor(servers, console));
        } finally {
            MoreFiles.deleteRecursively(workFolder, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private ExitCode watchCluster(LocalClusterMonitor cluster) throws IOException {
        var wasInterrupted = new AtomicBoolean();
        InterruptHandler.onFirstInterrupt(() -> {
            wasInterrupted.set(true);
            cluster.stop();
        });
        Thread.ofPlatform().daemon().name("commands").start(() -> readCommands(cluster));
        try {
            if (loadedModel.instance().setup().serves()) {
                cluster.watchUnderLoad(
                        generatedServers.code(),
                        clientRequest(parsedOptions),
                        parsedOptions.durationValue("--for"));
            } else {
                cluster.watchServers(
                        generatedServers.code().timers(), parsedOptions.durationValue("--for"));
            }
        } catch (InterruptedException _) {
            return ExitCode.INTERRUPTED;
        }
        return wasInterrupted.get() ? ExitCode.INTERRUPTED : ExitCode.OK;
    }

    static String clientRequest(ParsedOptions options) {
        return options.stringValue("--request").orElse("1=1");
    }

    private void readCommands(LocalClusterMonitor cluster) {
        var in = new BufferedReader(new InputStreamReader(console.in(), StandardCharsets.UTF_8));
        in.lines().forEach(cluster::submitCommand);
        cluster.onEndOfInput();
    }

    /// Returns the number of servers to start for each role of the model. Throws a
    /// [CommandFailure] if a key of `parameterSettings` is not a parameter of the model.
    private static Map<String, Integer> serverCounts(
            Loaded compiledModel, HostCode hostCode, Map<String, String> parameterSettings) {
        var boundNames = compiledModel.model().bounds().bounds().stream().map(Bound::name).toList();
        for (var name : parameterSettings.keySet()) {
            if (!boundNames.contains(name) && !hostCode.parameters().containsKey(name)) {
                throw CommandFailure.usageError(
                        "no such parameter: %s; available parameters: %s"
                                .formatted(
                                        name,
                                        hostCode.parameters().isEmpty()
                                                ? "none"
                                                : String.join(
                                                        ", ", hostCode.parameters().keySet())));
            }
        }
        // Server parameters may exceed the small ranges that the model allows.
        var modelSettings = new LinkedHashMap<>(parameterSettings);
        modelSettings.keySet().removeAll(hostCode.parameters().keySet());
        var setup = compiledModel.model().within(modelSettings, Optional.empty()).setup();
        var serverCountsByRole = new LinkedHashMap<String, Integer>();
        setup.roles().stream()
                .filter(role -> hostCode.serverRoles().contains(role.name()))
                .forEach(role -> serverCountsByRole.put(role.name(), role.hosts()));
        return serverCountsByRole;
    }

    /// Validates the parameters and the request, and warns of busy actions.
    private void checkParameters(
            HostCode hostCode,
            Map<String, Integer> serverCountsByRole,
            Map<String, String> parameters) {
        var servers = new ArrayList<HostName>();
        serverCountsByRole.forEach((role, serverCount) ->
                IntStream.range(0, serverCount).forEach(i -> servers.add(new HostName(role, i))));
        try {
            var _ = hostCode.start(servers.getFirst(), servers, parameters);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usageError(String.valueOf(e.getMessage()));
        }
        if (loadedModel.instance().setup().serves() && parsedOptions.hasOption("--request")) {
            checkRequest(hostCode, servers, parameters);
        }
        RunCommand.warnOfBusyActions(hostCode, servers, parameters, console);
        SingleHosts.warnings(loadedModel.instance(), servers)
                .forEach(it -> console.printErr(LineWrapper.wrap("Warning: " + it, "")));
    }

    private void checkRequest(
            HostCode hostCode, List<HostName> servers, Map<String, String> parameters) {
        var allParameters = new HashMap<>(hostCode.parameters());
        allParameters.putAll(parameters);
        var session = hostCode.session(new HostName("client", 0), servers, allParameters);
        try {
            var _ = session.ask(clientRequest(parsedOptions).getBytes(StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usageError(
                    String.valueOf(e.getMessage()), "Specify a valid request with --request.");
        }
    }

    private List<String> headerLines(Map<String, Integer> serverCountsByRole, Path workFolder) {
        var serverSummary =
                serverCountsByRole.entrySet().stream()
                        .map(roleCount ->
                                TextFormat.formatCount(roleCount.getValue(), roleCount.getKey()))
                        .collect(Collectors.joining(", "));
        return List.of(
                "%s  %s on this machine, in %s"
                        .formatted(loadedModel.modelName(), serverSummary, workFolder),
                "  generated from the model; ./ironwright generate %s checks the model and tests the code"
                        .formatted(Shell.current().quote(loadedModel.modelName())),
                loadedModel.instance().setup().serves()
                        ? "  the client repeats %s (--request); type stop 1, start 1, ask REQUEST, or quit"
                                .formatted(clientRequest(parsedOptions))
                        : "  type stop 1, start 1 or quit");
    }
}
