package dev.ironwright.invariants.conform;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Parameter;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// The step logs of all hosts of one run, opened for conformance checking.
public final class Logs implements Closeable {

    private final List<StepFile> files = new ArrayList<>();
    private final JsonObject header;

    /// Opens the logs of hosts that have stopped.
    ///
    /// @param suffix the suffix of the log files' names
    /// @throws UnreadableLogException if there are no logs, or they come from different
    ///   systems
    public Logs(Path folder, String suffix) throws IOException {
        this(files(folder, suffix), false);
        if (files.isEmpty()) {
            throw new UnreadableLogException(
                    "no step logs found in %s; specify a directory that contains *%s files"
                            .formatted(folder, suffix));
        }
    }

    /// Opens the logs of running hosts. Returns empty until the given number of hosts have
    /// logged their initial states.
    ///
    /// @throws UnreadableLogException if the logs come from different systems
    public static Optional<Logs> growing(Path folder, String suffix, int hosts) throws IOException {
        var paths = Files.isDirectory(folder) ? files(folder, suffix) : List.<Path>of();
        if (paths.size() < hosts) {
            return Optional.empty();
        }
        var logs = new Logs(paths, true);
        if (logs.files.size() == hosts) {
            return Optional.of(logs);
        }
        logs.close();
        return Optional.empty();
    }

    private static List<Path> files(Path folder, String suffix) throws IOException {
        try (var names = Files.list(folder)) {
            return names.filter(it -> it.toString().endsWith(suffix)).sorted().toList();
        }
    }

    private Logs(List<Path> paths, boolean hostsAreRunning) throws IOException {
        try {
            for (var path : paths) {
                files.add(new StepFile(path, hostsAreRunning));
            }
            files.removeIf(file -> file.line() == null);
            header = commonHeader();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /// Returns the first line of the first log, after checking that all logs name the same
    /// protocol and bounds. Returns an empty object if there are no logs.
    private JsonObject commonHeader() {
        var headers = files.stream().map(file -> Objects.requireNonNull(file.line())).toList();
        for (int i = 0; i < headers.size(); i++) {
            for (var key : List.of("protocol", "bounds")) {
                var expected = headers.getFirst().get(key);
                if (expected == null || !expected.equals(headers.get(i).get(key))) {
                    throw new UnreadableLogException(
                            ("%s: this log and %s are from different systems (\"%s\""
                                            + " is %s here). Use the logs of a single run.")
                                    .formatted(
                                            files.get(i).location(),
                                            files.getFirst().location(),
                                            key,
                                            headers.get(i).get(key)));
                }
            }
        }
        return headers.isEmpty() ? new JsonObject() : headers.getFirst();
    }

    /// The name of the protocol that the hosts run.
    public String protocol() {
        return header.get("protocol").getAsString();
    }

    /// Returns the number of hosts that have written a log.
    public int hosts() {
        return files.size();
    }

    /// Returns the logged bounds in command-line syntax.
    public Map<String, String> settings() {
        var settings = new LinkedHashMap<String, String>();
        header.getAsJsonObject("bounds").entrySet().stream()
                .filter(bound -> !bound.getKey().equals("#"))
                .forEach(bound -> settings.put(bound.getKey(), setting(bound.getValue())));
        return settings;
    }

    /// Infers the bounds that set the numbers of hosts and are missing from the logs. For
    /// each role, selects a bound that yields as many hosts as have written a log.
    ///
    /// @param knownSettings the settings so far
    public Map<String, String> counts(Model model, Map<String, String> knownSettings) {
        var counts = new LinkedHashMap<String, String>();
        for (var role : hostsPerRole().entrySet()) {
            var settings = new LinkedHashMap<>(knownSettings);
            settings.putAll(counts);
            if (hosts(model, settings, role.getKey()) == role.getValue()) {
                continue;
            }
            for (var bound : model.bounds().bounds()) {
                var candidateSettings = new LinkedHashMap<>(settings);
                if (candidateSettings.putIfAbsent(bound.name(), "" + role.getValue()) == null
                        && hosts(model, candidateSettings, role.getKey()) == role.getValue()) {
                    counts.put(bound.name(), "" + role.getValue());
                    break;
                }
            }
        }
        return counts;
    }

    /// Returns the number of hosts of each role, computed from the highest host index in the
    /// logs. This is a lower bound, because a host that was stopped early may have no log.
    private Map<String, Long> hostsPerRole() {
        return files.stream()
                .map(file -> Objects.requireNonNull(file.line()).get("host").getAsString())
                .map(LoggedValues::host)
                .collect(Collectors.toMap(HostId::role, host -> host.index() + 1L, Math::max));
    }

    private static long hosts(Model model, Map<String, String> settings, String role) {
        try {
            var hosts = model.within(settings, Optional.empty()).hosts();
            return hosts.stream().filter(host -> host.role().equals(role)).count();
        } catch (IllegalArgumentException | MistakeException _) {
            return -1;
        }
    }

    private static String setting(JsonElement value) {
        return value.isJsonArray()
                ? StreamSupport.stream(value.getAsJsonArray().spliterator(), false)
                        .map(JsonElement::getAsString)
                        .collect(Collectors.joining(","))
                : value.getAsString();
    }

    /// Returns the state invariants that can be checked from the logs. This excludes claims
    /// that read hosts without a log (such as clients) or ghost variables that observe them,
    /// and claims that quantify over a domain that cannot be enumerated (such as log slots).
    public List<String> checkableClaims(Instance instance) {
        var loggedHosts =
                files.stream()
                        .map(file -> Objects.requireNonNull(file.line()).get("host").getAsString())
                        .collect(Collectors.toSet());
        var unloggedRoles =
                instance.setup().roles().stream()
                        .filter(role ->
                                instance.hosts().stream()
                                        .filter(host -> host.role().equals(role.name()))
                                        .anyMatch(host -> !loggedHosts.contains(host.toString())))
                        .<Class<?>>map(role -> role.state())
                        .toList();
        return instance.model().claims().stream()
                .filter(ClaimSampler::isStateInvariant)
                .filter(claim -> isCheckable(instance, claim, unloggedRoles))
                .map(ClaimType::name)
                .toList();
    }

    private static boolean isCheckable(
            Instance instance, ClaimType claim, List<Class<?>> unloggedRoles) {
        return Stream.concat(claim.components().stream(), claim.witness().stream())
                .allMatch(component ->
                        switch (component) {
                            case Component.Hosts(var state) -> !unloggedRoles.contains(state);
                            case Component.AllHosts(var state) -> !unloggedRoles.contains(state);
                            case Component.GhostVariables _ -> unloggedRoles.isEmpty();
                            case Component.Changes _,
                                    Component.Abstraction _,
                                    Component.TheEnvironment _,
                                    Component.SharedVariables _ ->
                                    false;
                            case Component.Values(var parameter) ->
                                    hasDomain(instance, claim, parameter);
                            case Component.Packets _,
                                    Component.AllPackets _,
                                    Component.AllCopies _,
                                    Component.Inboxes _,
                                    Component.TheBounds _ ->
                                    true;
                        });
    }

    private static boolean hasDomain(Instance instance, ClaimType claim, Parameter parameter) {
        try {
            var _ = instance.domains().of(claim.record(), parameter);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// Replays the logs in the model to their ends.
    ///
    /// @param instance the model instance, with the claims to check
    /// @throws UnreadableLogException if a line does not match the model
    public ConformanceResult follow(Instance instance) throws IOException {
        return new LogReplayer(instance, files, LogReplayer.Memory.WHOLE).follow();
    }

    /// Returns a replayer for the logs of hosts that are still running.
    ///
    /// @param instance the model instance, with the claims to check
    /// @throws UnreadableLogException if the logged hosts do not belong to the model
    public LogReplayer follower(Instance instance, LogReplayer.Memory memory) throws IOException {
        return new LogReplayer(instance, files, memory);
    }

    @Override
    public void close() throws IOException {
        for (var file : files) {
            file.close();
        }
    }
}
