package dev.ironwright.prover.validation;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.SealedTypes;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicClocks;
import dev.ironwright.prover.value.Translation;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/// Gives the uninterpreted functions of `UnknownValues` the values that they have in a concrete
/// state.
///
/// @param contentIds the number of each collection or sealed value that is part of a row
record StateEncoder(Interpretation interpretation, Map<Object, Long> contentIds) {

    /// Receives a collection, a map or a value of a sealed type that is part of a value.
    @FunctionalInterface
    private interface CollectionVisitor {
        void visit(Type type, String path, @Nullable Object collection);
    }

    void encodeBounds(Class<?> boundsClass, Map<String, Object> boundValues) {
        for (var component : Records.components(boundsClass)) {
            if (component.getType().isRecord()) {
                encodeBounds(component.getType(), boundValues);
            } else {
                encode(
                        component.getGenericType(),
                        StatePaths.ofBound(component.getName()),
                        List.of(),
                        boundValues.get(component.getName()));
            }
        }
    }

    /// Encodes a state.
    ///
    /// @param system determines whether the shared and ghost variables are represented
    void encodeState(String prefix, GlobalState state, TransitionSystem system) {
        state.hosts()
                .forEach(host ->
                        encodeRoot(prefix, List.of((long) host.id().index()), host.state()));
        state.shared()
                .filter(_ -> system.sharedClass().isPresent())
                .ifPresent(shared -> encodeRoot(prefix, List.of(), shared));
        state.ghost()
                .ifPresent(all ->
                        system.ghostClasses()
                                .forEach(it ->
                                        encodeRoot(prefix, List.of(), Ghosts.select(all, it))));
        state.environment()
                .map(Environment::clocks)
                .orElse(Map.of())
                .forEach((host, clock) ->
                        interpretation
                                .tableOf(prefix + SymbolicClocks.pathOf(host.role()))
                                .put(List.of((long) host.index()), (long) clock.tick()));
        for (var packet : state.network()) {
            var messageClass = packet.message().getClass();
            var row = new ArrayList<>(rowOf(HostId.class, "", packet.source()));
            row.addAll(rowOf(HostId.class, "", packet.destination()));
            row.addAll(
                    rowOf(
                            messageClass,
                            StatePaths.field(
                                    prefix + StatePaths.ofPackets(messageClass), "message"),
                            packet.message()));
            interpretation
                    .tableOf(prefix + StatePaths.ofPackets(messageClass))
                    .merge(row, 1L, Long::sum);
        }
        if (system.layout().network().ordered()) {
            encodeQueues(prefix, state.network());
        }
    }

    /// The stamp of a packet is its position in its channel.
    private void encodeQueues(String prefix, List<Packet<?>> packets) {
        var lengths = HashMultiset.<List<Long>>create();
        for (var packet : packets) {
            var channel =
                    Values.concat(
                            rowOf(HostId.class, "", packet.source()),
                            rowOf(HostId.class, "", packet.destination()));
            var row = Values.append(channel, (long) lengths.add(channel, 1));
            var messageClass = packet.message().getClass();
            var path = prefix + StatePaths.queued(StatePaths.ofPackets(messageClass));
            interpretation.tableOf(path).put(row, 1L);
            encode(messageClass, StatePaths.field(path, "message"), row, packet.message());
        }
    }

    private void encodeRoot(String prefix, List<Long> indices, Object value) {
        var valueClass =
                value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        encode(valueClass, prefix + StatePaths.ofState(valueClass), indices, value);
    }

    void encode(Type type, String rootPath, List<Long> indices, @Nullable Object value) {
        flatten(
                type,
                rootPath,
                value,
                (path, scalar) -> interpretation.tableOf(path).put(indices, scalar),
                (collectionType, path, collection) ->
                        encodeCollection(collectionType, path, indices, collection));
    }

    private void encodeCollection(
            Type type, String path, List<Long> indices, @Nullable Object value) {
        var elementType = StatePaths.elementTypeOf(type);
        switch (value) {
            case null -> {}
            case Map<?, ?> map ->
                    map.forEach((key, mappedValue) -> {
                        var keyIndices = Values.concat(indices, rowOf(elementType, path, key));
                        interpretation.tableOf(StatePaths.keys(path)).put(keyIndices, 1L);
                        encode(
                                StatePaths.valueTypeOf(type),
                                StatePaths.values(path),
                                keyIndices,
                                mappedValue);
                    });
            case Set<?> set ->
                    set.forEach(element ->
                            interpretation
                                    .tableOf(path)
                                    .put(
                                            Values.concat(
                                                    indices,
                                                    rowOf(
                                                            elementType,
                                                            StatePaths.element(path),
                                                            element)),
                                            1L));
            case Collection<?> list -> {
                long position = 0;
                for (var element : list) {
                    encode(
                            elementType,
                            StatePaths.element(path),
                            Values.append(indices, position++),
                            element);
                }
                interpretation.tableOf(StatePaths.length(path)).put(indices, position);
            }
            default -> {
                var variants = SealedTypes.variantsOf(StatePaths.rawClassOf(type));
                var variant = Iterables.find(variants, it -> it.isInstance(value));
                long variantIndex = variants.indexOf(variant);
                interpretation.tableOf(StatePaths.variantIndex(path)).put(indices, variantIndex);
                encode(variant, StatePaths.variant(path, variant), indices, value);
            }
        }
    }

    private List<Long> rowOf(Type type, String rootPath, Object value) {
        var row = new ArrayList<Long>();
        flatten(
                type,
                rootPath,
                value,
                (_, scalar) -> row.add(scalar),
                (contentType, path, content) -> {
                    row.add(
                            content == null
                                    ? 0
                                    : contentIds.computeIfAbsent(
                                            content, _ -> contentIds.size() + 1L));
                    encodeCollection(contentType, path, List.of(row.getLast()), content);
                });
        return row;
    }

    /// Visits the scalars and collections of a value. Null stands for the content of an empty
    /// optional, whose scalars are zeros.
    private static void flatten(
            Type type,
            String path,
            @Nullable Object value,
            BiConsumer<String, Long> scalarVisitor,
            CollectionVisitor collectionVisitor) {
        var valueClass = StatePaths.rawClassOf(type);
        if (OpaqueTypes.isOpaque(valueClass)) {
            scalarVisitor.accept(path, value == null ? 0 : Translation.idOf(value));
        } else if (valueClass == Optional.class) {
            var content = value instanceof Optional<?> optional ? optional.orElse(null) : null;
            scalarVisitor.accept(StatePaths.presence(path), content == null ? 0L : 1L);
            flatten(
                    StatePaths.elementTypeOf(type),
                    StatePaths.element(path),
                    content,
                    scalarVisitor,
                    collectionVisitor);
        } else if (Collection.class.isAssignableFrom(valueClass)
                || valueClass == Map.class
                || SealedTypes.isSealedInterface(valueClass)) {
            collectionVisitor.visit(type, path, value);
        } else if (valueClass.isRecord()) {
            for (var component : Records.components(valueClass)) {
                var fieldValue = value == null ? null : Records.get(component, value);
                flatten(
                        StatePaths.typeOf(component, type),
                        StatePaths.field(path, component.getName()),
                        fieldValue,
                        scalarVisitor,
                        collectionVisitor);
            }
        } else {
            scalarVisitor.accept(path, scalarOf(value));
        }
    }

    @SuppressWarnings("EnumOrdinal") // The solver represents constants by their ordinals.
    private static long scalarOf(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case Boolean flag -> flag ? 1 : 0;
            case Number number -> number.longValue();
            case Enum<?> constant -> constant.ordinal();
            case String text -> Translation.idOf(text);
            default ->
                    throw new IllegalStateException(
                            "cannot encode a " + value.getClass().getName());
        };
    }
}
