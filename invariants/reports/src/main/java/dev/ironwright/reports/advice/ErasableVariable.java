package dev.ironwright.reports.advice;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.estimate.PartNames;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Ghosts;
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
sealed interface ErasableVariable {

    /// Returns the part with a name from an estimate, such as `Acceptor.vote` or `Promise
    /// packets`.
    ///
    /// @param sampledStates the states from which a field's values are taken
    static ErasableVariable forName(String name, List<GlobalState> sampledStates) {
        var messageTypeName = PartNames.messageTypeOf(name);
        if (messageTypeName.isPresent()) {
            return new MessageType(messageTypeName.get());
        }
        int dotIndex = name.indexOf('.');
        var field = new Field(name.substring(0, dotIndex), name.substring(dotIndex + 1), List.of());
        var sampledValues = new LinkedHashSet<>();
        sampledStates.forEach(state -> sampledValues.addAll(field.valuesIn(state)));
        return new Field(field.ownerTypeName, field.name, List.copyOf(sampledValues));
    }

    /// Returns the state with this part normalized, so that states that differ only in it
    /// become equal.
    ///
    /// @throws IllegalArgumentException when a record rejects that
    GlobalState eraseFrom(GlobalState state);

    /// Returns states that differ from the given one only in this part.
    ///
    /// @throws IllegalArgumentException when a record rejects that
    Stream<GlobalState> variedStates(GlobalState state);

    /// All packets of one message type in a state.
    ///
    /// @param messageTypeName the simple name of the message class
    record MessageType(String messageTypeName) implements ErasableVariable {

        @Override
        public GlobalState eraseFrom(GlobalState state) {
            var remainingPackets =
                    state.network().stream()
                            .filter(it ->
                                    !it.message()
                                            .getClass()
                                            .getSimpleName()
                                            .equals(messageTypeName))
                            .toList();
            return new GlobalState(
                    state.hosts(),
                    remainingPackets,
                    state.shared(),
                    state.ghost(),
                    state.environment());
        }

        @Override
        public Stream<GlobalState> variedStates(GlobalState state) {
            var erasedState = eraseFrom(state);
            return erasedState.equals(state) ? Stream.empty() : Stream.of(erasedState);
        }
    }

    /// A field of a host's state, or of the shared or ghost variables.
    ///
    /// @param ownerTypeName the simple name of the declaring record
    /// @param sampledValues sampled values; erasing the field sets it to the first one
    record Field(String ownerTypeName, String name, List<Object> sampledValues)
            implements ErasableVariable {

        @Override
        public GlobalState eraseFrom(GlobalState state) {
            return withChangedRecords(
                    state,
                    ownerIndices(state),
                    record -> withValue(record, sampledValues.getFirst()));
        }

        @Override
        public Stream<GlobalState> variedStates(GlobalState state) {
            return ownerIndices(state).stream()
                    .flatMap(ownerIndex ->
                            Stream.of(sampledValues.getFirst(), sampledValues.getLast())
                                    .map(value ->
                                            withChangedRecords(
                                                    state,
                                                    Set.of(ownerIndex),
                                                    record -> withValue(record, value))))
                    .filter(variedState -> !variedState.equals(state));
        }

        private List<Object> valuesIn(GlobalState state) {
            return stateRecords(state)
                    .filter(this::hasThisField)
                    .map(record -> Records.get(findComponent(record).orElseThrow(), record))
                    .toList();
        }

        private static Stream<Ghost<?>> ghostsIn(GlobalState state) {
            return state.ghost().stream().flatMap(it -> Ghosts.in(it).stream());
        }

        private static Stream<Object> stateRecords(GlobalState state) {
            return Stream.of(
                            state.hosts().stream().map(At::state),
                            state.shared().stream(),
                            ghostsIn(state))
                    .flatMap(it -> it);
        }

        /// Returns the indices of the parts of a global state that have this field. The hosts
        /// are numbered first, followed by the record of shared variables and then the record
        /// of ghost variables.
        private Set<Integer> ownerIndices(GlobalState state) {
            int hostCount = state.hosts().size();
            var recordIndices = new LinkedHashSet<Integer>();
            IntStream.range(0, hostCount)
                    .filter(i -> hasThisField(state.hosts().get(i).state()))
                    .forEach(recordIndices::add);
            state.shared().filter(this::hasThisField).ifPresent(_ -> recordIndices.add(hostCount));
            ghostsIn(state)
                    .filter(this::hasThisField)
                    .findAny()
                    .ifPresent(_ -> recordIndices.add(hostCount + 1));
            return recordIndices;
        }

        private GlobalState withChangedRecords(
                GlobalState state, Set<Integer> recordIndices, UnaryOperator<Object> recordUpdate) {
            int hostCount = state.hosts().size();
            var hosts =
                    IntStream.range(0, hostCount)
                            .<At<?>>mapToObj(i -> {
                                var host = state.hosts().get(i);
                                return recordIndices.contains(i)
                                        ? new At<>(host.id(), recordUpdate.apply(host.state()))
                                        : host;
                            })
                            .toList();
            return new GlobalState(
                    hosts,
                    state.network(),
                    recordIndices.contains(hostCount)
                            ? state.shared().map(recordUpdate)
                            : state.shared(),
                    recordIndices.contains(hostCount + 1)
                            ? state.ghost()
                                    .<Object>map(all ->
                                            Ghosts.map(
                                                    all,
                                                    all,
                                                    (_, it) ->
                                                            hasThisField(it)
                                                                    ? (Ghost<?>)
                                                                            recordUpdate.apply(it)
                                                                    : it))
                            : state.ghost(),
                    state.environment());
        }

        private boolean hasThisField(Object record) {
            return record.getClass().getSimpleName().equals(ownerTypeName)
                    && findComponent(record).isPresent();
        }

        private Optional<RecordComponent> findComponent(Object record) {
            return record.getClass().isRecord()
                    ? Records.components(record.getClass()).stream()
                            .filter(it -> it.getName().equals(name))
                            .findFirst()
                    : Optional.empty();
        }

        private Object withValue(Object record, Object value) {
            var componentValues =
                    Records.components(record.getClass()).stream()
                            .map(it -> it.getName().equals(name) ? value : Records.get(it, record))
                            .toArray();
            return Records.construct(record.getClass(), componentValues);
        }
    }
}
