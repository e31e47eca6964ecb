package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.internal.host.DurableHost;
import dev.ironwright.runtime.internal.host.HostSnapshot;
import dev.ironwright.runtime.internal.host.Restoration;
import dev.ironwright.runtime.internal.host.Snapshots;
import dev.ironwright.runtime.internal.host.StoredClock;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.runtime.internal.session.SessionHost;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The contents of a data directory with an empty journal.
///
/// @param properties the settings stored in the directory's `identity` file
/// @param encodedSnapshot an encoded [HostSnapshot]
record ServerImage(
        long incarnation,
        Map<String, String> properties,
        @SuppressWarnings("ArrayRecordComponent") byte[] encodedSnapshot) {

    byte[] encode() {
        var out = new ByteWriter(1 << 16).putLong(incarnation).putVarLong(properties.size());
        properties.forEach(
                (key, value) -> out.putBytes(key.getBytes(UTF_8)).putBytes(value.getBytes(UTF_8)));
        return out.putBytes(encodedSnapshot).finish();
    }

    static ServerImage decode(byte[] bytes) throws IOException {
        var in = new ByteReader(ByteBuffer.wrap(bytes));
        long incarnation = in.readLong();
        var properties = new TreeMap<String, String>();
        for (int remainingPropertyCount = in.readVarInt();
                remainingPropertyCount > 0;
                remainingPropertyCount--) {
            properties.put(new String(in.readBytes(), UTF_8), new String(in.readBytes(), UTF_8));
        }
        return new ServerImage(incarnation, properties, in.readBytes());
    }

    /// What a new server takes from an existing one, apart from the model's state.
    record Origin(long timeMillis, StoredClock clock, Restoration restoration) {
        static Origin of(DurableHost host) {
            return new Origin(host.timeMillis, host.time.clock(), host.time.restoration());
        }
    }

    /// Returns the snapshot of a server that has exchanged no message yet.
    ///
    /// @param state a [Host#state] that the model has derived from other servers
    static byte[] snapshotOfNewServer(HostSetup setup, byte[] state, List<Origin> origins)
            throws IOException {
        var latest = Collections.max(origins, Comparator.comparingLong(Origin::timeMillis));
        var restoration =
                origins.stream()
                        .map(Origin::restoration)
                        .reduce(Restoration::mergedWith)
                        .orElseThrow();
        var host = setup.restore(state);
        if (host instanceof SessionHost sessions) {
            sessions.succeedLostServer(latest.timeMillis);
        }
        var peerLinkStates =
                Collections.nCopies(
                        setup.hosts().size(), new HostSnapshot.PeerState(0, 0, 0, 1, List.of()));
        var trailer =
                new HostSnapshot.Trailer(
                        0, restoration, Optional.of(latest.clock.forReplacement()), Map.of());
        var snapshot =
                new HostSnapshot(
                        latest.timeMillis, 0, host.state(), List.of(), peerLinkStates, trailer);
        return Snapshots.encodeAndVerify(snapshot, setup);
    }

    String property(String key) {
        return properties.getOrDefault(key, "");
    }

    ServerImage withProperty(String key, String value) {
        var newProperties = new TreeMap<>(properties);
        newProperties.put(key, value);
        return new ServerImage(incarnation, newProperties, encodedSnapshot);
    }

    /// Returns this image with new incarnations, given in the order of the servers.
    ServerImage withIncarnations(int serverIndex, List<Long> incarnations) throws IOException {
        var state = HostSnapshot.parse(encodedSnapshot, incarnations.size());
        var peerLinks = new ArrayList<HostSnapshot.PeerState>();
        for (var peerLink : state.peerStates()) {
            peerLinks.add(
                    new HostSnapshot.PeerState(
                            peerLinks.size() == serverIndex
                                    ? 0
                                    : incarnations.get(peerLinks.size()),
                            peerLink.lastReceivedSequence(),
                            peerLink.lastAckedSequence(),
                            peerLink.firstQueuedSequence(),
                            peerLink.queuedMessages()));
        }
        return new ServerImage(
                incarnations.get(serverIndex),
                properties,
                new HostSnapshot(
                                state.timeMillis(),
                                state.sentMessageCount(),
                                state.encodedHostState(),
                                state.deferredPackets(),
                                peerLinks,
                                state.trailer())
                        .encode());
    }
}
