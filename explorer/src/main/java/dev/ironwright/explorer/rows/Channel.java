package dev.ironwright.explorer.rows;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.Interner;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Interns the contents of the network channel from one host to another. Id 0 is the empty
/// channel.
///
/// Depending on the network, a content is a set, a multiset or a queue of message ids. Each is
/// stored once and shared by all states.
public final class Channel {

    private final int slot;
    private final int from;
    private final int to;
    private final HostId source;
    private final HostId destination;
    private final Network network;
    private final Interner messages;
    private final List<Packet<?>> packets = new ArrayList<>();
    private final Map<ImmutableIntArray, Integer> ids = new HashMap<>();
    private final List<ImmutableIntArray> contents = new ArrayList<>();
    private final Map<ImmutableIntArray, Integer> bundleIds = new HashMap<>();
    private final List<ImmutableIntArray> bundles = new ArrayList<>();
    private final PairMap after = new PairMap();
    private final RowMap rows = new RowMap();
    private final List<RowMap> clocked;
    private final RowMap disturbed = new RowMap();
    private final Predicate<Message> received;
    private final Set<Class<?>> kinds = new HashSet<>();
    private final Set<Class<?>> repeatedKinds = ConcurrentHashMap.newKeySet();
    private final Runnable newKind;
    private volatile int[] receivable = new int[16];
    private volatile int[] lengths = new int[16];
    private final long salt;
    private volatile long[] words = new long[16];

    /// The configuration shared by all network channels of a model.
    ///
    /// @param ticks the number of possible clock values
    record Setting(List<HostId> hosts, Network network, int ticks, StateEquivalence equivalence) {}

    /// @param received tests whether some action of the destination can receive a message
    /// @param newKind called when a message type is first sent on this channel
    Channel(
            int slot,
            int from,
            int to,
            Setting setting,
            Predicate<Message> received,
            Runnable newKind) {
        this.slot = slot;
        this.from = from;
        this.to = to;
        this.network = setting.network;
        this.received = received;
        this.newKind = newKind;
        clocked = IntStream.range(0, setting.ticks).mapToObj(_ -> new RowMap()).toList();
        source = setting.hosts.get(from);
        destination = setting.hosts.get(to);
        var name = source + "→" + destination;
        messages = new Interner(name, setting.equivalence);
        salt = StableHash.of(name);
        content(ImmutableIntArray.of());
    }

    /// The slot of a state's vector that holds the id of this channel's content.
    public int slot() {
        return slot;
    }

    /// Returns the index of the sending host.
    public int from() {
        return from;
    }

    /// Returns the index of the receiving host.
    public int to() {
        return to;
    }

    /// The packets of a content: sorted by first occurrence, or in the order sent.
    public List<Packet<?>> packets(int content) {
        return contents.get(content).stream().<Packet<?>>mapToObj(packets::get).toList();
    }

    /// Returns the delivery rows, keyed by receiver state and channel content.
    public RowMap rows() {
        return rows;
    }

    /// Returns the delivery rows of the actions that read this clock value.
    public RowMap rows(int tick) {
        return clocked.get(tick);
    }

    /// Returns the drop and duplication rows, keyed by channel content and environment.
    public RowMap disturbed() {
        return disturbed;
    }

    /// The number of packets in a content. Needs no lock.
    public int length(int content) {
        return lengths[content];
    }

    /// The message ids of a content.
    public ImmutableIntArray content(int id) {
        return contents.get(id);
    }

    /// True when a message of this type was ever sent here. Callers hold the lock of the tables.
    public boolean carries(Class<?> type) {
        return kinds.stream().anyMatch(type::isAssignableFrom);
    }

    /// Every packet that was ever sent here, by message id.
    public List<Packet<?>> everSent() {
        return List.copyOf(packets);
    }

    /// The packet of a message id.
    public Packet<?> packet(int message) {
        return packets.get(message);
    }

    public int message(Message message) {
        int id = messages.id(message);
        if (id == packets.size()) {
            packets.add(new Packet<>(source, destination, message));
            if (kinds.add(message.getClass())) {
                newKind.run();
            }
        }
        return id;
    }

    /// The id of several messages sent in one step, in the order sent.
    public int bundle(List<Message> sent) {
        var bundle = ImmutableIntArray.copyOf(sent.stream().mapToInt(this::message));
        var known = bundleIds.putIfAbsent(bundle, bundles.size());
        if (known != null) {
            return known;
        }
        bundles.add(bundle);
        return bundles.size() - 1;
    }

    /// Returns the cached content after sending a bundle, or [PairMap#ABSENT].
    public int afterSending(int content, int bundle) {
        return after.get(content, bundle);
    }

    /// Computes and caches the content after sending a bundle. The caller must hold the lock on
    /// the tables.
    public int computeAfterSending(int content, int bundle) {
        int known = after.get(content, bundle);
        if (known != PairMap.ABSENT) {
            return known;
        }
        var grown = IntStream.concat(contents.get(content).stream(), bundles.get(bundle).stream());
        int id = content(ImmutableIntArray.copyOf(normalize(grown)));
        after.put(content, bundle, id);
        return id;
    }

    /// Returns a hash of the messages in a bundle.
    public long wordOfBundle(int bundle) {
        long word = salt;
        var sent = bundles.get(bundle);
        for (int i = 0; i < sent.length(); i++) {
            word = StableHash.sequence(word, messages.word(sent.get(i)));
        }
        return word;
    }

    private IntStream normalize(IntStream grown) {
        if (network.ordered()) {
            return grown;
        }
        return network.consumes() ? grown.sorted() : grown.sorted().distinct();
    }

    /// Returns the content with the packet at this index removed.
    public int without(int content, int place) {
        var all = contents.get(content);
        var rest = ImmutableIntArray.builder(all.length() - 1);
        for (int i = 0; i < all.length(); i++) {
            if (i != place) {
                rest.add(all.get(i));
            }
        }
        return content(rest.build());
    }

    /// Returns the content with the packet at this index duplicated.
    public int twice(int content, int place) {
        var all = contents.get(content);
        var more = ImmutableIntArray.builder(all.length() + 1);
        more.addAll(all.subArray(0, place + 1));
        more.addAll(all.subArray(place, all.length()));
        return content(more.build());
    }

    /// Returns the content restricted to matching packets.
    int only(int content, Predicate<Packet<?>> wanted) {
        var kept = packets(content).stream().filter(wanted);
        return contentOf(kept.<Message>map(Packet::message).toList());
    }

    /// The content that holds these packets.
    public int contentOf(List<Message> sent) {
        return content(ImmutableIntArray.copyOf(normalize(sent.stream().mapToInt(this::message))));
    }

    private int content(ImmutableIntArray content) {
        var known = ids.get(content);
        if (known != null) {
            return known;
        }
        int id = contents.size();
        if (id == words.length) {
            words = Arrays.copyOf(words, 2 * id);
            receivable = Arrays.copyOf(receivable, 2 * id);
            lengths = Arrays.copyOf(lengths, 2 * id);
        }
        words[id] = wordOf(content);
        lengths[id] = content.length();
        contents.add(content);
        if (network.consumes() && content.length() > 1) {
            recordCopies(content);
        }
        ids.put(content, id);
        int decides = whatMatters(content, id);
        receivable[id] = decides;
        return id;
    }

    private void recordCopies(ImmutableIntArray content) {
        var seen = new BitSet();
        for (int i = 0; i < content.length(); i++) {
            int message = content.get(i);
            if (seen.get(message)) {
                repeatedKinds.add(packet(message).message().getClass());
            }
            seen.set(message);
        }
    }

    /// True if some content so far has equal packets with a message of this type.
    public boolean hadCopies(Class<?> type) {
        return repeatedKinds.stream().anyMatch(type::isAssignableFrom);
    }

    private int whatMatters(ImmutableIntArray content, int id) {
        if (network.consumes()) {
            return id;
        }
        var taken =
                ImmutableIntArray.copyOf(
                        content.stream().filter(m -> received.test(packet(m).message())));
        return taken.length() == content.length() ? id : content(taken);
    }

    /// Returns the part of a content that affects delivery. On a duplicating network, this
    /// excludes packets that no action of the destination can receive.
    public int whatMatters(int content) {
        return receivable[content];
    }

    /// The empty content adds nothing to a fingerprint, so a channel may appear at any time.
    private long wordOf(ImmutableIntArray content) {
        if (content.isEmpty()) {
            return 0;
        }
        long word = salt;
        for (int i = 0; i < content.length(); i++) {
            long each = messages.word(content.get(i));
            word =
                    network.ordered()
                            ? StableHash.sequence(word, each)
                            : word + StableHash.mix(each);
        }
        return StableHash.mix(word);
    }

    public long word(int content) {
        return words[content];
    }

    /// The difference in fingerprint between two contents.
    public long change(int before, int after) {
        var known = words;
        return known[after] - known[before];
    }

    /// Returns the content that consists of exactly one bundle. The caller must hold the lock
    /// on the tables.
    public int contentOfBundle(int bundle) {
        return content(ImmutableIntArray.copyOf(normalize(bundles.get(bundle).stream())));
    }

    /// The messages that were ever sent here.
    public Interner messages() {
        return messages;
    }

    /// How many different messages were sent here so far; their ids are less than this.
    public int sent() {
        return packets.size();
    }

    /// The number of contents reached so far.
    public int size() {
        return contents.size();
    }
}
