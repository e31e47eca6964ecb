package dev.ironwright.explorer.rows;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.environment.Conditions;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.AppendOnlyArray;
import dev.ironwright.explorer.ids.Interner;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.protocols.ConnectionReset;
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
///
/// On a network of connections, a queue also holds *markers*: a [ConnectionReset] at each point
/// where the connection was reset.
public final class Channel {

    private final Object tablesLock;
    private final int stateVectorSlot;
    private final int senderIndex;
    private final int receiverIndex;
    private final HostId source;
    private final HostId destination;
    private final Network network;
    private final Interner messageInterner;
    private final AppendOnlyArray<SentPacket> packetsByMessageId = new AppendOnlyArray<>();
    private final PacketNumbers packetNumbering;
    private final Map<ContentKey, Integer> idsByContent = new HashMap<>();
    private final AppendOnlyArray<ImmutableIntArray> messageIdsByContent = new AppendOnlyArray<>();
    private final Map<ImmutableIntArray, Integer> idsByMessageList = new HashMap<>();
    private final List<ImmutableIntArray> messageListsById = new ArrayList<>();
    private final PairMap afterSendingCache = new PairMap();
    private final PairMap afterReceivingCache = new PairMap();
    private final RowMap[] deliveryRowsByTick;
    private final RowMap[] singlePacketRowsByTick;
    private final RowMap faultTransitionRows = new RowMap();
    private final Predicate<Message> isReceivable;
    private final Set<Class<?>> sentMessageTypes = new HashSet<>();
    private final Set<Class<?>> duplicatedMessageTypes = ConcurrentHashMap.newKeySet();
    private final Runnable onNewMessageType;
    private volatile int[] receivableContentIds = new int[16];
    private volatile int[] packetCountByContent = new int[16];
    private volatile int[][] deliverableIdsByContent = new int[16][];
    private final ChannelContentBitmasks contentMasks;

    private final AppendOnlyArray<int[]> packetNumbersByMessageList = new AppendOnlyArray<>();
    private volatile long[] sentPacketMasks = {};
    private volatile int markerId = -1;
    private final long hashSalt;
    private volatile long[] contentHashes = new long[16];

    /// The configuration shared by all network channels of a model.
    /// @param clockValueCount the number of possible clock values
    /// @param tablesLock the lock on the tables
    record SharedSettings(
            List<HostId> hosts,
            Network network,
            int clockValueCount,
            StateEquivalence equivalence,
            PacketNumbers packetNumbering,
            Object tablesLock) {}

    /// A packet that was sent on this channel.
    ///
    /// @param messageHash the [StableHash] of its message
    private record SentPacket(PacketNumbers.Entry numberedPacket, long messageHash) {}

    /// A map key that is hashed by its word, because lists of small ids often collide.
    private record ContentKey(ImmutableIntArray messageIds, long contentHash) {
        @Override
        public int hashCode() {
            return Long.hashCode(contentHash);
        }
    }

    /// @param isReceivable tests whether some action of the destination can receive a message
    /// @param onNewMessageType called when a message type is first sent on this channel
    Channel(
            int stateVectorSlot,
            int senderIndex,
            int receiverIndex,
            SharedSettings sharedSettings,
            Predicate<Message> isReceivable,
            Runnable onNewMessageType) {
        tablesLock = sharedSettings.tablesLock;
        contentMasks = new ChannelContentBitmasks(tablesLock);
        this.stateVectorSlot = stateVectorSlot;
        this.senderIndex = senderIndex;
        this.receiverIndex = receiverIndex;
        this.network = sharedSettings.network;
        this.isReceivable = isReceivable;
        packetNumbering = sharedSettings.packetNumbering;
        this.onNewMessageType = onNewMessageType;
        deliveryRowsByTick =
                Stream.generate(RowMap::new)
                        .limit(sharedSettings.clockValueCount + 1L)
                        .toArray(RowMap[]::new);
        singlePacketRowsByTick =
                Stream.generate(RowMap::new)
                        .limit(deliveryRowsByTick.length)
                        .toArray(RowMap[]::new);
        source = sharedSettings.hosts.get(senderIndex);
        destination = sharedSettings.hosts.get(receiverIndex);
        var channelName = source + "→" + destination;
        messageInterner = new Interner(channelName, sharedSettings.equivalence);
        hashSalt = StableHash.of(channelName);
        internContent(ImmutableIntArray.of());
    }

    /// Returns the state-vector slot that holds the id of this channel's content.
    public int slot() {
        return stateVectorSlot;
    }

    /// Returns the index of the sending host.
    public int from() {
        return senderIndex;
    }

    /// Returns the index of the receiving host.
    public int to() {
        return receiverIndex;
    }

    /// Returns the packets of a content: in send order on an ordered network, and otherwise by
    /// message id.
    public List<Packet<?>> packets(int contentId) {
        return messageIdsByContent.get(contentId).stream()
                .<Packet<?>>mapToObj(this::packet)
                .toList();
    }

    /// Returns the delivery rows, keyed by receiver state and channel content.
    ///
    /// @param clockTick the clock value that the actions read, or -1
    public RowMap rows(int clockTick) {
        return deliveryRowsByTick[clockTick + 1];
    }

    /// Returns the delivery rows of the actions that read no clock.
    public RowMap rows() {
        return deliveryRowsByTick[0];
    }

    /// Like [#rows(int)], keyed by receiver state and message.
    public RowMap packetRows(int clockTick) {
        return singlePacketRowsByTick[clockTick + 1];
    }

    /// Returns the drop and duplication rows, keyed by channel content and environment.
    public RowMap disturbed() {
        return faultTransitionRows;
    }

    /// Returns the number of packets in a content.
    public int length(int contentId) {
        return packetCountByContent[contentId];
    }

    /// Returns the number of packets in a content that are not markers.
    public int lengthWithoutMarkers(int contentId) {
        int length = length(contentId);
        return markerId < 0
                ? length
                : length - (int) content(contentId).stream().filter(id -> id == markerId).count();
    }

    /// Returns true if a marker directly follows the packet at this index, so that it can be lost.
    public boolean precedesMarker(int contentId, int packetIndex) {
        return packetIndex + 1 < length(contentId)
                && content(contentId).get(packetIndex + 1) == markerId;
    }

    /// Returns true if some packet of a content [precedes a marker][#precedesMarker].
    public boolean hasPacketBeforeMarker(int contentId) {
        return markerId >= 0 && content(contentId).lastIndexOf(markerId) > 0;
    }

    /// Returns true if the head of a content is its last marker, and the receiver's end is still
    /// open. Closing that end can lose the receiver's packets, so it must learn of the reset later.
    public boolean awaitsClose(int contentId, Conditions conditions) {
        return conditions.hasHalfClosedConnection()
                && conditions.mustClose(destination, source)
                && content(contentId).lastIndexOf(markerId) == 0;
    }

    /// Returns the message ids of a content.
    public ImmutableIntArray content(int contentId) {
        return messageIdsByContent.get(contentId);
    }

    /// Returns true if a message of this type was ever sent on this channel.
    public boolean carries(Class<?> messageType) {
        synchronized (tablesLock) {
            return sentMessageTypes.stream().anyMatch(messageType::isAssignableFrom);
        }
    }

    /// Returns every packet that was ever sent on this channel, by message id.
    public List<Packet<?>> everSent() {
        return packetsByMessageId.toList().stream()
                .<Packet<?>>map(it -> it.numberedPacket.packet())
                .toList();
    }

    /// Returns the packet of a message id.
    public Packet<?> packet(int messageId) {
        return packetsByMessageId.get(messageId).numberedPacket.packet();
    }

    /// Returns the [StableHash] of a message.
    public long hash(int messageId) {
        return packetsByMessageId.get(messageId).messageHash;
    }

    public int message(Message message) {
        synchronized (tablesLock) {
            int messageId = messageInterner.id(message);
            if (messageId == packetsByMessageId.size()) {
                var packet = new Packet<>(source, destination, message);
                packetsByMessageId.add(
                        new SentPacket(
                                packetNumbering.registerPacket(
                                        this, messageId, packet, isReceivable.test(message)),
                                StableHash.of(message)));
                addToSentPacketMasks(packetNumberOf(messageId));
                if (message instanceof ConnectionReset) {
                    markerId = messageId;
                }
                if (sentMessageTypes.add(message.getClass())) {
                    onNewMessageType.run();
                }
            }
            return messageId;
        }
    }

    /// Returns the id of a *bundle*: the messages that one step sends on this channel, in
    /// order.
    public int bundle(List<Message> sentMessages) {
        synchronized (tablesLock) {
            var messageIds =
                    ImmutableIntArray.copyOf(sentMessages.stream().mapToInt(this::message));
            var existingId = idsByMessageList.putIfAbsent(messageIds, messageListsById.size());
            if (existingId != null) {
                return existingId;
            }
            messageListsById.add(messageIds);
            var packetNumbers = new int[messageIds.length()];
            Arrays.setAll(packetNumbers, i -> packetNumberOf(messageIds.get(i)));
            Arrays.sort(packetNumbers);
            return packetNumbersByMessageList.add(MessageIds.withoutDuplicates(packetNumbers));
        }
    }

    /// Returns the number of a message's packet among those of all channels.
    int packetNumberOf(int messageId) {
        return packetsByMessageId.get(messageId).numberedPacket.number();
    }

    /// Returns the distinct numbers of a bundle's packets.
    int[] packetNumbersOf(int messageListId) {
        return packetNumbersByMessageList.get(messageListId);
    }

    /// Returns the number of a bundle's packet, or -1 if it has several.
    public int onlyPacket(int messageListId) {
        var packetNumbers = packetNumbersOf(messageListId);
        return packetNumbers.length == 1 ? packetNumbers[0] : -1;
    }

    /// Returns the packets with a bit that were ever sent here, as pairs of a word's index
    /// and a mask.
    long[] sentPacketMasks() {
        return sentPacketMasks;
    }

    private void addToSentPacketMasks(int packetNumber) {
        if (packetNumber < PacketNumbers.BITS) {
            var oldMasks = sentPacketMasks;
            boolean isInLastMaskWord =
                    oldMasks.length > 0 && oldMasks[oldMasks.length - 2] == packetNumber >>> 6;
            var extendedMasks =
                    Arrays.copyOf(
                            oldMasks, isInLastMaskWord ? oldMasks.length : oldMasks.length + 2);
            extendedMasks[extendedMasks.length - 2] = packetNumber / Long.SIZE;
            extendedMasks[extendedMasks.length - 1] |= 1L << packetNumber;
            sentPacketMasks = extendedMasks;
        }
    }

    /// Returns the term that a message adds to the hash of an unordered content.
    long hashContributionOf(int messageId) {
        return StableHash.mix(messageInterner.word(messageId));
    }

    /// Returns the word of an unordered content that is not empty, from the sum of its terms.
    long hashFromContributions(long contributionSum) {
        return StableHash.mix(hashSalt + contributionSum);
    }

    /// Returns the cached content after sending a bundle, or [PairMap#ABSENT].
    public int afterSending(int contentId, int messageListId) {
        return afterSendingCache.get(contentId, messageListId);
    }

    /// Computes and caches the content after sending a bundle.
    public int computeAfterSending(int contentId, int messageListId) {
        synchronized (tablesLock) {
            int cachedContentId = afterSendingCache.get(contentId, messageListId);
            if (cachedContentId != PairMap.ABSENT) {
                return cachedContentId;
            }
            var oldMessageIds = messageIdsByContent.get(contentId);
            var sentMessageIds = messageListsById.get(messageListId);
            var combinedContent =
                    ImmutableIntArray.builder(oldMessageIds.length() + sentMessageIds.length());
            int newContentId =
                    internContent(
                            MessageIds.normalize(
                                    network,
                                    combinedContent
                                            .addAll(oldMessageIds)
                                            .addAll(sentMessageIds)
                                            .build()
                                            .toArray()));
            afterSendingCache.put(contentId, messageListId, newContentId);
            return newContentId;
        }
    }

    /// Returns a hash of the messages in a bundle.
    public long wordOfBundle(int messageListId) {
        synchronized (tablesLock) {
            long bundleHash = hashSalt;
            var sentIds = messageListsById.get(messageListId);
            for (int i = 0; i < sentIds.length(); i++) {
                bundleHash = StableHash.sequence(bundleHash, messageInterner.word(sentIds.get(i)));
            }
            return bundleHash;
        }
    }

    /// Returns the cached content after a deliverable message is received, or [PairMap#ABSENT].
    public int afterTaking(int contentId, int messageId) {
        return afterReceivingCache.get(contentId, network.ordered() ? 0 : messageId);
    }

    /// Computes and caches the content after a deliverable message is received.
    public int computeAfterTaking(int contentId, int messageId) {
        synchronized (tablesLock) {
            int newContentId =
                    without(contentId, messageIdsByContent.get(contentId).indexOf(messageId));
            afterReceivingCache.put(contentId, network.ordered() ? 0 : messageId, newContentId);
            return newContentId;
        }
    }

    /// Returns the distinct messages of a content that can be delivered next, in transition
    /// order. The array must not be modified.
    public int[] deliverable(int contentId) {
        return deliverableIdsByContent[contentId];
    }

    /// Returns true if the current thread holds the lock on the tables, for assertions.
    boolean holdsTablesLock() {
        return Thread.holdsLock(tablesLock);
    }

    ChannelContentBitmasks contentMasks() {
        return contentMasks;
    }

    /// Returns the content with the packet at this index removed.
    public int without(int contentId, int packetIndex) {
        synchronized (tablesLock) {
            var messageIds = messageIdsByContent.get(contentId);
            var remainingIds = ImmutableIntArray.builder(messageIds.length() - 1);
            for (int i = 0; i < messageIds.length(); i++) {
                if (i != packetIndex) {
                    remainingIds.add(messageIds.get(i));
                }
            }
            return internContent(remainingIds.build());
        }
    }

    /// Returns the content with the packet at this index duplicated.
    public int twice(int contentId, int packetIndex) {
        synchronized (tablesLock) {
            var messageIds = messageIdsByContent.get(contentId);
            var idsWithDuplicate = ImmutableIntArray.builder(messageIds.length() + 1);
            idsWithDuplicate.addAll(messageIds.subArray(0, packetIndex + 1));
            idsWithDuplicate.addAll(messageIds.subArray(packetIndex, messageIds.length()));
            return internContent(idsWithDuplicate.build());
        }
    }

    /// Returns the id of the content that results from sending these messages in order.
    public int contentOf(List<Message> sentMessages) {
        synchronized (tablesLock) {
            return internContent(
                    MessageIds.normalize(
                            network, sentMessages.stream().mapToInt(this::message).toArray()));
        }
    }

    /// Returns the id of a normalized content. The caller must hold the lock on the tables.
    int internContent(ImmutableIntArray queuedIds) {
        assert Thread.holdsLock(tablesLock);
        boolean ignoresMarkers =
                markerId >= 0 && !packetsByMessageId.get(markerId).numberedPacket.receivable();
        var messageIds =
                ignoresMarkers ? MessageIds.withoutIdleMarkers(queuedIds, markerId) : queuedIds;
        var contentKey = new ContentKey(messageIds, hashContent(messageIds));
        var existingId = idsByContent.get(contentKey);
        if (existingId != null) {
            return existingId;
        }
        int contentId = messageIdsByContent.size();
        if (contentId == contentHashes.length) {
            contentHashes = Arrays.copyOf(contentHashes, 2 * contentId);
            receivableContentIds = Arrays.copyOf(receivableContentIds, 2 * contentId);
            packetCountByContent = Arrays.copyOf(packetCountByContent, 2 * contentId);
            deliverableIdsByContent = Arrays.copyOf(deliverableIdsByContent, 2 * contentId);
        }
        contentHashes[contentId] = contentKey.contentHash;

        contentMasks.ensureCapacityFor(contentId);
        for (int i = 0; i < messageIds.length(); i++) {
            contentMasks.addPacket(contentId, packetNumberOf(messageIds.get(i)));
        }
        packetCountByContent[contentId] = messageIds.length();
        messageIdsByContent.add(messageIds);
        if (network.consumes() && messageIds.length() > 1) {
            recordDuplicatedTypes(messageIds);
        }
        idsByContent.put(contentKey, contentId);
        var deliverableIds = deliverableIdsOf(messageIds);
        deliverableIdsByContent[contentId] = deliverableIds;
        boolean allAffectDelivery =
                network.consumes() || deliverableIds.length == messageIds.length();
        int receivableContentId =
                allAffectDelivery
                        ? contentId
                        : internContent(ImmutableIntArray.copyOf(deliverableIds));
        receivableContentIds[contentId] = receivableContentId;
        return contentId;
    }

    private int[] deliverableIdsOf(ImmutableIntArray messageIds) {
        if (network.ordered()) {
            return messageIds.subArray(0, Math.min(1, messageIds.length())).toArray();
        }
        var deliverableIds = MessageIds.withoutDuplicates(messageIds.toArray());
        int deliverableCount = 0;
        for (int messageId : deliverableIds) {
            if (packetsByMessageId.get(messageId).numberedPacket.receivable()) {
                deliverableIds[deliverableCount++] = messageId;
            }
        }
        return Arrays.copyOf(deliverableIds, deliverableCount);
    }

    private void recordDuplicatedTypes(ImmutableIntArray messageIds) {
        var seenMessageIds = new BitSet();
        for (int i = 0; i < messageIds.length(); i++) {
            int messageId = messageIds.get(i);
            if (seenMessageIds.get(messageId)) {
                duplicatedMessageTypes.add(packet(messageId).message().getClass());
            }
            seenMessageIds.set(messageId);
        }
    }

    /// Returns true if some content so far has had two equal messages of this type.
    public boolean hadCopies(Class<?> messageType) {
        return duplicatedMessageTypes.stream().anyMatch(messageType::isAssignableFrom);
    }

    /// Returns the part of a content that affects delivery. On a duplicating network, this
    /// excludes packets that no action of the destination can receive.
    public int whatMatters(int contentId) {
        return receivableContentIds[contentId];
    }

    /// Returns the contribution of this channel's content to a state's fingerprint. An empty
    /// channel contributes 0, so creating a channel changes no fingerprint.
    private long hashContent(ImmutableIntArray messageIds) {
        long contentHash = network.ordered() ? hashSalt : 0;
        for (int i = 0; i < messageIds.length(); i++) {
            int messageId = messageIds.get(i);
            contentHash =
                    network.ordered()
                            ? StableHash.sequence(contentHash, messageInterner.word(messageId))
                            : contentHash + hashContributionOf(messageId);
        }
        return messageIds.isEmpty()
                ? 0
                : network.ordered()
                        ? StableHash.mix(contentHash)
                        : hashFromContributions(contentHash);
    }

    public long word(int contentId) {
        return contentHashes[contentId];
    }

    /// Returns the fingerprint delta between two contents.
    public long change(int oldContentId, int newContentId) {
        var hashesSnapshot = contentHashes;
        return hashesSnapshot[newContentId] - hashesSnapshot[oldContentId];
    }

    /// Returns the content that consists of exactly one bundle.
    public int contentOfBundle(int messageListId) {
        synchronized (tablesLock) {
            return internContent(
                    MessageIds.normalize(network, messageListsById.get(messageListId).toArray()));
        }
    }

    /// Returns the messages that were ever sent on this channel.
    public Interner messages() {
        return messageInterner;
    }

    /// Returns the number of distinct messages sent so far, which bounds their ids.
    public int sent() {
        return packetsByMessageId.size();
    }

    /// Returns the number of contents interned so far.
    public int size() {
        return messageIdsByContent.size();
    }
}
