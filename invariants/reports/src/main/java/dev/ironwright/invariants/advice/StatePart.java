package dev.ironwright.invariants.advice;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A field or message type that can be varied or erased in a state, to test whether the model
/// depends on it.
sealed interface StatePart {

    /// Returns the part with a name from an estimate, such as `Acceptor.vote` or `Promise
    /// packets`.
    ///
    /// @param sample the states from which a field's values are taken
    static StatePart named(String name, List<GlobalState> sample) {
        if (name.endsWith(Packets.SUFFIX)) {
            return new Packets(name.substring(0, name.length() - Packets.SUFFIX.length()));
        }
        int dot = name.indexOf('.');
        var field = new Field(name.substring(0, dot), name.substring(dot + 1), List.of());
        var values = new LinkedHashSet<>();
        sample.forEach(state -> values.addAll(field.valuesIn(state)));
        return new Field(field.owner, field.name, List.copyOf(values));
    }

    /// Returns the state with this part normalized, so that states that differ only in it
    /// become equal.
    ///
    /// @throws IllegalArgumentException when a record rejects that
    GlobalState erased(GlobalState state);

    /// Returns states that differ from the given one only in this part.
    ///
    /// @throws IllegalArgumentException when a record rejects that
    Stream<GlobalState> variations(GlobalState state);

    /// All packets of one message type in a state.
    ///
    /// @param type the simple name of the message class
    record Packets(String type) implements StatePart {

        private static final String SUFFIX = " packets";

        @Override
        public GlobalState erased(GlobalState state) {
            var remaining =
                    state.network().stream()
                            .filter(it -> !it.message().getClass().getSimpleName().equals(type))
                            .toList();
            return new GlobalState(
                    state.hosts(), remaining, state.shared(), state.ghost(), state.environment());
        }

        @Override
        public Stream<GlobalState> variations(GlobalState state) {
            var remaining = erased(state);
            return remaining.equals(state) ? Stream.empty() : Stream.of(remaining);
        }
    }

    /// A field of a host's state, or of the shared or ghost variables.
    ///
    /// @param owner the simple name of the declaring record
    /// @param values sampled values; erasing the field sets it to the first one
    record Field(String owner, String name, List<Object> values) implements StatePart {

        @Override
        public GlobalState erased(GlobalState state) {
            return withChangedRecords(
                    state, ownerIndices(state), record -> withValue(record, values.getFirst()));
        }

        @Override
        public Stream<GlobalState> variations(GlobalState state) {
            return ownerIndices(state).stream()
                    .flatMap(index ->
                            Stream.of(values.getFirst(), values.getLast())
                                    .map(value ->
                                            withChangedRecords(
                                                    state,
                                                    Set.of(index),
                                                    record -> withValue(record, value))))
                    .filter(other -> !other.equals(state));
        }

        private List<Object> valuesIn(GlobalState state) {
            return records(state)
                    .filter(this::hasThisField)
                    .map(record -> Records.get(component(record).orElseThrow(), record))
                    .toList();
        }

        private static Stream<Object> records(GlobalState state) {
            return Stream.of(
                            state.hosts().stream().map(At::state),
                            state.shared().stream(),
                            state.ghost().stream())
                    .flatMap(it -> it);
        }

        /// Returns the indices of the records that have this field. Hosts come first, then
        /// the shared and the ghost variables.
        private Set<Integer> ownerIndices(GlobalState state) {
            int hosts = state.hosts().size();
            var indices = new LinkedHashSet<Integer>();
            IntStream.range(0, hosts)
                    .filter(i -> hasThisField(state.hosts().get(i).state()))
                    .forEach(indices::add);
            state.shared().filter(this::hasThisField).ifPresent(_ -> indices.add(hosts));
            state.ghost().filter(this::hasThisField).ifPresent(_ -> indices.add(hosts + 1));
            return indices;
        }

        private static GlobalState withChangedRecords(
                GlobalState state, Set<Integer> indices, UnaryOperator<Object> change) {
            int count = state.hosts().size();
            var hosts =
                    IntStream.range(0, count)
                            .<At<?>>mapToObj(i -> {
                                var host = state.hosts().get(i);
                                return indices.contains(i)
                                        ? new At<>(host.id(), change.apply(host.state()))
                                        : host;
                            })
                            .toList();
            return new GlobalState(
                    hosts,
                    state.network(),
                    indices.contains(count) ? state.shared().map(change) : state.shared(),
                    indices.contains(count + 1) ? state.ghost().map(change) : state.ghost(),
                    state.environment());
        }

        private boolean hasThisField(Object record) {
            return record.getClass().getSimpleName().equals(owner) && component(record).isPresent();
        }

        private Optional<RecordComponent> component(Object record) {
            return record.getClass().isRecord()
                    ? Records.components(record.getClass()).stream()
                            .filter(it -> it.getName().equals(name))
                            .findFirst()
                    : Optional.empty();
        }

        private Object withValue(Object record, Object value) {
            var components =
                    Records.components(record.getClass()).stream()
                            .map(it -> it.getName().equals(name) ? value : Records.get(it, record))
                            .toArray();
            return Records.construct(record.getClass(), components);
        }
    }
}
