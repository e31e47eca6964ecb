package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Interns the in-flight packets that one action or claim reads as a single inbox id.
///
/// Each channel's content is filtered to the relevant messages (a *view*), and the views are
/// combined in channel order. States that differ only in other packets get the same id, and so
/// share cached results.
public final class InboxReader {

    private static final VarHandle VIEWS = MethodHandles.arrayElementVarHandle(int[].class);
    private static final int UNSEEN = -1;

    private final Tables tables;
    private final int host;
    private final Class<?> type;
    private final Predicate<Message> reads;
    private final PairMap folds = new PairMap();
    private final Map<ViewKey, Integer> viewIds = new HashMap<>();
    private final List<ViewKey> viewKeys = new ArrayList<>();
    private final List<ImmutableIntArray> kinds = new ArrayList<>();
    private final List<int[]> foldViews = new ArrayList<>();

    private final Journal.Recorder journal;
    private final int place;
    private volatile AllViews allViews = new AllViews(-1, new ChannelViews[0], new ChannelViews[0]);

    /// The filter caches of all channels, and of those that carry relevant messages. Rebuilt
    /// when a channel or message type first appears.
    @SuppressWarnings("ArrayRecordComponent")
    private record AllViews(int kinds, ChannelViews[] all, ChannelViews[] read) {}

    private record ViewKey(int slot, ImmutableIntArray messages) {}

    /// Caches, for each content of one channel, the id of the messages that pass the inbox
    /// filter.
    private static final class ChannelViews {
        final Channel channel;

        /// The view of each content plus 1.
        private volatile int[] views = new int[16];

        ChannelViews(Channel channel) {
            this.channel = channel;
        }

        int view(int content) {
            var known = views;
            return content < known.length ? (int) VIEWS.getAcquire(known, content) - 1 : UNSEEN;
        }

        /// Callers hold the lock of the tables.
        void cache(int content, int view) {
            if (content >= views.length) {
                views = Arrays.copyOf(views, Math.max(2 * views.length, content + 1));
            }
            VIEWS.setRelease(views, content, view + 1);
        }
    }

    /// Caches the most recent inbox, which several claims often read in turn.
    private int latest = -1;

    private List<Packet<?>> latestPackets = List.of();

    /// Creates a reader for all messages of a type.
    ///
    /// @param host the index of the destination host, or -1 for all hosts
    public InboxReader(Tables tables, int host, Class<?> type) {
        this(tables, host, type, type::isInstance, (_, _, _, _, _) -> {}, -1);
    }

    /// Creates a reader that records its ids in the journal.
    ///
    /// @param reads the message filter, which accepts only messages of `type`
    /// @param place the reader's index in journal entries
    InboxReader(
            Tables tables,
            int host,
            Class<?> type,
            Predicate<Message> reads,
            Journal.Recorder journal,
            int place) {
        this.tables = tables;
        this.type = type;
        this.journal = journal;
        this.place = place;
        this.host = host;
        this.reads = reads;
        viewKeys.add(new ViewKey(-1, ImmutableIntArray.of()));
        kinds.add(ImmutableIntArray.of());
        foldViews.add(new int[0]);
    }

    /// Returns true if this reader reads the channel.
    public boolean covers(Channel channel) {
        return host < 0 || channel.to() == host;
    }

    /// The id of the inbox in this state; 0 when it is empty.
    public int inbox(int[] state) {
        int folded = 0;
        for (var cached : allViews().read) {
            int content = state[cached.channel.slot()];
            if (content != 0) {
                folded = fold(folded, view(cached, content));
            }
        }
        return folded;
    }

    /// Returns the view id of a channel content, or 0 if no message passes the filter.
    public int view(Channel channel, int content) {
        return view(allViews().all[channel.slot() - tables.firstChannelSlot()], content);
    }

    private int view(ChannelViews cached, int content) {
        int known = cached.view(content);
        return known == UNSEEN ? computeView(cached, content) : known;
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
            int known = allViews.all.length;
            var all = Arrays.copyOf(allViews.all, channels.length);
            for (int i = known; i < all.length; i++) {
                all[i] = new ChannelViews(channels[i]);
            }
            var read =
                    Arrays.stream(all)
                            .filter(cached ->
                                    covers(cached.channel) && cached.channel.carries(type))
                            .toArray(ChannelViews[]::new);
            allViews = new AllViews(tables.kinds(), all, read);
            return allViews;
        }
    }

    private int computeView(ChannelViews cached, int content) {
        synchronized (tables) {
            int known = cached.view(content);
            if (known != UNSEEN) {
                return known;
            }
            var channel = cached.channel;
            var seen =
                    ImmutableIntArray.copyOf(
                            channel.content(content).stream()
                                    .filter(id -> reads.test(channel.packet(id).message())));
            int id = seen.isEmpty() ? 0 : viewId(new ViewKey(channel.slot(), seen));
            cached.cache(content, id);
            journal.found(Journal.Question.SEEN, place, channel.slot(), content, id);
            return id;
        }
    }

    private int viewId(ViewKey key) {
        var known = viewIds.putIfAbsent(key, viewKeys.size());
        if (known != null) {
            return known;
        }
        viewKeys.add(key);
        kinds.add(ImmutableIntArray.copyOf(key.messages().stream().distinct()));
        return viewKeys.size() - 1;
    }

    private int fold(int folded, int view) {
        if (view == 0) {
            return folded;
        }
        int known = folds.get(folded, view);
        return known == PairMap.ABSENT ? computeFold(folded, view) : known;
    }

    int computeFold(int folded, int view) {
        synchronized (tables) {
            int known = folds.get(folded, view);
            if (known != PairMap.ABSENT) {
                return known;
            }
            var all = Arrays.copyOf(foldViews.get(folded), foldViews.get(folded).length + 1);
            all[all.length - 1] = view;
            foldViews.add(all);
            int id = foldViews.size() - 1;
            folds.put(folded, view, id);
            journal.found(Journal.Question.FOLDED, place, folded, view, id);
            return id;
        }
    }

    /// Returns the distinct message ids in a view.
    public ImmutableIntArray messagesOfView(int view) {
        synchronized (tables) {
            return kinds.get(view);
        }
    }

    /// The packets that are seen in a view.
    public List<Packet<?>> packetsOfView(int view) {
        synchronized (tables) {
            var key = viewKeys.get(view);
            if (view == 0) {
                return List.of();
            }
            var channel = tables.channelAt(key.slot());
            return key.messages().stream().<Packet<?>>mapToObj(channel::packet).toList();
        }
    }

    /// Returns the packets of an inbox, sorted by source and destination, then by send order on
    /// an ordered network or by hash otherwise.
    public List<Packet<?>> packets(int inbox) {
        synchronized (tables) {
            if (latest != inbox) {
                latestPackets = sorted(inbox);
                latest = inbox;
            }
            return latestPackets;
        }
    }

    /// A packet with its message hash, precomputed for sorting.
    private record Hashed(Packet<?> packet, long hash) {}

    private List<Packet<?>> sorted(int inbox) {
        var ordered = tables.instance().setup().network().ordered();
        return Arrays.stream(foldViews.get(inbox))
                .mapToObj(this::packetsOfView)
                .flatMap(List::stream)
                .map(each -> new Hashed(each, ordered ? 0 : StableHash.of(each.message())))
                .sorted(
                        Comparator.<Hashed, HostId>comparing(each -> each.packet.source())
                                .thenComparing(each -> each.packet.destination())
                                .thenComparingLong(Hashed::hash))
                .<Packet<?>>map(Hashed::packet)
                .toList();
    }

    /// Returns the id of the permuted inbox in another reader. The caller must hold the lock on
    /// the tables.
    int image(int inbox, Images images, InboxReader other) {
        var views = new TreeMap<Integer, ImmutableIntArray>();
        for (int view : foldViews.get(inbox)) {
            var key = viewKeys.get(view);
            var channel = tables.channelAt(key.slot());
            views.put(images.slot(key.slot()), images.messages(channel, key.messages()));
        }
        int folded = 0;
        for (var each : views.entrySet()) {
            folded = other.fold(folded, other.viewId(new ViewKey(each.getKey(), each.getValue())));
        }
        return folded;
    }

    boolean reads(Message message) {
        return reads.test(message);
    }

    /// The inbox of the host, as a value.
    @SuppressWarnings({"unchecked", "rawtypes"})
    public Inbox<?> value(int inbox) {
        return new Inbox(tables.instance().hosts().get(host), (List) packets(inbox));
    }
}
