package dev.ironwright.runtime.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The part of a [Hello] that shows whether two servers may work together.
///
/// @param members the incarnation of each server, or 0 if unknown; these identify the cluster
/// @param settings the code digest, fixed parameters and state at the last upgrade
public record PeerProfile(List<Long> members, Map<String, String> settings) {

    static PeerProfile of(DurableHost host, long incarnation) {
        var code = host.setup().code();
        var settings = new TreeMap<String, String>();
        settings.put(Upgrade.CODE, code.codeDigest());
        var fixedParameters = host.setup().allParameters();
        fixedParameters.keySet().removeAll(code.tuningParameters());
        fixedParameters.forEach((name, value) -> settings.put(Upgrade.PARAMETER + name, value));
        if (!host.baseline.isEmpty()) {
            settings.put(Upgrade.BASELINE, host.baseline);
        }
        return new PeerProfile(
                host.peers().stream()
                        .map(it -> it == host.self() ? incarnation : it.incarnation)
                        .toList(),
                settings);
    }

    /// Returns true if both servers have joined clusters, and these have no member in common.
    public boolean isForeign(PeerProfile other) {
        boolean conflict = false;
        for (int i = 0; i < Math.min(members.size(), other.members.size()); i++) {
            long ownIncarnation = members.get(i);
            long otherIncarnation = other.members.get(i);
            if (ownIncarnation != 0 && ownIncarnation == otherIncarnation) {
                return false;
            }
            conflict |= ownIncarnation != 0 && otherIncarnation != 0;
        }
        return conflict && hasJoined() && other.hasJoined();
    }

    private boolean hasJoined() {
        return members.stream().filter(member -> member != 0).count() > 1;
    }

    /// Returns the reason why the other server is incompatible, if it is.
    Optional<String> mismatch(PeerProfile other) {
        for (var entry : settings.entrySet()) {
            var otherValue = other.settings.getOrDefault(entry.getKey(), entry.getValue());
            if (!otherValue.equals(entry.getValue())) {
                return Optional.of(
                        entry.getKey().equals(Upgrade.BASELINE)
                                ? "it was upgraded at another state of the state machine. Return to"
                                        + " the previous code and let all servers catch up before"
                                        + " upgrading, or replace the member."
                                : "its %s is %s, but this server's is %s. Use the same on all servers."
                                        .formatted(entry.getKey(), otherValue, entry.getValue()));
            }
        }
        return Optional.empty();
    }

    byte[] write() {
        var out = new ByteWriter(256).putNumber(members.size());
        members.forEach(out::putLong);
        settings.forEach(
                (key, value) -> out.putBytes(key.getBytes(UTF_8)).putBytes(value.getBytes(UTF_8)));
        return out.finish();
    }

    static PeerProfile read(byte[] bytes) throws IOException {
        var in = new ByteReader(ByteBuffer.wrap(bytes));
        var members = new ArrayList<Long>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            members.add(in.readLong());
        }
        var settings = new TreeMap<String, String>();
        while (in.hasMore()) {
            settings.put(new String(in.readBytes(), UTF_8), new String(in.readBytes(), UTF_8));
        }
        return new PeerProfile(members, settings);
    }
}
