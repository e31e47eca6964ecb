package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.ids.GrowingArray;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.ids.TupleMap;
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
public final class InboxReader implements StepInput.Inboxes {

    private static final VarHandle VIEWS = MethodHandles.arrayElementVarHandle(int[].class);
    private static final int NOT_CACHED = -1;

    private static final Comparator<Packet<?>> BY_ENDPOINTS =
            Comparator.<Packet<?>, HostId>comparing(Packet::source)
                    .thenComparing(Packet::destination);
    private static final Comparator<View> BY_CHANNEL =
            Comparator.comparing(view -> view.packets.getFirst(), BY_ENDPOINTS);

    private final Tables tables;
    private final int host;
    private final Class<?> type;
    private final Predicate<Message> reads;
    private final PairMap inboxIds = new PairMap();
    private final Map<ViewKey, Integer> viewIds = new HashMap<>();
    private final GrowingArray<View> views = new GrowingArray<>();
    private final GrowingArray<int[]> inboxViews = new GrowingArray<>();

    private final Journal.Recorder journal;
    private final int journalIndex;
    private volatile AllViews allViews =
            new AllViews(-1, new ChannelViews[0], new ChannelViews[0], new ChannelViews[0]);

    /// The filter caches of all channels, and of those that carry relevant messages. Rebuilt
    /// when a channel or message type first appears.
    ///
    /// @param sorted the same as `read`, by source and destination instead of by slot
    @SuppressWarnings("ArrayRecordComponent")
    private record AllViews(
            int kinds, ChannelViews[] all, ChannelViews[] read, ChannelViews[] sorted) {}

    private record ViewKey(int slot, ImmutableIntArray messages) {}

    /// The relevant messages of a channel content.
    ///
    /// @param distinct their ids, without repetitions
    /// @param packets their packets, in the order of an inbox
    private record View(ViewKey key, ImmutableIntArray distinct, List<Packet<?>> packets) {}

    /// Caches, for each content of one channel, the id of the messages that pass the inbox
    /// filter.
    private final class ChannelViews {
        final Channel channel;

        /// The view of each content plus 1.
        private volatile int[] views = new int[16];

        ChannelViews(Channel channel) {
            this.channel = channel;
        }

        int view(int content) {
            var existingViews = views;
            return content < existingViews.length
                    ? (int) VIEWS.getAcquire(existingViews, content) - 1
                    : NOT_CACHED;
        }

        /// Stores the view id of a content. The caller must hold the lock on the tables.
        void cache(int content, int view) {
            assert Thread.holdsLock(tables);
            if (content >= views.length) {
                views = Arrays.copyOf(views, Math.max(2 * views.length, content + 1));
            }
            VIEWS.setRelease(views, content, view + 1);
        }
    }

    /// Creates a reader for all messages of a type.
    ///
    /// @param host the index of the destination host, or -1 for all hosts
    public InboxReader(Tables tables, int host, Class<?> type) {
        this(tables, host, type, type::isInstance, (_, _, _, _, _) -> {}, -1);
    }

    /// Creates a reader that records its ids in the journal.
    ///
    /// @param reads the message filter, which accepts only messages of `type`
    /// @param journalIndex the reader's index in journal entries
    InboxReader(
            Tables tables,
            int host,
            Class<?> type,
            Predicate<Message> reads,
            Journal.Recorder journal,
            int journalIndex) {
        this.tables = tables;
        this.type = type;
        this.journal = journal;
        this.journalIndex = journalIndex;
        this.host = host;
        this.reads = reads;
        var emptyContent = ImmutableIntArray.of();
        views.add(new View(new ViewKey(-1, emptyContent), emptyContent, List.of()));
        inboxViews.add(new int[0]);
    }

    /// Returns the type of the messages that are read.
    public Class<?> type() {
        return type;
    }

    /// Returns true if this reader reads the channel.
    public boolean covers(Channel channel) {
        return host < 0 || channel.to() == host;
    }

    /// Returns the id of the inbox in this state, or 0 if it is empty.
    @Override
    public int inbox(int[] state) {
        int partialInbox = 0;
        for (var cached : allViews().read) {
            int content = state[cached.channel.slot()];
            if (content != 0) {
                partialInbox = extendInbox(partialInbox, view(cached, content));
            }
        }
        return partialInbox;
    }

    /// Returns the view id of a channel content, or 0 if no message passes the filter.
    public int view(Channel channel, int content) {
        return view(allViews().all[channel.slot() - tables.firstChannelSlot()], content);
    }

    /// Appends ids that identify the inbox in a state, without assigning an id to it.
    public void addKey(int[] state, TupleMap.Key into) {
        for (var cached : allViews().read) {
            int view = view(cached, state[cached.channel.slot()]);
            if (view != 0) {
                into.add(view);
            }
        }
        into.add(0);
    }

    private int view(ChannelViews cached, int content) {
        int cachedView = cached.view(content);
        return cachedView == NOT_CACHED ? computeView(cached, content) : cachedView;
    }

    private AllViews allViews() {
        var current = allViews;
        return current.all.length == tables.channels().length && current.kinds == tables.kinds()
                ? current
                : refreshChannels();
    }

    private AllViews refreshChannels() {
        synchronized (tables) {
            var channels = tables.channels();
            int knownChannelCount = allViews.all.length;
            var viewsByChannel = Arrays.copyOf(allViews.all, channels.length);
            for (int i = knownChannelCount; i < viewsByChannel.length; i++) {
                viewsByChannel[i] = new ChannelViews(channels[i]);
            }
            var readChannels =
                    Arrays.stream(viewsByChannel)
                            .filter(cached ->
                                    covers(cached.channel) && cached.channel.carries(type))
                            .toArray(ChannelViews[]::new);
            var sorted = readChannels.clone();
            Arrays.sort(sorted, Comparator.comparing(it -> it.channel.packet(0), BY_ENDPOINTS));
            allViews = new AllViews(tables.kinds(), viewsByChannel, readChannels, sorted);
            return allViews;
        }
    }

    private int computeView(ChannelViews cached, int content) {
        synchronized (tables) {
            int existing = cached.view(content);
            if (existing != NOT_CACHED) {
                return existing;
            }
            var channel = cached.channel;
            var messageIds = channel.content(content);
            var relevantMessages = ImmutableIntArray.builder(messageIds.length());
            for (int i = 0; i < messageIds.length(); i++) {
                if (reads.test(channel.packet(messageIds.get(i)).message())) {
                    relevantMessages.add(messageIds.get(i));
                }
            }
            var filteredContent = relevantMessages.build().trimmed();
            int id =
                    filteredContent.isEmpty()
                            ? 0
                            : viewId(new ViewKey(channel.slot(), filteredContent));
            cached.cache(content, id);
            journal.record(Journal.EntryKind.SEEN, journalIndex, channel.slot(), content, id);
            return id;
        }
    }

    private int viewId(ViewKey key) {
        assert Thread.holdsLock(tables);
        var existingId = viewIds.putIfAbsent(key, views.size());
        if (existingId != null) {
            return existingId;
        }
        var channel = tables.channelAt(key.slot());
        var messages = new ArrayList<>(key.messages().asList());
        var distinct = ImmutableIntArray.copyOf(new LinkedHashSet<>(messages));
        if (!tables.instance().setup().network().ordered()) {
            messages.sort(Comparator.comparingLong(channel::hash));
        }
        var packets = new ArrayList<Packet<?>>(messages.size());
        for (int message : messages) {
            packets.add(channel.packet(message));
        }
        return views.add(new View(key, distinct, packets));
    }

    /// Appends one channel's relevant packets (`view`) to a partly built inbox, and returns
    /// the id of the resulting inbox.
    private int extendInbox(int partialInbox, int view) {
        if (view == 0) {
            return partialInbox;
        }
        int existingId = inboxIds.get(partialInbox, view);
        return existingId == PairMap.ABSENT ? computeFold(partialInbox, view) : existingId;
    }

    int computeFold(int partialInbox, int view) {
        synchronized (tables) {
            int existing = inboxIds.get(partialInbox, view);
            if (existing != PairMap.ABSENT) {
                return existing;
            }
            var all =
                    Arrays.copyOf(
                            inboxViews.get(partialInbox), inboxViews.get(partialInbox).length + 1);
            all[all.length - 1] = view;
            inboxViews.add(all);
            int id = inboxViews.size() - 1;
            inboxIds.put(partialInbox, view, id);
            journal.record(Journal.EntryKind.FOLDED, journalIndex, partialInbox, view, id);
            return id;
        }
    }

    /// Returns the distinct message ids in a view.
    public ImmutableIntArray messagesOfView(int view) {
        return views.get(view).distinct;
    }

    /// Returns the packets of an inbox, sorted by source and destination, then by send order on
    /// an ordered network or by hash otherwise.
    public List<Packet<?>> packets(int inbox) {
        var viewList = new ArrayList<View>();
        for (int view : inboxViews.get(inbox)) {
            viewList.add(views.get(view));
        }
        viewList.sort(BY_CHANNEL);
        return concatenated(viewList);
    }

    /// Returns the same as `packets(inbox(state))`, without assigning an id to the inbox.
    public List<Packet<?>> packets(int[] state) {
        var viewList = new ArrayList<View>();
        for (var cached : allViews().sorted) {
            viewList.add(views.get(view(cached, state[cached.channel.slot()])));
        }
        return concatenated(viewList);
    }

    private static List<Packet<?>> concatenated(List<View> inboxViews) {
        int size = 0;
        for (var view : inboxViews) {
            size += view.packets.size();
        }
        var packets = new Packet<?>[size];
        int next = 0;
        for (var view : inboxViews) {
            for (int i = 0; i < view.packets.size(); i++) {
                packets[next++] = view.packets.get(i);
            }
        }
        return List.of(packets);
    }

    /// Returns the id of the permuted inbox in another reader. The caller must hold the lock on
    /// the tables.
    int image(int inbox, Images images, InboxReader targetReader) {
        assert Thread.holdsLock(tables);
        var permutedContents = new TreeMap<Integer, ImmutableIntArray>();
        for (int view : inboxViews.get(inbox)) {
            var key = views.get(view).key;
            var channel = tables.channelAt(key.slot());
            permutedContents.put(images.slot(key.slot()), images.messages(channel, key.messages()));
        }
        int partialInbox = 0;
        for (var entry : permutedContents.entrySet()) {
            partialInbox =
                    targetReader.extendInbox(
                            partialInbox,
                            targetReader.viewId(new ViewKey(entry.getKey(), entry.getValue())));
        }
        return partialInbox;
    }

    /// Returns true if the filter throws. That error is reported later, when a state that
    /// contains the message is expanded.
    @Override
    public boolean mayRead(Message message) {
        try {
            return reads.test(message);
        } catch (MistakeException _) {
            return true;
        }
    }

    boolean reads(Message message) {
        return reads.test(message);
    }

    /// Returns the host's inbox with this id, as a model value.
    @Override
    @SuppressWarnings({"unchecked", "rawtypes"})
    public Inbox<?> value(int inbox) {
        return new Inbox(tables.instance().hosts().get(host), (List) packets(inbox));
    }
}
