package dev.ironwright.explorer.rows;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.GrowingArray;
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
import java.util.stream.Stream;

/// Interns the contents of the network channel from one host to another. Id 0 is the empty
/// channel.
///
/// Depending on the network, a content is a set, a multiset or a queue of message ids. Each is
/// stored once and shared by all states. Lookups take no lock. The public methods that assign
/// ids take the lock on the tables.
public final class Channel {

    private final Object lock;
    private final int slot;
    private final int from;
    private final int to;
    private final HostId source;
    private final HostId destination;
    private final Network network;
    private final Interner messages;
    private final GrowingArray<Sent> packets = new GrowingArray<>();
    private final PacketNumbers numbers;
    private final Map<Content, Integer> ids = new HashMap<>();
    private final GrowingArray<ImmutableIntArray> contents = new GrowingArray<>();
    private final Map<ImmutableIntArray, Integer> bundleIds = new HashMap<>();
    private final List<ImmutableIntArray> bundles = new ArrayList<>();
    private final PairMap after = new PairMap();
    private final PairMap afterTakingCache = new PairMap();
    private final RowMap[] rows;
    private final RowMap[] packetRows;
    private final RowMap faultRows = new RowMap();
    private final Predicate<Message> received;
    private final Set<Class<?>> kinds = new HashSet<>();
    private final Set<Class<?>> repeatedKinds = ConcurrentHashMap.newKeySet();
    private final Runnable newKind;
    private volatile int[] receivable = new int[16];
    private volatile int[] lengths = new int[16];
    private volatile int[][] deliverable = new int[16][];
    private final ContentMasks masks;

    private final GrowingArray<int[]> bundleNumbers = new GrowingArray<>();
    private volatile long[] everSentBits = {};
    private final long salt;
    private volatile long[] contentHashes = new long[16];

    /// The configuration shared by all network channels of a model.
    /// @param ticks the number of possible clock values
    /// @param lock the lock on the tables
    record Setting(
            List<HostId> hosts,
            Network network,
            int ticks,
            StateEquivalence equivalence,
            PacketNumbers numbers,
            Object lock) {}

    /// A packet that was sent on this channel.
    ///
    /// @param hash the [StableHash] of its message
    private record Sent(PacketNumbers.Entry numbered, long hash) {}

    /// A map key that is hashed by its word, because lists of small ids often collide.
    private record Content(ImmutableIntArray messages, long word) {
        @Override
        public int hashCode() {
            return Long.hashCode(word);
        }
    }

    /// @param received tests whether some action of the destination can receive a message
    /// @param newKind called when a message type is first sent on this channel
    Channel(
            int slot,
            int from,
            int to,
            Setting setting,
            Predicate<Message> received,
            Runnable newKind) {
        lock = setting.lock;
        masks = new ContentMasks(lock);
        this.slot = slot;
        this.from = from;
        this.to = to;
        this.network = setting.network;
        this.received = received;
        numbers = setting.numbers;
        this.newKind = newKind;
        rows = Stream.generate(RowMap::new).limit(setting.ticks + 1L).toArray(RowMap[]::new);
        packetRows = Stream.generate(RowMap::new).limit(rows.length).toArray(RowMap[]::new);
        source = setting.hosts.get(from);
        destination = setting.hosts.get(to);
        var name = source + "→" + destination;
        messages = new Interner(name, setting.equivalence);
        salt = StableHash.of(name);
        content(ImmutableIntArray.of());
    }

    /// Returns the state-vector slot that holds the id of this channel's content.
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

    /// Returns the packets of a content: in send order on an ordered network, and otherwise by
    /// message id.
    public List<Packet<?>> packets(int content) {
        return contents.get(content).stream().<Packet<?>>mapToObj(this::packet).toList();
    }

    /// Returns the delivery rows, keyed by receiver state and channel content.
    ///
    /// @param tick the clock value that the actions read, or -1
    public RowMap rows(int tick) {
        return rows[tick + 1];
    }

    /// Returns the delivery rows of the actions that read no clock.
    public RowMap rows() {
        return rows[0];
    }

    /// Like [#rows(int)], keyed by receiver state and message.
    public RowMap packetRows(int tick) {
        return packetRows[tick + 1];
    }

    /// Returns the drop and duplication rows, keyed by channel content and environment.
    public RowMap disturbed() {
        return faultRows;
    }

    /// Returns the number of packets in a content.
    public int length(int content) {
        return lengths[content];
    }

    /// Returns the message ids of a content.
    public ImmutableIntArray content(int id) {
        return contents.get(id);
    }

    /// Returns true if a message of this type was ever sent on this channel.
    public boolean carries(Class<?> type) {
        synchronized (lock) {
            return kinds.stream().anyMatch(type::isAssignableFrom);
        }
    }

    /// Returns every packet that was ever sent on this channel, by message id.
    public List<Packet<?>> everSent() {
        return packets.toList().stream().<Packet<?>>map(it -> it.numbered.packet()).toList();
    }

    /// Returns the packet of a message id.
    public Packet<?> packet(int message) {
        return packets.get(message).numbered.packet();
    }

    /// Returns the [StableHash] of a message.
    public long hash(int message) {
        return packets.get(message).hash;
    }

    public int message(Message message) {
        synchronized (lock) {
            int id = messages.id(message);
            if (id == packets.size()) {
                var packet = new Packet<>(source, destination, message);
                packets.add(
                        new Sent(
                                numbers.add(this, id, packet, received.test(message)),
                                StableHash.of(message)));
                addToEverSent(number(id));
                if (kinds.add(message.getClass())) {
                    newKind.run();
                }
            }
            return id;
        }
    }

    /// Returns the id of a *bundle*: the messages that one step sends on this channel, in
    /// order.
    public int bundle(List<Message> sentMessages) {
        synchronized (lock) {
            var bundle = ImmutableIntArray.copyOf(sentMessages.stream().mapToInt(this::message));
            var cached = bundleIds.putIfAbsent(bundle, bundles.size());
            if (cached != null) {
                return cached;
            }
            bundles.add(bundle);
            var packetNumbers = new int[bundle.length()];
            Arrays.setAll(packetNumbers, i -> number(bundle.get(i)));
            Arrays.sort(packetNumbers);
            return bundleNumbers.add(withoutRepeats(packetNumbers));
        }
    }

    /// Returns the number of a message's packet among those of all channels.
    int number(int message) {
        return packets.get(message).numbered.number();
    }

    /// Returns the distinct numbers of a bundle's packets.
    int[] numbersOfBundle(int bundle) {
        return bundleNumbers.get(bundle);
    }

    /// Returns the number of a bundle's packet, or -1 if it has several.
    public int onlyPacket(int bundle) {
        var bundleNumbers = numbersOfBundle(bundle);
        return bundleNumbers.length == 1 ? bundleNumbers[0] : -1;
    }

    /// Returns the packets with a bit that were ever sent here, as pairs of a word's index
    /// and a mask.
    long[] everSentBits() {
        return everSentBits;
    }

    private void addToEverSent(int number) {
        if (number < PacketNumbers.BITS) {
            var cached = everSentBits;
            boolean sameWord = cached.length > 0 && cached[cached.length - 2] == number >>> 6;
            var extendedMasks = Arrays.copyOf(cached, sameWord ? cached.length : cached.length + 2);
            extendedMasks[extendedMasks.length - 2] = number / Long.SIZE;
            extendedMasks[extendedMasks.length - 1] |= 1L << number;
            everSentBits = extendedMasks;
        }
    }

    /// Returns the term that a message adds to the hash of an unordered content.
    long term(int message) {
        return StableHash.mix(messages.word(message));
    }

    /// Returns the word of an unordered content that is not empty, from the sum of its terms.
    long wordOfTerms(long sum) {
        return StableHash.mix(salt + sum);
    }

    /// Returns the cached content after sending a bundle, or [PairMap#ABSENT].
    public int afterSending(int content, int bundle) {
        return after.get(content, bundle);
    }

    /// Computes and caches the content after sending a bundle.
    public int computeAfterSending(int content, int bundle) {
        synchronized (lock) {
            int cached = after.get(content, bundle);
            if (cached != PairMap.ABSENT) {
                return cached;
            }
            var before = contents.get(content);
            var sentIds = bundles.get(bundle);
            var combinedContent = ImmutableIntArray.builder(before.length() + sentIds.length());
            int id =
                    content(
                            normalize(
                                    combinedContent
                                            .addAll(before)
                                            .addAll(sentIds)
                                            .build()
                                            .toArray()));
            after.put(content, bundle, id);
            return id;
        }
    }

    /// Returns a hash of the messages in a bundle.
    public long wordOfBundle(int bundle) {
        synchronized (lock) {
            long bundleHash = salt;
            var sent = bundles.get(bundle);
            for (int i = 0; i < sent.length(); i++) {
                bundleHash = StableHash.sequence(bundleHash, messages.word(sent.get(i)));
            }
            return bundleHash;
        }
    }

    /// Normalizes a list of sent message ids, so that equivalent channel contents are equal.
    /// Sorts the ids unless the network is ordered, and removes repeats if the network
    /// duplicates packets. Overwrites the array.
    private ImmutableIntArray normalize(int[] sentIds) {
        if (!network.ordered()) {
            Arrays.sort(sentIds);
        }
        return ImmutableIntArray.copyOf(network.consumes() ? sentIds : withoutRepeats(sentIds));
    }

    /// Removes adjacent duplicates. Overwrites the array.
    private static int[] withoutRepeats(int[] sorted) {
        int length = 0;
        for (int message : sorted) {
            if (length == 0 || sorted[length - 1] != message) {
                sorted[length++] = message;
            }
        }
        return Arrays.copyOf(sorted, length);
    }

    /// Returns the cached content after a deliverable message is received, or [PairMap#ABSENT].
    public int afterTaking(int content, int message) {
        return afterTakingCache.get(content, network.ordered() ? 0 : message);
    }

    /// Computes and caches the content after a deliverable message is received.
    public int computeAfterTaking(int content, int message) {
        synchronized (lock) {
            int id = without(content, contents.get(content).indexOf(message));
            afterTakingCache.put(content, network.ordered() ? 0 : message, id);
            return id;
        }
    }

    /// Returns the distinct messages of a content that can be delivered next, in transition
    /// order. The array must not be modified.
    public int[] deliverable(int content) {
        return deliverable[content];
    }

    /// Returns true if the current thread holds the lock on the tables, for assertions.
    boolean holdsLock() {
        return Thread.holdsLock(lock);
    }

    ContentMasks masks() {
        return masks;
    }

    /// Returns the content with the packet at this index removed.
    public int without(int content, int index) {
        synchronized (lock) {
            var messageIds = contents.get(content);
            var remainingIds = ImmutableIntArray.builder(messageIds.length() - 1);
            for (int i = 0; i < messageIds.length(); i++) {
                if (i != index) {
                    remainingIds.add(messageIds.get(i));
                }
            }
            return content(remainingIds.build());
        }
    }

    /// Returns the content with the packet at this index duplicated.
    public int twice(int content, int index) {
        synchronized (lock) {
            var messageIds = contents.get(content);
            var withDuplicate = ImmutableIntArray.builder(messageIds.length() + 1);
            withDuplicate.addAll(messageIds.subArray(0, index + 1));
            withDuplicate.addAll(messageIds.subArray(index, messageIds.length()));
            return content(withDuplicate.build());
        }
    }

    /// Returns the id of the content that results from sending these messages in order.
    public int contentOf(List<Message> sentMessages) {
        synchronized (lock) {
            return content(normalize(sentMessages.stream().mapToInt(this::message).toArray()));
        }
    }

    /// Returns the id of a normalized content. The caller must hold the lock on the tables.
    int content(ImmutableIntArray content) {
        assert Thread.holdsLock(lock);
        var key = new Content(content, hashContent(content));
        var cached = ids.get(key);
        if (cached != null) {
            return cached;
        }
        int id = contents.size();
        if (id == contentHashes.length) {
            contentHashes = Arrays.copyOf(contentHashes, 2 * id);
            receivable = Arrays.copyOf(receivable, 2 * id);
            lengths = Arrays.copyOf(lengths, 2 * id);
            deliverable = Arrays.copyOf(deliverable, 2 * id);
        }
        contentHashes[id] = key.word;

        masks.reserve(id);
        for (int i = 0; i < content.length(); i++) {
            masks.add(id, number(content.get(i)));
        }
        lengths[id] = content.length();
        contents.add(content);
        if (network.consumes() && content.length() > 1) {
            recordCopies(content);
        }
        ids.put(key, id);
        var next = deliverableOf(content);
        deliverable[id] = next;
        boolean allAffectDelivery = network.consumes() || next.length == content.length();
        int relevantContent = allAffectDelivery ? id : content(ImmutableIntArray.copyOf(next));
        receivable[id] = relevantContent;
        return id;
    }

    private int[] deliverableOf(ImmutableIntArray content) {
        if (network.ordered()) {
            return content.subArray(0, Math.min(1, content.length())).toArray();
        }
        var next = withoutRepeats(content.toArray());
        int length = 0;
        for (int message : next) {
            if (packets.get(message).numbered.receivable()) {
                next[length++] = message;
            }
        }
        return Arrays.copyOf(next, length);
    }

    private void recordCopies(ImmutableIntArray content) {
        var seenMessages = new BitSet();
        for (int i = 0; i < content.length(); i++) {
            int message = content.get(i);
            if (seenMessages.get(message)) {
                repeatedKinds.add(packet(message).message().getClass());
            }
            seenMessages.set(message);
        }
    }

    /// Returns true if some content so far has had two equal messages of this type.
    public boolean hadCopies(Class<?> type) {
        return repeatedKinds.stream().anyMatch(type::isAssignableFrom);
    }

    /// Returns the part of a content that affects delivery. On a duplicating network, this
    /// excludes packets that no action of the destination can receive.
    public int whatMatters(int content) {
        return receivable[content];
    }

    /// Returns the contribution of this channel's content to a state's fingerprint. An empty
    /// channel contributes 0, so creating a channel changes no fingerprint.
    private long hashContent(ImmutableIntArray content) {
        long hash = network.ordered() ? salt : 0;
        for (int i = 0; i < content.length(); i++) {
            int message = content.get(i);
            hash =
                    network.ordered()
                            ? StableHash.sequence(hash, messages.word(message))
                            : hash + term(message);
        }
        return content.isEmpty() ? 0 : network.ordered() ? StableHash.mix(hash) : wordOfTerms(hash);
    }

    public long word(int content) {
        return contentHashes[content];
    }

    /// Returns the fingerprint delta between two contents.
    public long change(int before, int after) {
        var cached = contentHashes;
        return cached[after] - cached[before];
    }

    /// Returns the content that consists of exactly one bundle.
    public int contentOfBundle(int bundle) {
        synchronized (lock) {
            return content(normalize(bundles.get(bundle).toArray()));
        }
    }

    /// Returns the messages that were ever sent on this channel.
    public Interner messages() {
        return messages;
    }

    /// Returns the number of distinct messages sent so far, which bounds their ids.
    public int sent() {
        return packets.size();
    }

    /// Returns the number of contents interned so far.
    public int size() {
        return contents.size();
    }
}
