package dev.ironwright.launcher.cli.server;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;

import dev.ironwright.invariants.report.Words;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.Interruption;
import dev.ironwright.launcher.run.LocalCluster;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.BoundsType.Bound;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Implements the local mode of `run`, which starts every server as a process on this machine.
record LocalRun(
        ParsedOptions parsed,
        LoadedModel loadedModel,
        GeneratedServers generated,
        Console console) {

    private static final int MAX_SERVERS = 32;
    static final String APPLICATION = "application";

    /// Returns the constant of a model's `Application` enum that `--app` selects.
    static String application(String name) {
        return name.endsWith(".java") ? "custom" : name.replace('-', '_');
    }

    ExitCode run() throws BadConfigurationException, IOException {
        var code = generated.code();
        if (parsed.has("--bench") && !loadedModel.instance().setup().serves()) {
            throw Failure.refused(
                    "--bench requires a protocol that serves clients, unlike "
                            + loadedModel.spec());
        }
        var settings = new LinkedHashMap<>(parsed.settings("--set"));
        parsed.text("--app").ifPresent(name -> settings.put(APPLICATION, application(name)));
        var counts = serverCounts(loadedModel.loaded(), code, settings);
        parsed.number("--local", MAX_SERVERS)
                .ifPresent(count -> counts.put(code.serverRoles().getFirst(), count));
        settings.keySet().retainAll(code.parameters().keySet());
        checkParameters(code, counts, settings);
        var folder = Files.createTempDirectory("ironwright-run-");
        if (parsed.format() == Format.TEXT) {
            console.print(header(counts, folder));
            console.print("");
        }
        var log = parsed.text("--log").map(Path::of);
        boolean udp = parsed.choice("--transport", List.of("tcp", "udp")).equals("udp");
        var setting =
                new ServerProcesses.Setting(counts, settings, !parsed.has("--in-memory"), log, udp);
        try (var servers = ServerProcesses.start(code, generated.command(), folder, setting)) {
            return parsed.has("--bench")
                    ? Measurement.of(parsed).run(code, servers, console)
                    : watch(new LocalCluster(servers, console));
        } finally {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private ExitCode watch(LocalCluster cluster) throws IOException {
        var interrupted = new AtomicBoolean();
        Interruption.onFirst(() -> {
            interrupted.set(true);
            cluster.stop();
        });
        Thread.ofPlatform().daemon().name("commands").start(() -> readCommands(cluster));
        try {
            if (loadedModel.instance().setup().serves()) {
                cluster.serve(generated.code(), request(parsed), parsed.time("--for"));
            } else {
                cluster.watch(parsed.time("--for"));
            }
        } catch (InterruptedException _) {
            return ExitCode.INTERRUPTED;
        }
        return interrupted.get() ? ExitCode.INTERRUPTED : ExitCode.OK;
    }

    static String request(ParsedOptions options) {
        return options.text("--request").orElse("1=1");
    }

    private static void readCommands(LocalCluster cluster) {
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        in.lines().forEach(cluster::submitCommand);
    }

    /// Returns the number of hosts in each server role of the model. Throws a [Failure] if a
    /// setting has an unknown name.
    private static Map<String, Integer> serverCounts(
            Loaded loadedModel, HostCode code, Map<String, String> settings) {
        var bounds = loadedModel.model().bounds().bounds().stream().map(Bound::name).toList();
        for (var name : settings.keySet()) {
            if (!bounds.contains(name) && !code.parameters().containsKey(name)) {
                throw Failure.refused(
                        "no such parameter: %s; available parameters: %s"
                                .formatted(
                                        name,
                                        code.parameters().isEmpty()
                                                ? "none"
                                                : String.join(", ", code.parameters().keySet())));
            }
        }
        // Server parameters may exceed the small ranges that the model allows.
        var modelSettings = new LinkedHashMap<>(settings);
        modelSettings.keySet().removeAll(code.parameters().keySet());
        var setup = loadedModel.model().within(modelSettings, Optional.empty()).setup();
        var counts = new LinkedHashMap<String, Integer>();
        setup.roles().stream()
                .filter(role -> code.serverRoles().contains(role.name()))
                .forEach(role -> counts.put(role.name(), role.hosts()));
        return counts;
    }

    /// Validates the parameters once, before any server starts.
    private static void checkParameters(
            HostCode code, Map<String, Integer> counts, Map<String, String> parameters) {
        var servers = new ArrayList<HostName>();
        counts.forEach((role, count) ->
                IntStream.range(0, count).forEach(i -> servers.add(new HostName(role, i))));
        try {
            var _ = code.start(servers.getFirst(), servers, parameters);
        } catch (IllegalArgumentException e) {
            throw Failure.refused(String.valueOf(e.getMessage()));
        }
    }

    private List<String> header(Map<String, Integer> counts, Path folder) {
        var servers =
                counts.entrySet().stream()
                        .map(each -> Words.count(each.getValue(), each.getKey()))
                        .collect(Collectors.joining(", "));
        return List.of(
                "%s  %s on this machine, in %s".formatted(loadedModel.spec(), servers, folder),
                "  generated from the model; ./ironwright generate %s explores it and compares the two"
                        .formatted(loadedModel.spec()),
                loadedModel.instance().setup().serves()
                        ? "  type stop 1, start 1, ask REQUEST, or quit"
                        : "  type stop 1, start 1 or quit");
    }
}
