package dev.ironwright.runtime;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.ToNumberPolicy;

import dev.ironwright.runtime.internal.host.MachineMonitor;
import dev.ironwright.runtime.internal.host.OperatorRequests;
import dev.ironwright.runtime.internal.machine.MachineVersions;

import org.jspecify.annotations.Nullable;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The section of a server's status from which an operator's command prepares an upgrade or a move.
///
/// @param directory the incarnation of the data directory, in hexadecimal
/// @param termBase the base of the terms, or -1 until restored servers have agreed on one
/// @param operatorRequests the number of the operator's newest executed request
/// @param machine the machine of a service's state
/// @param nextMachine the machine to which this server could upgrade that state
/// @param movedTo the addresses of the successor
/// @param unconnected the peers to which the server has no connection
record ReconfigurationStatus(
        String directory,
        long termBase,
        long operatorRequests,
        @Nullable Machine machine,
        @Nullable Machine nextMachine,
        @Nullable String movedTo,
        boolean waitsForMove,
        List<String> unconnected) {

    static final String KEY = "reconfiguration";

    private static final Gson GSON =
            new GsonBuilder().setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE).create();

    record Machine(String name, String digest) {
        static Machine of(MachineVersions.Version version) {
            return new Machine(version.name(), version.digest());
        }

        @Override
        public String toString() {
            return "%s (%s)".formatted(name, digest);
        }
    }

    static ReconfigurationStatus of(HostLoop loop, Transport transport) {
        var host = loop.durableHost();
        var service = MachineMonitor.serviceIn(host.host);
        var restoration = host.time.restoration();
        return new ReconfigurationStatus(
                HexFormat.of().toHexDigits(loop.incarnation()),
                restoration.isAgreed() ? restoration.termBase() : -1,
                OperatorRequests.newestNumber(host, OperatorRequests.OPERATOR),
                service.map(it -> Machine.of(it.versions().versionOf(it.state()))).orElse(null),
                service.flatMap(it -> it.versions().nextVersionOf(it.state()))
                        .map(Machine::of)
                        .orElse(null),
                loop.successor().map(Object::toString).orElse(null),
                loop.formation().awaitsPredecessor(),
                loop.peerLinks().stream()
                        .map(link -> link.peer().name)
                        .filter(peer -> !transport.isConnected(peer))
                        .map(HostName::toString)
                        .toList());
    }

    /// Returns the section of a status, if that server can be upgraded or moved.
    static Optional<ReconfigurationStatus> in(JsonObject status) {
        return Optional.ofNullable(GSON.fromJson(status.get(KEY), ReconfigurationStatus.class));
    }

    Map<?, ?> toFields() {
        return GSON.fromJson(GSON.toJsonTree(this), Map.class);
    }

    long incarnation() {
        return HexFormat.fromHexDigitsToLong(directory);
    }
}
