package dev.ironwright.runtime.internal.config;

import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.ClusterConfiguration.Certificates;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.internal.config.ConfigurationFile.Entry;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Validates the entries of a `cluster.conf` file and builds a [ClusterConfiguration].
public final class ClusterReader {

    private static final String HOST = "host.";
    private static final String SET = "set.";
    private static final List<String> KEYS =
            List.of(
                    "cluster",
                    "data",
                    "log",
                    "open",
                    "redis",
                    "status",
                    "tls.certificate",
                    "tls.key",
                    "tls.authorities",
                    "transport");
    private static final Pattern HOST_NAME = Pattern.compile("(.*?)(0|[1-9]\\d{0,5})");
    private static final Pattern ADDRESS = Pattern.compile("(\\[[^]]+]|[^\\[\\]:\\s]+):(\\d{1,5})");
    private static final Pattern PORT = Pattern.compile("[1-9]\\d{0,4}");
    private static final int LAST_PORT = 65_535;

    private final ConfigurationFile file;
    private final HostCode code;
    private final Map<HostName, InetSocketAddress> hosts = new HashMap<>();
    private final Map<String, String> parameters;

    public ClusterReader(ConfigurationFile file, HostCode code) {
        this.file = file;
        this.code = code;
        parameters = new HashMap<>(code.parameters());
    }

    public ClusterConfiguration read() throws BadConfigurationException {
        for (var entry : file.entries().entrySet()) {
            readEntry(entry.getKey(), entry.getValue());
        }
        var certificates = certificates();
        boolean open = readFlag("open", "true", "false");
        boolean udp = readFlag("transport", "udp", "tcp");
        var status = firstPort("status");
        var sortedHosts = orderedHosts();
        if (udp && certificates.isPresent()) {
            throw file.error(
                    file.entry("transport").orElseThrow().line(),
                    "TLS is not supported over UDP; remove transport = udp or the"
                            + " tls.* settings");
        }
        if (certificates.isEmpty() && !open) {
            checkOnlyLoopback(udp ? "use TCP with TLS" : "configure TLS");
        }
        checkParameters(List.copyOf(sortedHosts.keySet()));
        return new ClusterConfiguration(
                code.protocol(),
                file.entry("cluster").map(Entry::value).orElse(code.protocol()),
                sortedHosts,
                parameters,
                file.path("data"),
                certificates,
                open,
                udp,
                status,
                file.path("log"),
                redis());
    }

    private void readEntry(String key, Entry entry) throws BadConfigurationException {
        if (key.startsWith(HOST)) {
            addHost(key.substring(HOST.length()), entry);
        } else if (key.startsWith(SET)) {
            var parameter = key.substring(SET.length());
            if (parameters.replace(parameter, entry.value()) == null) {
                throw file.unknownWordError(
                        entry.line(), "parameter", parameter, code.parameters().keySet());
            }
        } else if (!KEYS.contains(key)) {
            throw file.unknownWordError(entry.line(), "key", key, keys());
        }
    }

    private List<String> keys() {
        var keys = new ArrayList<>(KEYS);
        code.serverRoles().forEach(role -> keys.add(HOST + role + "0"));
        code.parameters().keySet().forEach(parameter -> keys.add(SET + parameter));
        return keys;
    }

    private void addHost(String name, Entry entry) throws BadConfigurationException {
        var matcher = HOST_NAME.matcher(name);
        if (!matcher.matches()) {
            throw file.error(
                    entry.line(),
                    "expected a role and a number, as in host.%s0, but found host.%s"
                            .formatted(code.serverRoles().getFirst(), name));
        }
        if (!code.serverRoles().contains(matcher.group(1))) {
            throw file.unknownWordError(
                    entry.line(), "server role", matcher.group(1), code.serverRoles());
        }
        var address = address(entry);
        if (hosts.containsValue(address)) {
            throw file.error(
                    entry.line(),
                    "each server needs its own address, but another one already uses "
                            + entry.value());
        }
        hosts.put(new HostName(matcher.group(1), Integer.parseInt(matcher.group(2))), address);
    }

    private InetSocketAddress address(Entry entry) throws BadConfigurationException {
        var matcher = ADDRESS.matcher(entry.value());
        int port = matcher.matches() ? Integer.parseInt(matcher.group(2)) : 0;
        if (port < 1 || port > LAST_PORT) {
            throw file.error(
                    entry.line(),
                    "expected ADDRESS:PORT, as in 127.0.0.1:7400, but found " + entry.value());
        }
        return new InetSocketAddress(matcher.group(1), port);
    }

    private Map<HostName, InetSocketAddress> orderedHosts() throws BadConfigurationException {
        var sortedHosts = new LinkedHashMap<HostName, InetSocketAddress>();
        for (var role : code.serverRoles()) {
            long count = hosts.keySet().stream().filter(host -> host.role().equals(role)).count();
            for (int index = 0; index < Math.max(1, count); index++) {
                var host = new HostName(role, index);
                var address = hosts.get(host);
                if (address == null) {
                    throw file.error(
                            "a server is missing; add %s%s = ADDRESS:PORT".formatted(HOST, host));
                }
                sortedHosts.put(host, address);
            }
        }
        return sortedHosts;
    }

    private Optional<Certificates> certificates() throws BadConfigurationException {
        var certificate = file.path("tls.certificate");
        var key = file.path("tls.key");
        var authorities = file.path("tls.authorities");
        if (certificate.isEmpty() && key.isEmpty() && authorities.isEmpty()) {
            return Optional.empty();
        }
        if (certificate.isEmpty() || key.isEmpty() || authorities.isEmpty()) {
            throw file.error("TLS needs all of tls.certificate, tls.key and tls.authorities");
        }
        return Optional.of(new Certificates(certificate.get(), key.get(), authorities.get()));
    }

    /// Reads a configuration key that has two allowed values. Returns true if its value is
    /// `trueValue`, and false if it is `falseValue` or the key is absent.
    private boolean readFlag(String key, String trueValue, String falseValue)
            throws BadConfigurationException {
        var entry = file.entry(key).orElse(new Entry(falseValue, 0));
        if (!Set.of(trueValue, falseValue).contains(entry.value())) {
            throw file.error(
                    entry.line(),
                    "expected %s or %s, but found %s = %s"
                            .formatted(trueValue, falseValue, key, entry.value()));
        }
        return entry.value().equals(trueValue);
    }

    /// Validates the protocol parameters by starting a host with them. If a single parameter
    /// causes the failure, the error names its line in the configuration file.
    private void checkParameters(List<HostName> servers) throws BadConfigurationException {
        if (code.parameters().isEmpty()) {
            return;
        }
        var error = validationError(servers, parameters);
        if (error.isEmpty()) {
            return;
        }
        for (var entry : file.entries().entrySet()) {
            if (entry.getKey().startsWith(SET)) {
                var singleOverride = new HashMap<>(code.parameters());
                singleOverride.put(
                        entry.getKey().substring(SET.length()), entry.getValue().value());
                if (validationError(servers, singleOverride).equals(error)) {
                    throw file.error(entry.getValue().line(), error.get());
                }
            }
        }
        throw file.error(error.get());
    }

    private Optional<String> validationError(List<HostName> servers, Map<String, String> values) {
        try {
            code.start(servers.getFirst(), servers, values);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private Optional<Integer> firstPort(String key) throws BadConfigurationException {
        var entry = file.entry(key);
        if (entry.isEmpty()) {
            return Optional.empty();
        }
        var text = entry.get().value();
        if (!PORT.matcher(text).matches() || Integer.parseInt(text) + hosts.size() > LAST_PORT) {
            throw file.error(
                    entry.get().line(),
                    "expected a port number, but found %s = %s".formatted(key, text));
        }
        return Optional.of(Integer.valueOf(text));
    }

    private Optional<Integer> redis() throws BadConfigurationException {
        var port = firstPort("redis");
        if (port.isPresent()) {
            int line = file.entry("redis").orElseThrow().line();
            var problem = "redis needs a key-value service; ";
            var setting =
                    code.keyValueSetting()
                            .orElseThrow(() -> file.error(line, problem + "remove this line"));
            if (!setting.isEmpty()
                    && parameters.entrySet().stream()
                            .noneMatch(it ->
                                    setting.equalsIgnoreCase(it.getKey() + "=" + it.getValue()))) {
                throw file.error(line, problem + "use " + SET + setting.replace("=", " = "));
            }
        }
        return port;
    }

    /// Rejects non-loopback addresses, which require TLS or `open = true`.
    private void checkOnlyLoopback(String remedy) throws BadConfigurationException {
        for (var host : hosts.entrySet()) {
            var entry = file.entry(HOST + host.getKey());
            if (!isLoopback(host.getValue()) && entry.isPresent()) {
                throw file.error(
                        entry.get().line(),
                        ("other machines can connect to %s without authentication; %s,"
                                        + " or allow this with open = true")
                                .formatted(host.getKey(), remedy));
            }
        }
    }

    private static boolean isLoopback(InetSocketAddress address) {
        return !address.isUnresolved() && address.getAddress().isLoopbackAddress();
    }
}
