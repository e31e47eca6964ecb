package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.internal.host.HostState;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The contents of a data directory with an empty journal.
///
/// @param properties the settings stored in the directory's `identity` file
/// @param snapshot an encoded [HostState]
record ServerImage(
        long incarnation,
        Map<String, String> properties,
        @SuppressWarnings("ArrayRecordComponent") byte[] snapshot) {

    byte[] write() {
        var out = new ByteWriter(1 << 16).putLong(incarnation).putNumber(properties.size());
        properties.forEach(
                (key, value) -> out.putBytes(key.getBytes(UTF_8)).putBytes(value.getBytes(UTF_8)));
        return out.putBytes(snapshot).finish();
    }

    static ServerImage read(byte[] bytes) throws IOException {
        var in = new ByteReader(ByteBuffer.wrap(bytes));
        long incarnation = in.readLong();
        var properties = new TreeMap<String, String>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            properties.put(new String(in.readBytes(), UTF_8), new String(in.readBytes(), UTF_8));
        }
        return new ServerImage(incarnation, properties, in.readBytes());
    }

    String property(String key) {
        return properties.getOrDefault(key, "");
    }

    ServerImage with(String key, String value) {
        var newProperties = new TreeMap<>(properties);
        newProperties.put(key, value);
        return new ServerImage(incarnation, newProperties, snapshot);
    }

    /// Returns this image with new incarnations, given in the order of the servers.
    ServerImage withIncarnations(int self, List<Long> incarnations) throws IOException {
        var state = HostState.parse(snapshot, incarnations.size());
        var links = new ArrayList<HostState.Link>();
        for (var link : state.links()) {
            links.add(
                    new HostState.Link(
                            links.size() == self ? 0 : incarnations.get(links.size()),
                            link.received(),
                            link.acknowledged(),
                            link.first(),
                            link.messages()));
        }
        return new ServerImage(
                incarnations.get(self),
                properties,
                new HostState(state.time(), state.sent(), state.host(), state.waiting(), links)
                        .write());
    }
}
