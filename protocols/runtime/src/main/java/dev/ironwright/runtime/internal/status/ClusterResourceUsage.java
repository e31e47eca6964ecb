package dev.ironwright.runtime.internal.status;

import com.google.gson.JsonParser;

import dev.ironwright.runtime.ClusterConfiguration;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The total CPU time and resident memory of a local cluster, read from its status pages.
public record ClusterResourceUsage(long processorMicros, long residentBytes) {

    private static final int TIMEOUT_MILLIS = 5_000;

    /// Queries every server. Returns empty if one has no status page on this machine.
    public static Optional<ClusterResourceUsage> now(ClusterConfiguration configuration) {
        if (configuration.status().isEmpty()) {
            return Optional.empty();
        }
        long processorMicros = 0;
        long residentBytes = 0;
        for (var server : configuration.servers()) {
            try {
                var usage = of(configuration.statusPort(server));
                processorMicros += usage.processorMicros;
                residentBytes += usage.residentBytes;
            } catch (IOException e) {
                return Optional.empty();
            }
        }
        return Optional.of(new ClusterResourceUsage(processorMicros, residentBytes));
    }

    private static ClusterResourceUsage of(int port) throws IOException {
        var page = URI.create("http://127.0.0.1:%d/status.json".formatted(port)).toURL();
        var connection = page.openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        try (var in = connection.getInputStream()) {
            var text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            var process = JsonParser.parseString(text).getAsJsonObject().getAsJsonObject("process");
            var resident = process.get("residentBytes");
            return new ClusterResourceUsage(
                    process.get("processorMicros").getAsLong(),
                    resident == null ? 0 : resident.getAsLong());
        }
    }
}
