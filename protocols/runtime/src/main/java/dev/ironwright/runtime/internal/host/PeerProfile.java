package dev.ironwright.runtime.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.runtime.internal.io.TextDigest;
import dev.ironwright.runtime.internal.schema.IdentityKeys;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The part of a [Hello] that shows whether two servers may work together.
///
/// @param memberIncarnations the incarnation of each server, or 0 if unknown; these identify the
///     cluster. Empty if the server belongs to none yet
/// @param settings the code digest, fixed parameters and state at the last upgrade
public record PeerProfile(List<Long> memberIncarnations, Map<String, String> settings) {

    private static final String AWAITS_PREDECESSOR_KEY = "awaits predecessor";

    /// Servers over connections have sent their resets to each other since 0.6.0.
    private static final String SENDS_RESETS_KEY = "sends resets";

    static PeerProfile of(DurableHost host, long incarnation) {
        var settings = sharedSettings(host.setup(), host.host);
        if (host.formation.awaitsPredecessor()) {
            settings.put(AWAITS_PREDECESSOR_KEY, "true");
        }
        if (host.setup().code().resetsConnections()) {
            settings.put(SENDS_RESETS_KEY, "true");
        }
        host.upgradeBaseline.addToSettings(settings);
        host.time.addToSettings(settings);
        return new PeerProfile(
                host.formation.isWaiting()
                        ? List.of()
                        : host.peers().stream()
                                .map(it -> it == host.selfPeer() ? incarnation : it.incarnation)
                                .toList(),
                settings);
    }

    /// Returns the code and the parameters that all servers of a cluster must share.
    static Map<String, String> sharedSettings(HostSetup setup, Host host) {
        var code = setup.code();
        var settings = new TreeMap<String, String>();
        // Replicas of a service share the machine that executed their first entry. Their log names
        // the later ones, so one that lacks the next machine may vote until it reaches that entry.
        settings.put(
                IdentityKeys.CODE_DIGEST,
                MachineMonitor.serviceIn(host)
                        .map(it ->
                                TextDigest.of(
                                        CodeDigest.of(code.getClass()).model()
                                                + it.versions().originOf(it.state())))
                        .orElseGet(code::codeDigest));
        var fixedParameters = setup.allParameters();
        fixedParameters.keySet().removeAll(code.tuningParameters());
        fixedParameters.forEach(
                (name, value) -> settings.put(IdentityKeys.PARAMETER_PREFIX + name, value));
        return settings;
    }

    boolean awaitsPredecessor() {
        return settings.containsKey(AWAITS_PREDECESSOR_KEY);
    }

    /// Returns true if both servers have joined clusters, and these have no member in common.
    public boolean isFromOtherCluster(PeerProfile otherProfile) {
        boolean hasIncarnationConflict = false;
        for (int i = 0;
                i < Math.min(memberIncarnations.size(), otherProfile.memberIncarnations.size());
                i++) {
            long ownIncarnation = memberIncarnations.get(i);
            long otherIncarnation = otherProfile.memberIncarnations.get(i);
            if (ownIncarnation != 0 && ownIncarnation == otherIncarnation) {
                return false;
            }
            hasIncarnationConflict |= ownIncarnation != 0 && otherIncarnation != 0;
        }
        return hasIncarnationConflict;
    }

    /// Returns whether the server belongs to no cluster yet; see [ClusterFormation].
    boolean isWaiting() {
        return memberIncarnations.isEmpty();
    }

    /// Returns the reason why the other server is incompatible, if it is.
    Optional<String> findIncompatibility(PeerProfile otherProfile, HostCode code) {
        var difference = findDifference(settings, otherProfile.settings, code);
        if (difference.isEmpty()
                && code.resetsConnections()
                && !otherProfile.settings.containsKey(SENDS_RESETS_KEY)) {
            return Optional.of(
                    "it runs an earlier release of Ironwright, which resets connections"
                        + " differently. Stop all servers, and start them with the same release.");
        }
        return difference;
    }

    static Optional<String> findDifference(
            Map<String, String> settings, Map<String, String> otherSettings, HostCode code) {
        for (var setting : settings.entrySet()) {
            var key = setting.getKey();
            var otherValue = otherSettings.getOrDefault(key, setting.getValue());
            if (!UpgradeBaseline.isKey(key)
                    && !ClusterTime.isKey(key)
                    && !UpgradeCheck.isSameValue(code, key, otherValue, setting.getValue())) {
                return Optional.of(
                        "its %s is %s, but this server's is %s. Use the same on all servers."
                                .formatted(key, otherValue, setting.getValue()));
            }
        }
        return Optional.empty();
    }

    /// Returns why the two servers' upgrades conflict, if they do.
    Optional<String> findUpgradeConflict(PeerProfile otherProfile, boolean hasSameRole) {
        return UpgradeBaseline.isIn(otherProfile.settings)
                ? UpgradeBaseline.in(settings)
                        .findConflict(UpgradeBaseline.in(otherProfile.settings), hasSameRole)
                : Optional.empty();
    }

    byte[] encode() {
        var out = new ByteWriter(256).putVarLong(memberIncarnations.size());
        memberIncarnations.forEach(out::putLong);
        settings.forEach(
                (key, value) -> out.putBytes(key.getBytes(UTF_8)).putBytes(value.getBytes(UTF_8)));
        return out.finish();
    }

    static PeerProfile read(byte[] bytes) throws IOException {
        var in = new ByteReader(ByteBuffer.wrap(bytes));
        var memberIncarnations = new ArrayList<Long>();
        for (int remainingCount = in.readVarInt(); remainingCount > 0; remainingCount--) {
            memberIncarnations.add(in.readLong());
        }
        var settings = new TreeMap<String, String>();
        while (in.hasMore()) {
            settings.put(new String(in.readBytes(), UTF_8), new String(in.readBytes(), UTF_8));
        }
        return new PeerProfile(memberIncarnations, settings);
    }
}
