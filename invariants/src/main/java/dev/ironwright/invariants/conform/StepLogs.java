package dev.ironwright.invariants.conform;

import com.google.common.base.Joiner;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/// The step logs of all hosts of one run, opened for conformance checking.
public final class StepLogs implements Closeable {

    private final List<StepLogFile> logFiles = new ArrayList<>();
    private final JsonObject commonHeader;

    /// Opens the logs of hosts that have stopped.
    ///
    /// @param fileSuffix the suffix of the log files' names
    /// @throws UnreadableLogException if there are no logs, one is empty or misnamed, or they
    ///   come from different systems
    public StepLogs(Path folder, String fileSuffix) throws IOException {
        this(folder, fileSuffix, false);
    }

    /// Counts the logs in a folder, including the empty ones of hosts that are starting.
    ///
    /// @throws UnreadableLogException if there are no logs, or one is misnamed
    public static int countLogs(Path folder, String fileSuffix) throws IOException {
        new StepLogs(folder, fileSuffix, true).close();
        return listLogFiles(folder, fileSuffix).size();
    }

    /// Opens the logs of running hosts. Returns empty until the given number of hosts have
    /// logged their initial states.
    ///
    /// @throws UnreadableLogException if the logs come from different systems
    public static Optional<StepLogs> openWhileRunning(
            Path folder, String fileSuffix, int expectedHostCount) throws IOException {
        var paths = Files.isDirectory(folder) ? listLogFiles(folder, fileSuffix) : List.<Path>of();
        if (paths.size() < expectedHostCount) {
            return Optional.empty();
        }
        var logs = new StepLogs(folder, fileSuffix, true);
        if (logs.logFiles.size() == expectedHostCount) {
            return Optional.of(logs);
        }
        logs.close();
        return Optional.empty();
    }

    private static List<Path> listLogFiles(Path folder, String fileSuffix) throws IOException {
        try (var folderEntries = Files.list(folder)) {
            return folderEntries
                    .filter(it -> FileNames.hasExtension(it.toString(), fileSuffix))
                    .sorted()
                    .toList();
        }
    }

    private StepLogs(Path folder, String fileSuffix, boolean hostsAreRunning) throws IOException {
        var paths = listLogFiles(folder, fileSuffix);
        try {
            for (var path : paths) {
                logFiles.add(new StepLogFile(path, hostsAreRunning));
                if (!hostsAreRunning && logFiles.getLast().currentLine() == null) {
                    throw new UnreadableLogException(
                            path
                                    + ": the log is empty or has no complete line. Make the host"
                                    + " write and flush its first line, or delete the file to check"
                                    + " only the other hosts.");
                }
            }
            for (var file : logFiles) {
                if (file.currentLine() == null) {
                    file.close();
                }
            }
            logFiles.removeIf(file -> file.currentLine() == null);
            commonHeader = readCommonHeader();
            rejectMisnamedLogs(folder, fileSuffix);
            if (paths.isEmpty()) {
                throw new UnreadableLogException(
                        "no step logs found in %s; specify a directory that contains *%s files"
                                .formatted(folder, fileSuffix));
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /// Copies of the logs that are in use, such as backups, are allowed.
    private void rejectMisnamedLogs(Path folder, String fileSuffix) throws IOException {
        var hosts = hosts();
        try (var entries = Files.list(folder)) {
            for (var path :
                    entries.filter(Files::isRegularFile)
                            .filter(it -> !FileNames.hasExtension(it.toString(), fileSuffix))
                            .sorted()
                            .toList()) {
                var host = loggedHost(path);
                if (host.isPresent() && !hosts.contains(host.get())) {
                    throw new UnreadableLogException(
                            "%s: this step log is misnamed. Rename it to %s%s, or move it out of the folder."
                                    .formatted(path, host.get(), fileSuffix));
                }
            }
        }
    }

    /// Returns the host of a file that begins like a step log.
    private static Optional<HostId> loggedHost(Path path) {
        try (var file = new StepLogFile(path, false)) {
            if (file.currentLine() == null) {
                return Optional.empty();
            }
            file.readHeader();
            return Optional.of(file.host());
        } catch (IOException | UnreadableLogException _) {
            return Optional.empty();
        }
    }

    /// Returns the first line of the first log, after checking that all logs name the same
    /// protocol and bounds. Returns an empty object if there are no logs.
    private JsonObject readCommonHeader() {
        var hosts = new HashSet<HostId>();
        for (var file : logFiles) {
            file.readHeader();
            var bounds = Objects.requireNonNull(file.currentLine()).getAsJsonObject("bounds");
            bounds.asMap().replaceAll((_, value) -> new JsonPrimitive(toSettingText(value)));
            if (!hosts.add(file.host())) {
                throw new UnreadableLogException(
                        "%s: %s has a second log. Keep one file for each host."
                                .formatted(file.currentLocation(), file.host()));
            }
        }
        var headers =
                logFiles.stream().map(file -> Objects.requireNonNull(file.currentLine())).toList();
        for (int i = 0; i < headers.size(); i++) {
            for (var headerKey : List.of("protocol", "bounds")) {
                var expectedValue = headers.getFirst().get(headerKey);
                if (expectedValue == null || !expectedValue.equals(headers.get(i).get(headerKey))) {
                    throw new UnreadableLogException(
                            ("%s: this log and %s are from different systems (\"%s\""
                                            + " is %s here). Use the logs of a single run.")
                                    .formatted(
                                            logFiles.get(i).currentLocation(),
                                            logFiles.getFirst().currentLocation(),
                                            headerKey,
                                            headers.get(i).get(headerKey)));
                }
            }
        }
        return headers.isEmpty() ? new JsonObject() : headers.getFirst();
    }

    /// The hosts that have a log.
    public List<HostId> hosts() {
        return logFiles.stream().map(StepLogFile::host).toList();
    }

    /// The name of the protocol that the hosts run.
    public String protocolName() {
        return commonHeader.get("protocol").getAsString();
    }

    /// Returns the logged bounds in command-line syntax.
    public Map<String, String> boundSettings() {
        var boundSettings = new LinkedHashMap<String, String>();
        commonHeader.getAsJsonObject("bounds").entrySet().stream()
                .filter(bound -> !bound.getKey().equals("#"))
                .forEach(bound ->
                        boundSettings.put(bound.getKey(), toSettingText(bound.getValue())));
        return boundSettings;
    }

    /// The instance that logs are checked against.
    ///
    /// @param assumption a sentence that names the hosts that were omitted for lack of a log
    public record LoggedInstance(Instance instance, Optional<String> assumption) {

        /// Returns the doubts of a result for this instance, including its assumption.
        public List<Doubt> doubtsOf(ConformanceResult result) {
            var doubts = new ArrayList<Doubt>();
            assumption
                    .filter(_ -> result instanceof ConformanceResult.Conforms)
                    .map(it -> it + " Add the missing logs, or confirm this with --set.")
                    .ifPresent(it -> doubts.add(new Doubt(Doubt.Kind.UNCHECKED_CLAIM, it)));
            doubts.addAll(result.doubts());
            return doubts;
        }
    }

    /// Applies the bounds in the logs to an instance, and infers the missing numbers of hosts.
    ///
    /// @param fixedSettings the user's settings, which take precedence over both
    public LoggedInstance instantiate(Instance configured, Map<String, String> fixedSettings) {
        var model = configured.model();
        var network = Optional.of(configured.setup().network());
        var settings = BoundsType.settingsOf(configured.bounds());
        var known = new LinkedHashMap<>(model.bounds().withAddedParameters(boundSettings()));
        known.keySet().retainAll(settings.keySet());
        known.putAll(fixedSettings);
        settings.putAll(known);
        var expectedHosts = model.within(settings, network).hosts();
        var counts = inferHostCountBounds(model, settings, known.keySet());
        settings.putAll(counts);
        var instance = model.within(settings, network);
        var omitted = expectedHosts.stream().filter(it -> instance.indexOf(it) < 0).toList();
        var list = Joiner.on(", ");
        var assumption =
                "There is no log of %s, so the check assumed %s."
                        .formatted(list.join(omitted), list.join(counts.entrySet()));
        return new LoggedInstance(
                instance, omitted.isEmpty() ? Optional.empty() : Optional.of(assumption));
    }

    /// Infers the bounds that set the numbers of hosts and are missing from the logs. For
    /// each role, selects a bound that yields as many hosts as have written a log.
    ///
    /// @param knownSettings the settings so far
    private Map<String, String> inferHostCountBounds(
            Model model, Map<String, String> knownSettings, Set<String> fixedBounds) {
        var hostCountBounds = new LinkedHashMap<String, String>();
        for (var roleAndCount : hostCountsByRole().entrySet()) {
            var boundSettings = new LinkedHashMap<>(knownSettings);
            boundSettings.putAll(hostCountBounds);
            if (countHostsOfRole(model, boundSettings, roleAndCount.getKey())
                    == roleAndCount.getValue()) {
                continue;
            }
            for (var bound : model.bounds().bounds()) {
                var candidateSettings = new LinkedHashMap<>(boundSettings);
                candidateSettings.put(bound.name(), "" + roleAndCount.getValue());
                if (!fixedBounds.contains(bound.name())
                        && !hostCountBounds.containsKey(bound.name())
                        && countHostsOfRole(model, candidateSettings, roleAndCount.getKey())
                                == roleAndCount.getValue()) {
                    hostCountBounds.put(bound.name(), "" + roleAndCount.getValue());
                    break;
                }
            }
        }
        return hostCountBounds;
    }

    /// Returns the number of hosts of each role, computed from the highest host index in the
    /// logs. This is a lower bound, because a host that was stopped early may have no log.
    private Map<String, Long> hostCountsByRole() {
        return logFiles.stream()
                .map(StepLogFile::host)
                .collect(Collectors.toMap(HostId::role, host -> host.index() + 1L, Math::max));
    }

    private static long countHostsOfRole(
            Model model, Map<String, String> boundSettings, String roleName) {
        try {
            var hosts = model.within(boundSettings, Optional.empty()).hosts();
            return hosts.stream().filter(host -> host.role().equals(roleName)).count();
        } catch (IllegalArgumentException | MistakeException _) {
            return -1;
        }
    }

    private static String toSettingText(JsonElement value) {
        if (value instanceof JsonPrimitive number && number.isNumber()) {
            return number.getAsString().replaceFirst("\\.0+$", "");
        }
        return value.isJsonArray()
                ? StreamSupport.stream(value.getAsJsonArray().spliterator(), false)
                        .map(StepLogs::toSettingText)
                        .collect(Collectors.joining(","))
                : value.isJsonPrimitive() ? value.getAsString() : value.toString();
    }

    /// Replays the logs in the model to their ends.
    ///
    /// @param instance the model instance, with the claims to check
    /// @throws UnreadableLogException if a line does not match the model
    public ConformanceResult replayToEnd(Instance instance) throws IOException {
        return replayToEnd(instance, LogReplayer.Effort.DEFAULT);
    }

    /// As [#replayToEnd(Instance)], with the given effort.
    public ConformanceResult replayToEnd(Instance instance, LogReplayer.Effort effort)
            throws IOException {
        return new LogReplayer(
                        instance, logFiles, LogReplayer.MemoryLimits.KEEP_ALL_PACKETS, effort)
                .replayToEnd();
    }

    /// Returns a replayer for the logs of hosts that are still running.
    ///
    /// @param instance the model instance, with the claims to check
    /// @throws UnreadableLogException if the logged hosts do not belong to the model
    public LogReplayer createLiveReplayer(Instance instance, LogReplayer.MemoryLimits memoryLimits)
            throws IOException {
        return new LogReplayer(instance, logFiles, memoryLimits, LogReplayer.Effort.LIVE);
    }

    @Override
    public void close() throws IOException {
        for (var file : logFiles) {
            file.close();
        }
    }
}
