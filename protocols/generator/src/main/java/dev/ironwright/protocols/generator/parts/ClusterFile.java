package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;

/// Generates a `cluster.conf` that runs all of the model's servers on localhost.
final class ClusterFile {

    private static final int FIRST_PORT = 7400;

    private ClusterFile() {}

    static String text(Instance instance) {
        var lines = new ArrayList<String>();
        lines.add("# Server addresses. All servers and clients use the same file.");
        int port = FIRST_PORT;
        for (var host : instance.hosts()) {
            if (isServer(instance, host.role())) {
                lines.add("host.%s = 127.0.0.1:%d".formatted(host, port++));
            }
        }
        lines.add("");
        lines.add("# Each server stores its persistent state in a subfolder of this folder.");
        lines.add("data = data");
        return String.join("\n", lines) + "\n";
    }

    /// Returns the name of the first server.
    static String firstServer(Instance instance) {
        return instance.hosts().stream()
                .filter(host -> isServer(instance, host.role()))
                .findFirst()
                .orElseThrow()
                .toString();
    }

    private static boolean isServer(Instance instance, String role) {
        var clients = instance.setup().clients();
        return instance.setup().roles().stream()
                .filter(each -> each.name().equals(role))
                .noneMatch(each -> clients.filter(it -> it.role() == each.state()).isPresent());
    }
}
