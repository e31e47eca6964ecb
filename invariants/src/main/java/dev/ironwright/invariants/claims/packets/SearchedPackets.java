package dev.ironwright.invariants.claims.packets;

import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.RecordingList;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The list of a `Packets` component during one evaluation, which records how the claim reads
/// it.
///
/// `contains`, `isEmpty`, and streams that start with `filter` or end with a match operation
/// become [PacketQuery]s, provided that their functions capture only immutable values. Any
/// other access reads the entire list.
final class SearchedPackets extends AbstractList<Packet<?>> implements RecordingList, RandomAccess {

    /// The result of a stream stage for a packet that an earlier filter has removed.
    private static final Object REMOVED = new Object();

    private final Tables tables;
    private final PacketFilters filters;
    private final Immutability immutability;

    // Both are emptied when the evaluation ends, because retained functions can refer to this list.
    private List<? extends Packet<?>> packets;
    private List<PacketQuery> queries = new ArrayList<>();
    private boolean finished;

    /// True if the claim has read the entire list, or a retained function has accessed it at
    /// all.
    private volatile boolean readEntirely;

    /// @param input another input of the evaluation, which is known to be immutable
    SearchedPackets(Tables tables, PacketFilters filters, Packets<?> all, @Nullable Object input) {
        this.tables = tables;
        this.filters = filters;
        packets = all.all();
        immutability = new Immutability(tables.instance().bounds(), input);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    Packets<?> packets() {
        return new Packets(this);
    }

    /// Ends the evaluation, and returns the queries on which it depended, or empty if it
    /// depended on the entire list.
    ///
    /// @param inFlight all packets of the state
    Optional<List<PacketQuery>> finish(PacketSet inFlight) {
        assert !finished : "a list records a single evaluation";
        finished = true;
        var recordedQueries = List.copyOf(queries);
        packets = List.of();
        queries = List.of();
        boolean areQueriesRepeatable =
                !readEntirely && recordedQueries.stream().allMatch(it -> it.recordResult(inFlight));
        return areQueriesRepeatable ? Optional.of(recordedQueries) : Optional.empty();
    }

    /// Returns a bit mask of the candidate packets that satisfy the predicate. Returns
    /// `FAILED` if the predicate itself reads this packet list, because its result then cannot
    /// be cached per packet.
    private long matching(Predicate<Packet<?>> matches, int word, long candidates) {
        long matching = filters.matching(matches, word, candidates);
        return readEntirely ? PacketQuery.Test.FAILED : matching;
    }

    private void recordQuery(
            Predicate<Packet<?>> matches, PacketQuery coveringQuery, boolean needsAllMatches) {
        // On an ordered network, equal sets of packets can be listed in different orders.
        if (finished || needsAllMatches && tables.instance().setup().network().ordered()) {
            readEntirely = true;
        } else {
            queries.add(
                    new PacketQuery(
                            (word, candidates) -> matching(matches, word, candidates),
                            coveringQuery,
                            needsAllMatches));
        }
    }

    @Override
    public List<? extends Packet<?>> source() {
        return packets;
    }

    @Override
    public Packet<?> get(int index) {
        readEntirely = true;
        return packets.get(index);
    }

    @Override
    public int size() {
        readEntirely = true;
        return packets.size();
    }

    @Override
    public boolean isEmpty() {
        recordQuery(_ -> true, filters.allOfType(), false);
        return packets.isEmpty();
    }

    @Override
    public boolean contains(@Nullable Object expected) {
        if (expected != null && immutability.isImmutable(expected)) {
            recordQuery(expected::equals, filters.allOfType(), false);
        } else {
            readEntirely = true;
        }
        return packets.contains(expected);
    }

    @Override
    @SuppressWarnings("unchecked")
    public Stream<Packet<?>> stream() {
        if (finished) {
            readEntirely = true;
        }
        return (Stream<Packet<?>>)
                new Stage(packets.stream(), packet -> packet, false, null).proxy();
    }

    /// A stream of the packets after some pure `filter` and `map` operations.
    private final class Stage implements InvocationHandler {

        private final Stream<?> stream;

        /// Returns the element that a packet becomes, or [#REMOVED].
        private final Function<Packet<?>, @Nullable Object> packetToElement;

        private final boolean hasFilter;

        /// A shared query that includes the remaining packets; null before the first
        /// operation.
        private final @Nullable PacketQuery coveringQuery;

        Stage(
                Stream<?> stream,
                Function<Packet<?>, @Nullable Object> packetToElement,
                boolean hasFilter,
                @Nullable PacketQuery coveringQuery) {
            this.coveringQuery = coveringQuery;
            this.stream = stream;
            this.packetToElement = packetToElement;
            this.hasFilter = hasFilter;
        }

        private PacketQuery coveringQuery() {
            return coveringQuery == null ? filters.allOfType() : coveringQuery;
        }

        Stream<?> proxy() {
            return (Stream<?>)
                    Proxy.newProxyInstance(
                            SearchedPackets.class.getClassLoader(),
                            new Class<?>[] {Stream.class},
                            this);
        }

        @Override
        @SuppressWarnings("unchecked")
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
                throws Throwable {
            var function = arguments != null && arguments.length == 1 ? arguments[0] : null;
            switch (function != null && immutability.isImmutable(function)
                    ? method.getName()
                    : "") {
                case "filter" -> {
                    var test = (Predicate<Object>) Objects.requireNonNull(function);
                    return new Stage(
                                    stream.filter(test),
                                    followedBy(it -> test.test(it) ? it : REMOVED),
                                    true,
                                    coveringQuery == null
                                            ? filters.queryCovering(test)
                                            : coveringQuery)
                            .proxy();
                }
                case "map" -> {
                    var mapper = (Function<Object, Object>) Objects.requireNonNull(function);
                    return new Stage(
                                    stream.map(mapper),
                                    followedBy(mapper),
                                    hasFilter,
                                    coveringQuery())
                            .proxy();
                }
                case "anyMatch", "noneMatch" ->
                        recordMatchQuery(
                                (Predicate<Object>) Objects.requireNonNull(function), true);
                case "allMatch" ->
                        recordMatchQuery(
                                (Predicate<Object>) Objects.requireNonNull(function), false);
                default -> recordRemainingPackets();
            }
            try {
                return method.invoke(stream, arguments);
            } catch (InvocationTargetException e) {
                throw Objects.requireNonNull(e.getCause());
            }
        }

        // Returns a function that passes a packet through the stream operations so far, and
        // then through `next`. A packet that a filter has removed skips `next`; a null element
        // does not.
        @SuppressWarnings({"ReferenceEquality", "NullAway"})
        private Function<Packet<?>, @Nullable Object> followedBy(Function<Object, Object> next) {
            var previousStages = packetToElement; // The result must not retain the stream.
            return packet -> {
                var value = previousStages.apply(packet);
                return value == REMOVED ? REMOVED : next.apply(value);
            };
        }

        @SuppressWarnings("ReferenceEquality")
        private void recordMatchQuery(Predicate<Object> test, boolean expected) {
            var matching = followedBy(it -> test.test(it) == expected ? it : REMOVED);
            recordQuery(packet -> matching.apply(packet) != REMOVED, coveringQuery(), false);
        }

        @SuppressWarnings("ReferenceEquality")
        private void recordRemainingPackets() {
            if (hasFilter) {
                var packetToRemainingElement = packetToElement;
                recordQuery(
                        packet -> packetToRemainingElement.apply(packet) != REMOVED,
                        coveringQuery(),
                        true);
            } else {
                readEntirely = true;
            }
        }
    }
}
