import java.util.ArrayList;
import java.util.List;

/// Buffers a host's outgoing packets, so that its state can be persisted before they are sent.
public final class Outbox {

    private final HostId source;
    private final List<Packet<Message>> packets = new ArrayList<>();

    public Outbox(HostId source) {
        this.source = source;
    }

    /// Sends this message.
    public void send(HostId to, Message message) {
        packets.add(new Packet<>(source, to, message));
    }

    /// Sends this message to each of these hosts.
    public void broadcast(Iterable<HostId> to, Message message) {
        to.forEach(host -> send(host, message));
    }

    /// Returns the number of buffered packets.
    public int size() {
        return packets.size();
    }

    /// Returns the buffered packet at an index.
    public Packet<Message> get(int index) {
        return packets.get(index);
    }

    /// Returns the packets after the first `size`.
    public List<Packet<Message>> since(int size) {
        return List.copyOf(packets.subList(size, packets.size()));
    }

    /// Discards the packets after the first `size`.
    public void cut(int size) {
        packets.subList(size, packets.size()).clear();
    }

    /// Removes and returns all buffered packets, in send order.
    public List<Packet<Message>> drain() {
        var drained = List.copyOf(packets);
        packets.clear();
        return drained;
    }
}
