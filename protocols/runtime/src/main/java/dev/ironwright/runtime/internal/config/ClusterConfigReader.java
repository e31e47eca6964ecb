package dev.ironwright.runtime.internal.config;

import dev.ironwright.runtime.ActionTimer;
import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.ClusterConfiguration.Access;
import dev.ironwright.runtime.ClusterConfiguration.Certificates;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.internal.config.ConfigurationFile.Entry;
import dev.ironwright.runtime.internal.machine.MachineLoader;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Validates the entries of a `cluster.conf` file and builds a [ClusterConfiguration].
public final class ClusterConfigReader {

    private static final String HOST_KEY_PREFIX = "host.";
    private static final String PARAMETER_KEY_PREFIX = "set.";
    private static final String TIMER_KEY_PREFIX = "timer.";
    private static final List<String> KNOWN_KEYS =
            List.of(
                    "cluster",
                    "data",
                    "log",
                    "open",
                    "predecessor",
                    "redis",
                    "status",
                    "status.values",
                    "tls.administrators",
                    "tls.certificate",
                    "tls.key",
                    "tls.authorities",
                    "tls.membership",
                    "transport");
    private static final Pattern HOST_NAME_PATTERN = Pattern.compile("(.*?)(0|[1-9]\\d{0,5})");
    private static final Pattern ADDRESS_PATTERN =
            Pattern.compile("(\\[[^]]+]|[^\\[\\]:\\s]+):(\\d{1,5})");
    private static final Pattern PORT_PATTERN = Pattern.compile("[1-9]\\d{0,4}");
    private static final int MAX_PORT = 65_535;
    private static final String DEFAULT_DATA_FOLDER = "data";
    private static final Pattern NO_DATA = Pattern.compile("(?i)none(\\h+#.*)?");

    private final ConfigurationFile file;
    private final HostCode hostCode;
    private final Map<HostName, InetSocketAddress> hostAddresses = new HashMap<>();
    private final Map<String, String> parameters;
    private final Map<String, Duration> timers = new HashMap<>();

    public ClusterConfigReader(ConfigurationFile file, HostCode hostCode) {
        this.file = file;
        this.hostCode = hostCode;
        parameters = new HashMap<>(hostCode.parameters());
    }

    public ClusterConfiguration read() throws BadConfigurationException {
        for (var entry : file.entries().entrySet()) {
            readEntry(entry.getKey(), entry.getValue());
        }
        var certificates = readCertificates();
        boolean allowsUnauthenticated = readFlag("open", "true", "false");
        boolean usesUdp = readFlag("transport", "udp", "tcp");
        var firstStatusPort = readFirstPort("status");
        var sortedHosts = orderedHosts();
        if (usesUdp && certificates.isPresent()) {
            throw file.error(
                    file.entry("transport").orElseThrow().lineNumber(),
                    "TLS is not supported over UDP; remove transport = udp or the"
                            + " tls.* settings");
        }
        if (certificates.isEmpty() && !allowsUnauthenticated) {
            checkOnlyLoopback(usesUdp ? "use TCP with TLS" : "configure TLS");
        }
        if (MachineLoader.bindingOf(hostCode.getClass()).isPresent()) {
            selectOwnMachine();
        }
        checkParameters(List.copyOf(sortedHosts.keySet()));
        return new ClusterConfiguration(
                hostCode.protocol(),
                file.entry("cluster").map(Entry::value).orElse(hostCode.protocol()),
                sortedHosts,
                parameters,
                readDataFolder(),
                certificates,
                allowsUnauthenticated,
                usesUdp,
                firstStatusPort,
                file.readPath("log"),
                readRedisPort(),
                readHealthAddress(),
                timers,
                readAccess(certificates.isPresent()),
                file.readPath("predecessor"));
    }

    /// Returns the parent of the data directories, or empty for `data = none`.
    private Optional<Path> readDataFolder() throws BadConfigurationException {
        var folder = file.readPath("data").orElse(file.resolve(DEFAULT_DATA_FOLDER));
        boolean isNone =
                file.entry("data").filter(it -> NO_DATA.matcher(it.value()).matches()).isPresent();
        // Up to 0.4.0, none was the name of a folder, which may hold data.
        return isNone && !Files.isDirectory(folder) ? Optional.empty() : Optional.of(folder);
    }

    /// A service runs the application's machine, so its configuration need not say so.
    private void selectOwnMachine() throws BadConfigurationException {
        var entry = file.entry(PARAMETER_KEY_PREFIX + "application");
        if (entry.isPresent() && !entry.get().value().equalsIgnoreCase("custom")) {
            throw file.error(
                    entry.get().lineNumber(),
                    "this service runs its own state machine; remove this line");
        }
        parameters.replace("application", "custom");
    }

    private Access readAccess(boolean usesTls) throws BadConfigurationException {
        var administrators = file.entry("tls.administrators");
        var names = new HashSet<String>();
        if (administrators.isPresent()) {
            for (var item : administrators.get().value().split(",", -1)) {
                var name = ConfigurationFile.strip(item);
                if (name.isEmpty() || name.contains("#")) {
                    throw file.error(
                            administrators.get().lineNumber(),
                            "expected servers, or certificate names separated by commas, but found "
                                    + administrators.get().value());
                }
                names.add(name);
            }
            names.remove("servers");
        }
        var values = file.entry("status.values").orElse(new Entry("hide-with-tls", 0));
        boolean hidesValues =
                switch (values.value().toLowerCase(Locale.ROOT)) {
                    case "show" -> false;
                    case "hide" -> true;
                    case "hide-with-tls" -> usesTls;
                    default ->
                            throw file.error(
                                    values.lineNumber(),
                                    "expected show, hide or hide-with-tls, but found status.values"
                                            + " = "
                                            + values.value());
                };
        boolean isMembershipOpen = readFlag("tls.membership", "anyone", "administrators");
        return new Access(usesTls && !isMembershipOpen, names, hidesValues);
    }

    private void readEntry(String key, Entry entry) throws BadConfigurationException {
        if (key.startsWith(HOST_KEY_PREFIX)) {
            addHost(key.substring(HOST_KEY_PREFIX.length()), entry);
        } else if (key.startsWith(PARAMETER_KEY_PREFIX)) {
            var parameterName = key.substring(PARAMETER_KEY_PREFIX.length());
            if (parameters.replace(parameterName, entry.value()) == null) {
                throw file.unknownWordError(
                        entry.lineNumber(),
                        "parameter",
                        parameterName,
                        hostCode.parameters().keySet());
            }
        } else if (key.startsWith(TIMER_KEY_PREFIX)) {
            addTimer(key.substring(TIMER_KEY_PREFIX.length()), entry);
        } else if (!KNOWN_KEYS.contains(key)) {
            throw file.unknownWordError(entry.lineNumber(), "key", key, knownKeys());
        }
    }

    private List<String> knownKeys() {
        var knownKeys = new ArrayList<>(KNOWN_KEYS);
        hostCode.serverRoles().forEach(role -> knownKeys.add(HOST_KEY_PREFIX + role + "0"));
        hostCode.parameters()
                .keySet()
                .forEach(parameterName -> knownKeys.add(PARAMETER_KEY_PREFIX + parameterName));
        hostCode.timers().forEach(timer -> knownKeys.add(TIMER_KEY_PREFIX + timer.action()));
        return knownKeys;
    }

    private void addTimer(String action, Entry entry) throws BadConfigurationException {
        var actions = hostCode.timers().stream().map(ActionTimer::action).toList();
        if (actions.isEmpty()) {
            throw file.error(entry.lineNumber(), "this protocol has no timers; remove this line");
        }
        if (!actions.contains(action)) {
            throw file.error(
                    entry.lineNumber(),
                    "no timer is named %s; use one of %s".formatted(action, actions));
        }
        var duration = Durations.parse(entry.value());
        if (duration.isEmpty()) {
            throw file.error(
                    entry.lineNumber(),
                    "expected a positive whole number and a unit, as in 300ms or 2s, but found "
                            + entry.value());
        }
        timers.put(action, duration.get());
    }

    private Optional<InetAddress> readHealthAddress() throws BadConfigurationException {
        var entry =
                file.entry("status")
                        .filter(it -> ConfigurationFile.unquoted(it.value()).contains(":"));
        if (entry.isEmpty()) {
            return Optional.empty();
        }
        var address = parseAddress(entry.get());
        if (address.isUnresolved()) {
            throw file.error(
                    entry.get().lineNumber(),
                    "cannot resolve %s; use an address of this machine, or 0.0.0.0 for all"
                            .formatted(address.getHostString()));
        }
        return Optional.of(address.getAddress());
    }

    private void addHost(String hostName, Entry entry) throws BadConfigurationException {
        var matcher = HOST_NAME_PATTERN.matcher(hostName);
        if (!matcher.matches()) {
            throw file.error(
                    entry.lineNumber(),
                    "expected a role and a number, as in host.%s0, but found host.%s"
                            .formatted(hostCode.serverRoles().getFirst(), hostName));
        }
        if (!hostCode.serverRoles().contains(matcher.group(1))) {
            throw file.unknownWordError(
                    entry.lineNumber(), "server role", matcher.group(1), hostCode.serverRoles());
        }
        var address = parseAddress(entry);
        if (hostAddresses.containsValue(address)) {
            throw file.error(
                    entry.lineNumber(),
                    "each server needs its own address, but another one already uses "
                            + entry.value());
        }
        hostAddresses.put(
                new HostName(matcher.group(1), Integer.parseInt(matcher.group(2))), address);
    }

    private InetSocketAddress parseAddress(Entry entry) throws BadConfigurationException {
        var matcher = ADDRESS_PATTERN.matcher(ConfigurationFile.unquoted(entry.value()));
        int port = matcher.matches() ? Integer.parseInt(matcher.group(2)) : 0;
        if (port < 1 || port > MAX_PORT) {
            throw file.error(
                    entry.lineNumber(),
                    "expected ADDRESS:PORT, as in 127.0.0.1:7400, but found " + entry.value());
        }
        return new InetSocketAddress(matcher.group(1), port);
    }

    private Map<HostName, InetSocketAddress> orderedHosts() throws BadConfigurationException {
        var sortedHosts = new LinkedHashMap<HostName, InetSocketAddress>();
        for (var role : hostCode.serverRoles()) {
            long hostCount =
                    hostAddresses.keySet().stream()
                            .filter(host -> host.role().equals(role))
                            .count();
            for (int index = 0; index < Math.max(1, hostCount); index++) {
                var host = new HostName(role, index);
                var address = hostAddresses.get(host);
                if (address == null) {
                    throw file.error(
                            "a server is missing; add %s%s = ADDRESS:PORT"
                                    .formatted(HOST_KEY_PREFIX, host));
                }
                sortedHosts.put(host, address);
            }
        }
        return sortedHosts;
    }

    private Optional<Certificates> readCertificates() throws BadConfigurationException {
        var certificatePath = file.readPath("tls.certificate");
        var privateKeyPath = file.readPath("tls.key");
        var authoritiesPath = file.readPath("tls.authorities");
        if (certificatePath.isEmpty() && privateKeyPath.isEmpty() && authoritiesPath.isEmpty()) {
            return Optional.empty();
        }
        if (certificatePath.isEmpty() || privateKeyPath.isEmpty() || authoritiesPath.isEmpty()) {
            throw file.error("TLS needs all of tls.certificate, tls.key and tls.authorities");
        }
        return Optional.of(
                new Certificates(
                        certificatePath.get(), privateKeyPath.get(), authoritiesPath.get()));
    }

    /// Reads a configuration key that has two allowed values. Returns true if its value is
    /// `trueValue`, and false if it is `falseValue` or the key is absent. Letter case is ignored.
    private boolean readFlag(String key, String trueValue, String falseValue)
            throws BadConfigurationException {
        var entry = file.entry(key).orElse(new Entry(falseValue, 0));
        boolean isTrue = entry.value().equalsIgnoreCase(trueValue);
        if (!isTrue && !entry.value().equalsIgnoreCase(falseValue)) {
            throw file.error(
                    entry.lineNumber(),
                    "expected %s or %s, but found %s = %s"
                            .formatted(trueValue, falseValue, key, entry.value()));
        }
        return isTrue;
    }

    /// Validates the protocol parameters by starting a host with them. If a single parameter
    /// causes the failure, the error names its line in the configuration file.
    private void checkParameters(List<HostName> servers) throws BadConfigurationException {
        if (hostCode.parameters().isEmpty()) {
            return;
        }
        var errorMessage = validationError(servers, parameters);
        if (errorMessage.isEmpty()) {
            return;
        }
        for (var entry : file.entries().entrySet()) {
            if (entry.getKey().startsWith(PARAMETER_KEY_PREFIX)) {
                var defaultsWithOneOverride = new HashMap<>(hostCode.parameters());
                defaultsWithOneOverride.put(
                        entry.getKey().substring(PARAMETER_KEY_PREFIX.length()),
                        entry.getValue().value());
                if (validationError(servers, defaultsWithOneOverride).equals(errorMessage)) {
                    throw file.error(entry.getValue().lineNumber(), errorMessage.get());
                }
            }
        }
        throw file.error(errorMessage.get());
    }

    private Optional<String> validationError(
            List<HostName> servers, Map<String, String> parameterValues) {
        try {
            hostCode.start(servers.getFirst(), servers, parameterValues);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private Optional<Integer> readFirstPort(String key) throws BadConfigurationException {
        var entry = file.entry(key);
        if (entry.isEmpty()) {
            return Optional.empty();
        }
        var value = ConfigurationFile.unquoted(entry.get().value());
        var portText = key.equals("status") ? value.substring(value.lastIndexOf(':') + 1) : value;
        if (!PORT_PATTERN.matcher(portText).matches()
                || Integer.parseInt(portText) + hostAddresses.size() > MAX_PORT) {
            throw file.error(
                    entry.get().lineNumber(),
                    "expected a port number, but found %s = %s"
                            .formatted(key, entry.get().value()));
        }
        return Optional.of(Integer.valueOf(portText));
    }

    private Optional<Integer> readRedisPort() throws BadConfigurationException {
        var port = readFirstPort("redis");
        if (port.isPresent()) {
            int lineNumber = file.entry("redis").orElseThrow().lineNumber();
            var errorPrefix = "redis needs a key-value service; ";
            var requiredSetting =
                    hostCode.keyValueSetting()
                            .orElseThrow(
                                    () -> file.error(lineNumber, errorPrefix + "remove this line"));
            if (!StoreQuota.hasStore(hostCode, parameters)) {
                throw file.error(
                        lineNumber,
                        errorPrefix
                                + "use "
                                + PARAMETER_KEY_PREFIX
                                + requiredSetting.replace("=", " = "));
            }
        }
        return port;
    }

    /// Throws if a host's configured address is not a loopback address. Other addresses are
    /// allowed only if the configuration enables TLS or sets `open = true`.
    private void checkOnlyLoopback(String remedy) throws BadConfigurationException {
        for (var hostAddress : hostAddresses.entrySet()) {
            var entry = file.entry(HOST_KEY_PREFIX + hostAddress.getKey());
            if (!isLoopback(hostAddress.getValue()) && entry.isPresent()) {
                throw file.error(
                        entry.get().lineNumber(),
                        ("other machines can connect to %s without authentication; %s,"
                                        + " or allow this with open = true")
                                .formatted(hostAddress.getKey(), remedy));
            }
        }
    }

    private static boolean isLoopback(InetSocketAddress address) {
        return !address.isUnresolved() && address.getAddress().isLoopbackAddress();
    }
}
