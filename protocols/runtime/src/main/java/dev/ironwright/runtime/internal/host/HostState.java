package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// The contents of a server's snapshot, encoded with [ByteWriter]:
///
/// ```
/// time of the last change · count of messages sent to servers · host state
/// count of deferred packets · for each: role, index, message
/// for each server, in configuration order:
///     incarnation · last number received · last number acknowledged
///     number of the first queued message · count · messages
/// ```
public record HostState(
        long time, long sent, Supplier<byte[]> host, List<Host.Sent> waiting, List<Link> links) {

    /// The saved sequence numbers and unacknowledged messages for one peer.
    public record Link(
            long incarnation,
            long received,
            long acknowledged,
            long first,
            List<byte[]> messages) {}

    static Supplier<byte[]> of(DurableHost durableHost) {
        var deferredPackets = new ArrayList<Host.Sent>(durableHost.deferred.size());
        for (int i = 0; i < durableHost.deferred.size(); i++) {
            var packet = durableHost.deferred.get(i);
            deferredPackets.add(new Host.Sent(packet.source, packet.message));
        }
        var links = durableHost.peers().stream().map(HostState::link).toList();
        return new HostState(
                        durableHost.log().time(),
                        durableHost.sent,
                        durableHost.host.state(),
                        deferredPackets,
                        links)
                ::write;
    }

    private static Link link(Peer peer) {
        return new Link(
                peer.incarnation,
                peer.received,
                peer.acknowledged,
                peer.outbox.first(),
                peer.outbox.messages());
    }

    public byte[] write() {
        var bytes = new ByteWriter(1 << 16);
        bytes.putNumber(time).putNumber(sent).putBytes(host.get());
        bytes.putNumber(waiting.size());
        for (var packet : waiting) {
            bytes.putName(packet.to()).putBytes(packet.message());
        }
        for (var link : links) {
            bytes.putLong(link.incarnation).putNumber(link.received).putNumber(link.acknowledged);
            bytes.putNumber(link.first).putNumber(link.messages.size());
            link.messages.forEach(bytes::putBytes);
        }
        return bytes.finish();
    }

    /// Splits a snapshot into its parts without decoding the model's state.
    public static HostState parse(byte[] snapshot, int servers) throws IOException {
        var in = new ByteReader(ByteBuffer.wrap(snapshot));
        long time = in.readNumber();
        long sent = in.readNumber();
        var host = in.readBytes();
        var waiting = new ArrayList<Host.Sent>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            waiting.add(new Host.Sent(in.readName(), in.readBytes()));
        }
        var links = new ArrayList<Link>();
        while (links.size() < servers) {
            var messages = new ArrayList<byte[]>();
            links.add(
                    new Link(
                            in.readLong(),
                            in.readNumber(),
                            in.readNumber(),
                            in.readNumber(),
                            messages));
            for (int remaining = in.readInt(); remaining > 0; remaining--) {
                messages.add(in.readBytes());
            }
        }
        return new HostState(time, sent, () -> host, waiting, links);
    }

    static void read(byte[] snapshot, DurableHost durableHost, HostSetup setup) throws IOException {
        var state = parse(snapshot, durableHost.peers().size());
        durableHost.time = state.time;
        durableHost.sent = state.sent;
        durableHost.host = setup.restore(state.host.get());
        state.waiting.forEach(packet ->
                durableHost.deferred.add(packet.to(), packet.message(), durableHost.time));
        for (var peer : durableHost.peers()) {
            var link = state.links.get(peer.index);
            peer.incarnation = link.incarnation;
            peer.received = link.received;
            peer.acknowledged = link.acknowledged;
            peer.outbox.restore(link.first, link.messages);
        }
    }
}
