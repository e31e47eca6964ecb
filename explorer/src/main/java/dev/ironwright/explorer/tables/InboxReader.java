package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.ids.AppendOnlyArray;
import dev.ironwright.explorer.ids.IdSequenceCache;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.MistakeException;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Interns the in-flight packets that one action or claim reads as a single inbox id.
///
/// Each channel's content is filtered to the relevant messages (a *view*), and the views are
/// combined in channel order. States that differ only in other packets get the same id, and so
/// share cached results.
public final class InboxReader implements StepInput.InboxInterner {

    private static final VarHandle INT_ARRAY_HANDLE =
            MethodHandles.arrayElementVarHandle(int[].class);
    private static final int NOT_CACHED = -1;

    private static final Comparator<Packet<?>> BY_ENDPOINTS =
            Comparator.<Packet<?>, HostId>comparing(Packet::source)
                    .thenComparing(Packet::destination);
    private static final Comparator<FilteredContent> BY_CHANNEL =
            Comparator.comparing(
                    filteredContent -> filteredContent.packets.getFirst(), BY_ENDPOINTS);

    private final Tables transitionTables;
    private final int receiverIndex;
    private final Class<?> messageType;
    private final Predicate<Message> messageFilter;
    private final PairMap inboxIds = new PairMap();
    private final Map<FilteredContentKey, Integer> filteredContentIds = new HashMap<>();
    private final AppendOnlyArray<FilteredContent> filteredContents = new AppendOnlyArray<>();
    private final AppendOnlyArray<int[]> contentIdsByInbox = new AppendOnlyArray<>();

    private final Journal.Recorder journal;
    private final int journalIndex;
    private volatile FilterCaches filterCaches =
            new FilterCaches(
                    -1,
                    new ChannelFilterCache[0],
                    new ChannelFilterCache[0],
                    new ChannelFilterCache[0]);

    /// The filter caches of all channels, and of those that carry relevant messages. Rebuilt
    /// when a channel or message type first appears.
    ///
    /// @param channelsByEndpoints the same as `readChannels`, by source and destination instead
    ///     of by slot
    @SuppressWarnings("ArrayRecordComponent")
    private record FilterCaches(
            int messageTypeCount,
            ChannelFilterCache[] allChannels,
            ChannelFilterCache[] readChannels,
            ChannelFilterCache[] channelsByEndpoints) {}

    private record FilteredContentKey(int channelSlot, ImmutableIntArray messageIds) {}

    /// The relevant messages of a channel content.
    ///
    /// @param distinctMessageIds their ids, without repetitions
    /// @param packets their packets, in the order of an inbox
    private record FilteredContent(
            FilteredContentKey contentKey,
            ImmutableIntArray distinctMessageIds,
            List<Packet<?>> packets) {}

    /// Caches, for each content of one channel, the id of the messages that pass the inbox
    /// filter.
    private final class ChannelFilterCache {
        final Channel channel;

        /// The view of each content plus 1.
        private volatile int[] filteredIdByContent = new int[16];

        ChannelFilterCache(Channel channel) {
            this.channel = channel;
        }

        int filteredContentId(int channelContentId) {
            var cachedIds = filteredIdByContent;
            return channelContentId < cachedIds.length
                    ? (int) INT_ARRAY_HANDLE.getAcquire(cachedIds, channelContentId) - 1
                    : NOT_CACHED;
        }

        /// Stores the view id of a content. The caller must hold the lock on the tables.
        void cacheFilteredId(int channelContentId, int filteredContentId) {
            assert Thread.holdsLock(transitionTables);
            if (channelContentId >= filteredIdByContent.length) {
                filteredIdByContent =
                        Arrays.copyOf(
                                filteredIdByContent,
                                Math.max(2 * filteredIdByContent.length, channelContentId + 1));
            }
            INT_ARRAY_HANDLE.setRelease(
                    filteredIdByContent, channelContentId, filteredContentId + 1);
        }
    }

    /// Creates a reader for all messages of a type.
    ///
    /// @param receiverIndex the index of the destination host, or -1 for all hosts
    public InboxReader(Tables transitionTables, int receiverIndex, Class<?> messageType) {
        this(
                transitionTables,
                receiverIndex,
                messageType,
                messageType::isInstance,
                (_, _, _, _, _) -> {},
                -1);
    }

    /// Creates a reader that records its ids in the journal.
    ///
    /// @param messageFilter the message filter, which accepts only messages of `messageType`
    /// @param journalIndex the reader's index in journal entries
    InboxReader(
            Tables transitionTables,
            int receiverIndex,
            Class<?> messageType,
            Predicate<Message> messageFilter,
            Journal.Recorder journal,
            int journalIndex) {
        this.transitionTables = transitionTables;
        this.messageType = messageType;
        this.journal = journal;
        this.journalIndex = journalIndex;
        this.receiverIndex = receiverIndex;
        this.messageFilter = messageFilter;
        var emptyContent = ImmutableIntArray.of();
        filteredContents.add(
                new FilteredContent(
                        new FilteredContentKey(-1, emptyContent), emptyContent, List.of()));
        contentIdsByInbox.add(new int[0]);
    }

    /// Returns the type of the messages that are read.
    public Class<?> messageType() {
        return messageType;
    }

    /// Returns true if this reader reads the channel.
    public boolean readsChannel(Channel channel) {
        return receiverIndex < 0 || channel.to() == receiverIndex;
    }

    /// Returns the id of the inbox in this state, or 0 if it is empty.
    @Override
    public int inboxIdIn(int[] state) {
        int partialInboxId = 0;
        for (var filterCache : currentFilterCaches().readChannels) {
            int channelContentId = state[filterCache.channel.slot()];
            if (channelContentId != 0) {
                partialInboxId =
                        extendInbox(
                                partialInboxId, filteredContentId(filterCache, channelContentId));
            }
        }
        return partialInboxId;
    }

    /// Returns the view id of a channel content, or 0 if no message passes the filter.
    public int filteredContentId(Channel channel, int channelContentId) {
        return filteredContentId(
                currentFilterCaches()
                        .allChannels[channel.slot() - transitionTables.firstChannelSlot()],
                channelContentId);
    }

    /// Appends ids that identify the inbox in a state, without assigning an id to it.
    public void appendInboxKey(int[] state, IdSequenceCache.IdSequenceKey keyBuilder) {
        for (var filterCache : currentFilterCaches().readChannels) {
            int filteredContentId =
                    filteredContentId(filterCache, state[filterCache.channel.slot()]);
            if (filteredContentId != 0) {
                keyBuilder.add(filteredContentId);
            }
        }
        keyBuilder.add(0);
    }

    private int filteredContentId(ChannelFilterCache filterCache, int channelContentId) {
        int cachedId = filterCache.filteredContentId(channelContentId);
        return cachedId == NOT_CACHED ? computeFilteredId(filterCache, channelContentId) : cachedId;
    }

    private FilterCaches currentFilterCaches() {
        var cachesSnapshot = filterCaches;
        return cachesSnapshot.allChannels.length == transitionTables.channels().length
                        && cachesSnapshot.messageTypeCount == transitionTables.kinds()
                ? cachesSnapshot
                : rebuildFilterCaches();
    }

    private FilterCaches rebuildFilterCaches() {
        synchronized (transitionTables) {
            var channels = transitionTables.channels();
            int knownChannelCount = filterCaches.allChannels.length;
            var cachesByChannel = Arrays.copyOf(filterCaches.allChannels, channels.length);
            for (int i = knownChannelCount; i < cachesByChannel.length; i++) {
                cachesByChannel[i] = new ChannelFilterCache(channels[i]);
            }
            var readChannels =
                    Arrays.stream(cachesByChannel)
                            .filter(filterCache ->
                                    readsChannel(filterCache.channel)
                                            && filterCache.channel.carries(messageType))
                            .toArray(ChannelFilterCache[]::new);
            var channelsByEndpoints = readChannels.clone();
            Arrays.sort(
                    channelsByEndpoints,
                    Comparator.comparing(it -> it.channel.packet(0), BY_ENDPOINTS));
            filterCaches =
                    new FilterCaches(
                            transitionTables.kinds(),
                            cachesByChannel,
                            readChannels,
                            channelsByEndpoints);
            return filterCaches;
        }
    }

    private int computeFilteredId(ChannelFilterCache filterCache, int channelContentId) {
        synchronized (transitionTables) {
            int cachedId = filterCache.filteredContentId(channelContentId);
            if (cachedId != NOT_CACHED) {
                return cachedId;
            }
            var channel = filterCache.channel;
            var messageIds = channel.content(channelContentId);
            var relevantMessages = ImmutableIntArray.builder(messageIds.length());
            for (int i = 0; i < messageIds.length(); i++) {
                if (messageFilter.test(channel.packet(messageIds.get(i)).message())) {
                    relevantMessages.add(messageIds.get(i));
                }
            }
            var filteredContent = relevantMessages.build().trimmed();
            int filteredContentId =
                    filteredContent.isEmpty()
                            ? 0
                            : internFilteredContent(
                                    new FilteredContentKey(channel.slot(), filteredContent));
            filterCache.cacheFilteredId(channelContentId, filteredContentId);
            journal.record(
                    Journal.EntryKind.SEEN,
                    journalIndex,
                    channel.slot(),
                    channelContentId,
                    filteredContentId);
            return filteredContentId;
        }
    }

    private int internFilteredContent(FilteredContentKey contentKey) {
        assert Thread.holdsLock(transitionTables);
        var existingId = filteredContentIds.putIfAbsent(contentKey, filteredContents.size());
        if (existingId != null) {
            return existingId;
        }
        var channel = transitionTables.channelAt(contentKey.channelSlot());
        var messageIds = new ArrayList<>(contentKey.messageIds().asList());
        var distinctMessageIds = ImmutableIntArray.copyOf(new LinkedHashSet<>(messageIds));
        if (!transitionTables.instance().setup().network().ordered()) {
            messageIds.sort(Comparator.comparingLong(channel::hash));
        }
        var packets = new ArrayList<Packet<?>>(messageIds.size());
        for (int messageId : messageIds) {
            packets.add(channel.packet(messageId));
        }
        return filteredContents.add(new FilteredContent(contentKey, distinctMessageIds, packets));
    }

    /// Appends the packets from one channel to a partly built inbox, and returns the id of the
    /// resulting inbox. `filteredContentId` identifies those packets of the channel that the
    /// action reads.
    private int extendInbox(int partialInboxId, int filteredContentId) {
        if (filteredContentId == 0) {
            return partialInboxId;
        }
        int existingId = inboxIds.get(partialInboxId, filteredContentId);
        return existingId == PairMap.ABSENT
                ? computeExtendedInbox(partialInboxId, filteredContentId)
                : existingId;
    }

    int computeExtendedInbox(int partialInboxId, int filteredContentId) {
        synchronized (transitionTables) {
            int cachedId = inboxIds.get(partialInboxId, filteredContentId);
            if (cachedId != PairMap.ABSENT) {
                return cachedId;
            }
            var extendedContentIds =
                    Arrays.copyOf(
                            contentIdsByInbox.get(partialInboxId),
                            contentIdsByInbox.get(partialInboxId).length + 1);
            extendedContentIds[extendedContentIds.length - 1] = filteredContentId;
            contentIdsByInbox.add(extendedContentIds);
            int inboxId = contentIdsByInbox.size() - 1;
            inboxIds.put(partialInboxId, filteredContentId, inboxId);
            journal.record(
                    Journal.EntryKind.FOLDED,
                    journalIndex,
                    partialInboxId,
                    filteredContentId,
                    inboxId);
            return inboxId;
        }
    }

    /// Returns the distinct message ids in a view.
    public ImmutableIntArray distinctMessageIds(int filteredContentId) {
        return filteredContents.get(filteredContentId).distinctMessageIds;
    }

    /// Returns the packets of an inbox, sorted by source and destination, then by send order on
    /// an ordered network or by hash otherwise.
    public List<Packet<?>> packets(int inboxId) {
        var channelContents = new ArrayList<FilteredContent>();
        for (int filteredContentId : contentIdsByInbox.get(inboxId)) {
            channelContents.add(filteredContents.get(filteredContentId));
        }
        channelContents.sort(BY_CHANNEL);
        return concatenatePackets(channelContents);
    }

    /// Returns the same as `packets(inbox(state))`, without assigning an id to the inbox.
    public List<Packet<?>> packets(int[] state) {
        var channelContents = new ArrayList<FilteredContent>();
        for (var filterCache : currentFilterCaches().channelsByEndpoints) {
            channelContents.add(
                    filteredContents.get(
                            filteredContentId(filterCache, state[filterCache.channel.slot()])));
        }
        return concatenatePackets(channelContents);
    }

    private static List<Packet<?>> concatenatePackets(List<FilteredContent> channelContents) {
        int packetCount = 0;
        for (var filteredContent : channelContents) {
            packetCount += filteredContent.packets.size();
        }
        var packets = new Packet<?>[packetCount];
        int nextIndex = 0;
        for (var filteredContent : channelContents) {
            for (int i = 0; i < filteredContent.packets.size(); i++) {
                packets[nextIndex++] = filteredContent.packets.get(i);
            }
        }
        return List.of(packets);
    }

    /// Returns the id of the permuted inbox in another reader. The caller must hold the lock on
    /// the tables.
    int permutedInboxId(int inboxId, Images swapMapping, InboxReader targetReader) {
        assert Thread.holdsLock(transitionTables);
        var permutedContents = new TreeMap<Integer, ImmutableIntArray>();
        for (int filteredContentId : contentIdsByInbox.get(inboxId)) {
            var contentKey = filteredContents.get(filteredContentId).contentKey;
            var channel = transitionTables.channelAt(contentKey.channelSlot());
            permutedContents.put(
                    swapMapping.permutedSlot(contentKey.channelSlot()),
                    swapMapping.permutedMessageIds(channel, contentKey.messageIds()));
        }
        int partialInboxId = 0;
        for (var slotContent : permutedContents.entrySet()) {
            partialInboxId =
                    targetReader.extendInbox(
                            partialInboxId,
                            targetReader.internFilteredContent(
                                    new FilteredContentKey(
                                            slotContent.getKey(), slotContent.getValue())));
        }
        return partialInboxId;
    }

    /// Returns true if the filter throws. That error is reported later, when a state that
    /// contains the message is expanded.
    @Override
    public boolean mayRead(Message message) {
        try {
            return messageFilter.test(message);
        } catch (MistakeException _) {
            return true;
        }
    }

    boolean acceptsMessage(Message message) {
        return messageFilter.test(message);
    }

    /// Returns the host's inbox with this id, as a model value.
    @Override
    @SuppressWarnings({"unchecked", "rawtypes"})
    public Inbox<?> inboxWithId(int inboxId) {
        return new Inbox(
                transitionTables.instance().hosts().get(receiverIndex), (List) packets(inboxId));
    }
}
