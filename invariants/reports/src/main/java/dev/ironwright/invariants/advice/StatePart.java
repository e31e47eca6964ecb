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

    /// By its name in an estimate, such as `Acceptor.vote` or `Promise packets`.
    ///
    /// @param sample states in which its values are looked for
    static StatePart named(String name, List<GlobalState> sample) {
        if (name.endsWith(Packets.SUFFIX)) {
            return new Packets(name.substring(0, name.length() - Packets.SUFFIX.length()));
        }
        int dot = name.indexOf('.');
        var field = new Field(name.substring(0, dot), name.substring(dot + 1), List.of());
        var values = new LinkedHashSet<>();
        sample.forEach(state -> values.addAll(field.in(state)));
        return new Field(field.owner, field.name, List.copyOf(values));
    }

    /// The state without it: what differs in this part alone is the same then.
    ///
    /// @throws IllegalArgumentException when a record rejects that
    GlobalState erased(GlobalState state);

    /// States that differ from this one in this part alone.
    ///
    /// @throws IllegalArgumentException when a record rejects that
    Stream<GlobalState> others(GlobalState state);

    /// All packets of one message type in a state.
    ///
    /// @param type the simple name of the message class
    record Packets(String type) implements StatePart {

        private static final String SUFFIX = " packets";

        @Override
        public GlobalState erased(GlobalState state) {
            var left =
                    state.network().stream()
                            .filter(it -> !it.message().getClass().getSimpleName().equals(type))
                            .toList();
            return new GlobalState(
                    state.hosts(), left, state.shared(), state.ghost(), state.environment());
        }

        @Override
        public Stream<GlobalState> others(GlobalState state) {
            var left = erased(state);
            return left.equals(state) ? Stream.empty() : Stream.of(left);
        }
    }

    /// A field of a host's state, or of the shared or ghost variables.
    ///
    /// @param owner the simple name of the declaring record
    /// @param values sampled values; erasing the field sets it to the first one
    record Field(String owner, String name, List<Object> values) implements StatePart {

        @Override
        public GlobalState erased(GlobalState state) {
            return changed(state, places(state), record -> with(record, values.getFirst()));
        }

        @Override
        public Stream<GlobalState> others(GlobalState state) {
            return places(state).stream()
                    .flatMap(place ->
                            Stream.of(values.getFirst(), values.getLast())
                                    .map(value ->
                                            changed(
                                                    state,
                                                    Set.of(place),
                                                    record -> with(record, value))))
                    .filter(other -> !other.equals(state));
        }

        private List<Object> in(GlobalState state) {
            return records(state)
                    .filter(this::owns)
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

        /// The places of the records that have the field: hosts, then the shared and ghost variables.
        private Set<Integer> places(GlobalState state) {
            int hosts = state.hosts().size();
            var places = new LinkedHashSet<Integer>();
            IntStream.range(0, hosts)
                    .filter(i -> owns(state.hosts().get(i).state()))
                    .forEach(places::add);
            state.shared().filter(this::owns).ifPresent(_ -> places.add(hosts));
            state.ghost().filter(this::owns).ifPresent(_ -> places.add(hosts + 1));
            return places;
        }

        private static GlobalState changed(
                GlobalState state, Set<Integer> places, UnaryOperator<Object> change) {
            int count = state.hosts().size();
            var hosts =
                    IntStream.range(0, count)
                            .<At<?>>mapToObj(i -> {
                                var host = state.hosts().get(i);
                                return places.contains(i)
                                        ? new At<>(host.id(), change.apply(host.state()))
                                        : host;
                            })
                            .toList();
            return new GlobalState(
                    hosts,
                    state.network(),
                    places.contains(count) ? state.shared().map(change) : state.shared(),
                    places.contains(count + 1) ? state.ghost().map(change) : state.ghost(),
                    state.environment());
        }

        private boolean owns(Object record) {
            return record.getClass().getSimpleName().equals(owner) && component(record).isPresent();
        }

        private Optional<RecordComponent> component(Object record) {
            return record.getClass().isRecord()
                    ? Records.components(record.getClass()).stream()
                            .filter(it -> it.getName().equals(name))
                            .findFirst()
                    : Optional.empty();
        }

        private Object with(Object record, Object value) {
            var components =
                    Records.components(record.getClass()).stream()
                            .map(it -> it.getName().equals(name) ? value : Records.get(it, record))
                            .toArray();
            return Records.construct(record.getClass(), components);
        }
    }
}
