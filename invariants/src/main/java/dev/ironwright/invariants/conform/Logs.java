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
    private final JsonObject first;

    /// The logs of hosts that have ended.
    ///
    /// @param ending what the names of the files end with
    /// @throws UnreadableLogException when there are none, or not of one system
    public Logs(Path folder, String ending) throws IOException {
        this(files(folder, ending), false);
        if (files.isEmpty()) {
            throw new UnreadableLogException(
                    "no step logs found in %s; specify a directory that contains *%s files"
                            .formatted(folder, ending));
        }
    }

    /// The logs of hosts that run; empty until so many have written how they began.
    ///
    /// @throws UnreadableLogException when they are not of one system
    public static Optional<Logs> growing(Path folder, String ending, int hosts) throws IOException {
        var paths = Files.isDirectory(folder) ? files(folder, ending) : List.<Path>of();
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

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (var names = Files.list(folder)) {
            return names.filter(it -> it.toString().endsWith(ending)).sorted().toList();
        }
    }

    private Logs(List<Path> paths, boolean growing) throws IOException {
        try {
            for (var path : paths) {
                files.add(new StepFile(path, growing));
            }
            files.removeIf(file -> file.line() == null);
            first = first();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /// The line with which the first host began; empty without any.
    private JsonObject first() {
        var begins = files.stream().map(file -> Objects.requireNonNull(file.line())).toList();
        for (int i = 0; i < begins.size(); i++) {
            for (var key : List.of("protocol", "bounds")) {
                var one = begins.getFirst().get(key);
                if (one == null || !one.equals(begins.get(i).get(key))) {
                    throw new UnreadableLogException(
                            ("%s: this log and %s are from different systems (\"%s\""
                                            + " is %s here). Use the logs of a single run.")
                                    .formatted(
                                            files.get(i).place(),
                                            files.getFirst().place(),
                                            key,
                                            begins.get(i).get(key)));
                }
            }
        }
        return begins.isEmpty() ? new JsonObject() : begins.getFirst();
    }

    /// The name of the protocol that the hosts run.
    public String protocol() {
        return first.get("protocol").getAsString();
    }

    /// How many hosts have written one.
    public int hosts() {
        return files.size();
    }

    /// Its bounds, as on the command line.
    public Map<String, String> settings() {
        var settings = new LinkedHashMap<String, String>();
        first.getAsJsonObject("bounds").entrySet().stream()
                .filter(bound -> !bound.getKey().equals("#"))
                .forEach(bound -> settings.put(bound.getKey(), setting(bound.getValue())));
        return settings;
    }

    /// The bounds that say how many hosts there are, where the logs do not tell them: each is the one
    /// that makes as many as wrote a log.
    ///
    /// @param known the settings so far
    public Map<String, String> counts(Model model, Map<String, String> known) {
        var counts = new LinkedHashMap<String, String>();
        for (var role : roles().entrySet()) {
            var settings = new LinkedHashMap<>(known);
            settings.putAll(counts);
            if (hosts(model, settings, role.getKey()) == role.getValue()) {
                continue;
            }
            for (var bound : model.bounds().bounds()) {
                var more = new LinkedHashMap<>(settings);
                if (more.putIfAbsent(bound.name(), "" + role.getValue()) == null
                        && hosts(model, more, role.getKey()) == role.getValue()) {
                    counts.put(bound.name(), "" + role.getValue());
                    break;
                }
            }
        }
        return counts;
    }

    /// How many hosts of each role there are at least: one that was stopped early has written nothing.
    private Map<String, Long> roles() {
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

    /// The claims about states that can be asked. Those about hosts that write no log, such as clients,
    /// and about what ghost variables have seen of them, cannot; nor can those about all of more values
    /// than can be listed, such as the slots of a running system.
    public List<String> askable(Instance instance) {
        var logged =
                files.stream()
                        .map(file -> Objects.requireNonNull(file.line()).get("host").getAsString())
                        .collect(Collectors.toSet());
        var silent =
                instance.setup().roles().stream()
                        .filter(role ->
                                instance.hosts().stream()
                                        .filter(host -> host.role().equals(role.name()))
                                        .anyMatch(host -> !logged.contains(host.toString())))
                        .<Class<?>>map(role -> role.state())
                        .toList();
        return instance.model().claims().stream()
                .filter(ClaimSampler::isOfStates)
                .filter(claim -> isAskable(instance, claim, silent))
                .map(ClaimType::name)
                .toList();
    }

    private static boolean isAskable(Instance instance, ClaimType claim, List<Class<?>> silent) {
        return Stream.concat(claim.components().stream(), claim.witness().stream())
                .allMatch(component ->
                        switch (component) {
                            case Component.Hosts(var state) -> !silent.contains(state);
                            case Component.AllHosts(var state) -> !silent.contains(state);
                            case Component.GhostVariables _ -> silent.isEmpty();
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

    /// Follows the hosts through the model to the ends of their logs.
    ///
    /// @param instance with the claims to be asked
    /// @throws UnreadableLogException when a line is none of this model
    public ConformanceResult follow(Instance instance) throws IOException {
        return new LogReplayer(instance, files, LogReplayer.Memory.WHOLE).follow();
    }

    /// Follows hosts that go on.
    ///
    /// @param instance with the claims to be asked
    /// @throws UnreadableLogException when the hosts are none of this model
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
