import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Stores a host's received packets for the actions that read an [Inbox].
public final class Received<M extends Message> {

    private final HostId host;
    private final Set<Packet<M>> all = new HashSet<>();
    private final Map<Class<?>, List<Packet<M>>> ofType = new HashMap<>();
    private Kept<M> last = new Kept<>(null, null, 0);

    public Received(HostId host) {
        this.host = host;
    }

    /// Restores the packets from a snapshot.
    public Received(HostId host, Kept<M> kept) {
        this.host = host;
        kept.packets().forEach(this::add);
    }

    /// An immutable snapshot of the received packets, as a linked list with the newest first.
    public static final class Kept<M extends Message> {
        private final Kept<M> before;
        private final Packet<M> packet;
        private final int size;

        private Kept(Kept<M> before, Packet<M> packet, int size) {
            this.before = before;
            this.packet = packet;
            this.size = size;
        }

        private List<Packet<M>> packets() {
            var packets = new ArrayList<Packet<M>>(size);
            for (var each = this; each.size > 0; each = each.before) {
                packets.add(each.packet);
            }
            return packets.reversed();
        }

        @Override
        public String toString() {
            return packets().toString();
        }

        public void write(ByteWriter to, ByteWriter.Element<? super M> message) {
            to.list(
                    packets(),
                    (out, packet) -> {
                        out.hostId(packet.source());
                        out.hostId(packet.destination());
                        message.write(out, packet.message());
                    });
        }

        public static <M extends Message> Kept<M> read(
                ByteReader from, ByteReader.Element<? extends M> message)
                throws MalformedMessageException {
            var kept = new Kept<M>(null, null, 0);
            var packets =
                    from.list(
                            17, in -> new Packet<M>(in.hostId(), in.hostId(), message.read(in)));
            for (var packet : packets) {
                kept = new Kept<>(kept, packet, kept.size + 1);
            }
            return kept;
        }
    }

    public void add(Packet<M> packet) {
        if (all.add(packet)) {
            last = new Kept<>(last, packet, last.size + 1);
            ofType.clear();
        }
    }

    public Kept<M> kept() {
        return last;
    }

    /// The packets with such a message, ordered by source as in the model.
    public <T extends Message> Inbox<T> inbox(Class<T> type) {
        var packets = new ArrayList<Packet<T>>();
        for (var packet : ofType.computeIfAbsent(type, this::find)) {
            packets.add(
                    new Packet<>(packet.source(), host, type.cast(packet.message())));
        }
        return new Inbox<>(host, packets);
    }

    private List<Packet<M>> find(Class<?> type) {
        return last.packets().stream()
                .filter(each -> type.isInstance(each.message()))
                .sorted(Comparator.comparing(Packet::source))
                .toList();
    }
}
