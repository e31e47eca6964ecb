package dev.ironwright.runtime.internal.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The cluster to which a service moves. Seals store its encoding, and clients receive it.
///
/// @param termBase the base of its terms, which exceeds all terms of its predecessor
public record Successor(String name, long termBase, List<Member> members) {
    /// No generated message starts with these bytes, so clients of earlier releases ignore the frame.
    private static final int MAGIC = 0xFFFF_FF4D;

    /// One server of the successor.
    ///
    /// @param incarnation identifies the only data directory that may continue as this server
    public record Member(HostName name, String host, int port, long incarnation) {}

    public Successor {
        members = List.copyOf(members);
    }

    /// Returns the servers' addresses, whose host names each connection resolves.
    public Map<HostName, InetSocketAddress> addresses() {
        var addresses = new LinkedHashMap<HostName, InetSocketAddress>();
        members.forEach(
                it -> addresses.put(it.name, InetSocketAddress.createUnresolved(it.host, it.port)));
        return addresses;
    }

    public byte[] encode() {
        var out =
                new ByteWriter(128)
                        .putInt(MAGIC)
                        .putBytes(name.getBytes(UTF_8))
                        .putVarLong(termBase);
        for (var member : members) {
            out.putHostName(member.name)
                    .putBytes(member.host.getBytes(UTF_8))
                    .putVarLong(member.port)
                    .putLong(member.incarnation);
        }
        return out.finish();
    }

    /// Returns the successor that some bytes encode, or empty if they encode something else.
    public static Optional<Successor> decode(byte[] bytes) {
        if (bytes.length < Integer.BYTES || ByteBuffer.wrap(bytes).getInt() != MAGIC) {
            return Optional.empty();
        }
        var in = new ByteReader(ByteBuffer.wrap(bytes).position(Integer.BYTES));
        try {
            var name = new String(in.readBytes(), UTF_8);
            long termBase = in.readVarLong();
            var members = new ArrayList<Member>();
            do {
                members.add(
                        new Member(
                                in.readHostName(),
                                new String(in.readBytes(), UTF_8),
                                in.readVarInt(),
                                in.readLong()));
            } while (in.hasMore());
            return Optional.of(new Successor(name, termBase, members));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return members.stream()
                .map(it -> it.host + ":" + it.port)
                .collect(Collectors.joining(", "));
    }
}
