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
final class QueryRecordingPacketList extends AbstractList<Packet<?>>
        implements RecordingList, RandomAccess {

    /// The result of a stream stage for a packet that an earlier filter has removed.
    private static final Object FILTERED_OUT = new Object();

    private final Tables transitionTables;
    private final PacketFilters filters;
    private final ImmutabilityChecker immutabilityChecker;

    // Both are emptied when the evaluation ends, because retained functions can refer to this list.
    private List<? extends Packet<?>> packets;
    private List<PacketQuery> queries = new ArrayList<>();
    private boolean isRecordingFinished;

    /// True if the claim has read the entire list, or a retained function has accessed it at
    /// all.
    private volatile boolean wasReadEntirely;

    /// @param immutableInput another input of the evaluation, which is known to be immutable
    QueryRecordingPacketList(
            Tables transitionTables,
            PacketFilters filters,
            Packets<?> allPackets,
            @Nullable Object immutableInput) {
        this.transitionTables = transitionTables;
        this.filters = filters;
        packets = allPackets.all();
        immutabilityChecker =
                new ImmutabilityChecker(transitionTables.instance().bounds(), immutableInput);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    Packets<?> asPackets() {
        return new Packets(this);
    }

    /// Ends the evaluation, and returns the queries on which it depended, or empty if it
    /// depended on the entire list.
    ///
    /// @param packetsInFlight all packets of the state
    Optional<List<PacketQuery>> finishRecording(PacketSet packetsInFlight) {
        assert !isRecordingFinished : "a list records a single evaluation";
        isRecordingFinished = true;
        var recordedQueries = List.copyOf(queries);
        packets = List.of();
        queries = List.of();
        boolean areQueriesRepeatable =
                !wasReadEntirely
                        && recordedQueries.stream()
                                .allMatch(it -> it.recordResult(packetsInFlight));
        return areQueriesRepeatable ? Optional.of(recordedQueries) : Optional.empty();
    }

    /// Returns a bit mask of the candidate packets that satisfy the predicate. Returns
    /// `FAILED` if the predicate itself reads this packet list, because its result then cannot
    /// be cached per packet.
    private long matchingPacketMask(
            Predicate<Packet<?>> predicate, int wordIndex, long candidateMask) {
        long matchingMask = filters.matchingPacketMask(predicate, wordIndex, candidateMask);
        return wasReadEntirely ? PacketQuery.MaskPredicate.EVALUATION_FAILED : matchingMask;
    }

    private void recordQuery(
            Predicate<Packet<?>> predicate, PacketQuery coveringQuery, boolean needsAllMatches) {
        // On an ordered network, equal sets of packets can be listed in different orders.
        if (isRecordingFinished
                || needsAllMatches && transitionTables.instance().setup().network().ordered()) {
            wasReadEntirely = true;
        } else {
            queries.add(
                    new PacketQuery(
                            (wordIndex, candidateMask) ->
                                    matchingPacketMask(predicate, wordIndex, candidateMask),
                            coveringQuery,
                            needsAllMatches));
        }
    }

    @Override
    public List<? extends Packet<?>> underlyingPackets() {
        return packets;
    }

    @Override
    public Packet<?> get(int index) {
        wasReadEntirely = true;
        return packets.get(index);
    }

    @Override
    public int size() {
        wasReadEntirely = true;
        return packets.size();
    }

    @Override
    public boolean isEmpty() {
        recordQuery(_ -> true, filters.allPacketsQuery(), false);
        return packets.isEmpty();
    }

    @Override
    public boolean contains(@Nullable Object soughtPacket) {
        if (soughtPacket != null && immutabilityChecker.isImmutable(soughtPacket)) {
            recordQuery(soughtPacket::equals, filters.allPacketsQuery(), false);
        } else {
            wasReadEntirely = true;
        }
        return packets.contains(soughtPacket);
    }

    @Override
    @SuppressWarnings("unchecked")
    public Stream<Packet<?>> stream() {
        if (isRecordingFinished) {
            wasReadEntirely = true;
        }
        return (Stream<Packet<?>>)
                new StreamStage(packets.stream(), packet -> packet, false, null).asStreamProxy();
    }

    /// A stream of the packets after some pure `filter` and `map` operations.
    private final class StreamStage implements InvocationHandler {

        private final Stream<?> stream;

        /// Returns the element that a packet becomes, or [#FILTERED_OUT].
        private final Function<Packet<?>, @Nullable Object> packetToElement;

        private final boolean hasFilter;

        /// A shared query that includes the remaining packets; null before the first
        /// operation.
        private final @Nullable PacketQuery coveringQuery;

        StreamStage(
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
            return coveringQuery == null ? filters.allPacketsQuery() : coveringQuery;
        }

        Stream<?> asStreamProxy() {
            return (Stream<?>)
                    Proxy.newProxyInstance(
                            QueryRecordingPacketList.class.getClassLoader(),
                            new Class<?>[] {Stream.class},
                            this);
        }

        @Override
        @SuppressWarnings("unchecked")
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
                throws Throwable {
            var functionArgument = arguments != null && arguments.length == 1 ? arguments[0] : null;
            switch (functionArgument != null && immutabilityChecker.isImmutable(functionArgument)
                    ? method.getName()
                    : "") {
                case "filter" -> {
                    var predicate = (Predicate<Object>) Objects.requireNonNull(functionArgument);
                    return new StreamStage(
                                    stream.filter(predicate),
                                    pipelineFollowedBy(
                                            it -> predicate.test(it) ? it : FILTERED_OUT),
                                    true,
                                    coveringQuery == null
                                            ? filters.queryCovering(predicate)
                                            : coveringQuery)
                            .asStreamProxy();
                }
                case "map" -> {
                    var mapper =
                            (Function<Object, Object>) Objects.requireNonNull(functionArgument);
                    return new StreamStage(
                                    stream.map(mapper),
                                    pipelineFollowedBy(mapper),
                                    hasFilter,
                                    coveringQuery())
                            .asStreamProxy();
                }
                case "anyMatch", "noneMatch" ->
                        recordMatchQuery(
                                (Predicate<Object>) Objects.requireNonNull(functionArgument), true);
                case "allMatch" ->
                        recordMatchQuery(
                                (Predicate<Object>) Objects.requireNonNull(functionArgument),
                                false);
                default -> recordFilteredPacketsQuery();
            }
            try {
                return method.invoke(stream, arguments);
            } catch (InvocationTargetException e) {
                throw Objects.requireNonNull(e.getCause());
            }
        }

        // Returns a function that applies this stream's existing operations to a packet, and
        // then applies `nextOperation`. If a filter rejects the packet, `nextOperation` is not
        // called. It is called for null elements.
        @SuppressWarnings({"ReferenceEquality", "NullAway"})
        private Function<Packet<?>, @Nullable Object> pipelineFollowedBy(
                Function<Object, Object> nextOperation) {
            var previousStages = packetToElement; // The result must not retain the stream.
            return packet -> {
                var streamElement = previousStages.apply(packet);
                return streamElement == FILTERED_OUT
                        ? FILTERED_OUT
                        : nextOperation.apply(streamElement);
            };
        }

        @SuppressWarnings("ReferenceEquality")
        private void recordMatchQuery(Predicate<Object> predicate, boolean expectedResult) {
            var packetToMatch =
                    pipelineFollowedBy(
                            it -> predicate.test(it) == expectedResult ? it : FILTERED_OUT);
            recordQuery(
                    packet -> packetToMatch.apply(packet) != FILTERED_OUT, coveringQuery(), false);
        }

        @SuppressWarnings("ReferenceEquality")
        private void recordFilteredPacketsQuery() {
            if (hasFilter) {
                var packetToRemainingElement = packetToElement;
                recordQuery(
                        packet -> packetToRemainingElement.apply(packet) != FILTERED_OUT,
                        coveringQuery(),
                        true);
            } else {
                wasReadEntirely = true;
            }
        }
    }
}
