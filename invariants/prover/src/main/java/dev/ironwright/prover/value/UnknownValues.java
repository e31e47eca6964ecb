package dev.ironwright.prover.value;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.MapMaker;
import com.google.common.primitives.Primitives;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Value.Composite;
import dev.ironwright.prover.value.Value.Marker;
import dev.ironwright.prover.value.Value.OptionalValue;
import dev.ironwright.prover.value.Value.Scalar;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Represents arbitrary values of a type by uninterpreted functions, named by [StatePaths].
///
/// A scalar is a function of the host index and the enclosing list positions. A set is a relation
/// with one more column for each scalar of its elements. A map is its set of keys, and values
/// that are functions of a key's scalars. A sealed type has a value for each of its variants.
///
/// A collection or a sealed value inside a set or a message takes one column: a number, of which
/// its content is a function. Equality compares the content.
public final class UnknownValues {
    private static final Set<Class<?>> SCALAR_CLASSES =
            Set.of(Boolean.class, Integer.class, Long.class, String.class);
    private static final int MAX_PATH_DEPTH = 24;

    /// Provides the term for the scalar at a path.
    @FunctionalInterface
    private interface ScalarSource {
        Term at(String path, boolean isBoolean);
    }

    /// Provides the collection, the map or the value of a sealed type at a path.
    @FunctionalInterface
    private interface CollectionSource {
        Value at(String path, Type collectionType);
    }

    private final String prefix;
    private final Map<String, Role> rolesByPath;
    private final Consumer<Class<?>> recordCheck;

    /// The row of each element that holds a collection or a sealed value, by identity.
    private final Map<Value, List<Term>> rowsByElement = new MapMaker().weakKeys().makeMap();

    /// Creates a source of values.
    ///
    /// @param prefix distinguishes the functions of different states
    /// @param rolesByPath the role of the host ids at a path; each entry must be proved
    /// @param recordCheck throws for a record whose equality is not that of its components
    public UnknownValues(
            String prefix, Map<String, Role> rolesByPath, Consumer<Class<?>> recordCheck) {
        this.prefix = prefix;
        this.rolesByPath = Map.copyOf(rolesByPath);
        this.recordCheck = recordCheck;
    }

    /// Returns the value at a path.
    ///
    /// @param indices the host index, if any, and the positions in enclosing lists
    public Value read(Type type, String path, List<Term> indices) {
        return build(
                type,
                path,
                (scalarPath, isBoolean) -> Term.function(prefix + scalarPath, isBoolean, indices),
                (collectionPath, collectionType) ->
                        readCollection(collectionType, collectionPath, indices));
    }

    private Value readVariants(Class<?> sealedInterface, String path, List<Term> indices) {
        var variantIndex = Term.function(prefix + StatePaths.variantIndex(path), false, indices);
        var variants =
                Values.map(
                        SealedTypes.variantsOf(sealedInterface),
                        variant -> read(variant, StatePaths.variant(path, variant), indices));
        return SymbolicCollection.of(variants).elementAt(variantIndex);
    }

    private SymbolicCollection readSet(Type elementType, String path, List<Term> indices) {
        return rowsOf(
                (scalars, collections) ->
                        build(elementType, StatePaths.element(path), scalars, collections),
                row -> Term.function(prefix + path, true, Values.concat(indices, row)));
    }

    private Value readCollection(Type type, String path, List<Term> indices) {
        var valueClass = StatePaths.rawClassOf(type);
        if (SealedTypes.isSealedInterface(valueClass)) {
            return readVariants(valueClass, path, indices);
        }
        var elementType = StatePaths.elementTypeOf(type);
        var elementPath = StatePaths.element(path);
        if (valueClass == Set.class || valueClass == ImmutableSet.class) {
            return readSet(elementType, path, indices);
        }
        if (valueClass == Map.class) {
            build(
                    elementType,
                    StatePaths.element(StatePaths.keys(path)),
                    UnknownValues::zero,
                    UnknownValues::rejectInKey);
            return new SymbolicMap(
                    readSet(elementType, StatePaths.keys(path), indices),
                    key ->
                            read(
                                    StatePaths.valueTypeOf(type),
                                    StatePaths.values(path),
                                    Values.concat(indices, Equality.tupleOf(key))));
        }
        var length = Term.function(prefix + StatePaths.length(path), false, indices);
        return SymbolicCollection.range(Terms.ZERO, length)
                .map(position ->
                        read(elementType, elementPath, Values.append(indices, position.term())));
    }

    /// Returns the number of copies of a packet, in a network that counts them.
    public Term copiesOf(Class<?> messageClass, Value packet) {
        var packets = packets(messageClass, true);
        if (rowsByElement.containsKey(packet) || areTheirOwnRows(packets)) {
            return packetTable(messageClass, true, rowOf(packet));
        }
        var equalPackets = packets.filter(it -> Equality.of(it, packet));
        var counts = equalPackets.map(it -> Value.of(packetTable(messageClass, true, rowOf(it))));
        return Terms.conditional(equalPackets.isEmpty(), Terms.ZERO, Terms.least(counts.tuples()));
    }

    /// A sealed value takes one column, although it has a tuple if there is only one variant.
    private boolean areTheirOwnRows(SymbolicCollection elements) {
        return Failures.ignored(
                        () -> elements.anyMatch(it -> Terms.truth(rowsByElement.containsKey(it))))
                .isFalse();
    }

    private List<Term> rowOf(Value element) {
        var row = rowsByElement.get(element);
        return row != null ? row : Equality.tupleOf(element);
    }

    /// Returns true if all elements consist of scalars.
    public static boolean hasTuples(SymbolicCollection elements) {
        return Failures.ignored(() -> elements.allMatch(it -> Terms.truth(Equality.hasTuple(it))))
                .isTrue();
    }

    /// Returns the function that tells whether a row is in the network, or how many copies of it are.
    private Term packetTable(Class<?> messageClass, boolean countsCopies, List<Term> packetTuple) {
        return Term.function(
                prefix + StatePaths.ofPackets(messageClass), !countsCopies, packetTuple);
    }

    /// Returns one packet with a class of message.
    public Value packet(Class<?> messageClass) {
        var path = StatePaths.ofPackets(messageClass);
        return Value.composite(
                Packet.class,
                read(HostId.class, StatePaths.field(path, "source"), List.of()),
                read(HostId.class, StatePaths.field(path, "destination"), List.of()),
                read(messageClass, StatePaths.field(path, "message"), List.of()));
    }

    /// Returns the distinct packets with one class of message.
    public SymbolicCollection packets(Class<?> messageClass, boolean countsCopies) {
        var path = StatePaths.ofPackets(messageClass);
        return rowsOf(
                (scalars, collections) ->
                        Value.composite(
                                Packet.class,
                                build(
                                        HostId.class,
                                        StatePaths.field(path, "source"),
                                        scalars,
                                        collections),
                                build(
                                        HostId.class,
                                        StatePaths.field(path, "destination"),
                                        scalars,
                                        collections),
                                build(
                                        messageClass,
                                        StatePaths.field(path, "message"),
                                        scalars,
                                        collections)),
                row ->
                        countsCopies
                                ? Terms.less(Terms.ZERO, packetTable(messageClass, true, row))
                                : packetTable(messageClass, false, row));
    }

    /// Returns the [QueuedPacket]s with one class of message. A relation holds the source, the
    /// destination and a stamp of each, and its message is a function of those. The class breaks a
    /// tie between stamps, so every interpretation orders each channel, without any axiom.
    public SymbolicCollection queuedPackets(Class<?> messageClass) {
        var path = StatePaths.ofPackets(messageClass);
        var queues = new UnknownValues(prefix + StatePaths.queued(""), rolesByPath, recordCheck);
        var slots =
                rowsOf(
                        (scalars, collections) ->
                                Value.composite(
                                        Packet.class,
                                        build(
                                                HostId.class,
                                                StatePaths.field(path, "source"),
                                                scalars,
                                                collections),
                                        build(
                                                HostId.class,
                                                StatePaths.field(path, "destination"),
                                                scalars,
                                                collections),
                                        Value.of(
                                                scalars.at(
                                                        StatePaths.field(path, "stamp"), false))),
                        row -> queues.packetTable(messageClass, false, row));
        var classId = Term.number(Translation.idOf(path));
        return SymbolicCollection.setOf(condition ->
                slots.anyMatch(slot -> {
                    var message =
                            queues.read(
                                    messageClass,
                                    StatePaths.field(path, "message"),
                                    Equality.tupleOf(slot));
                    var packet =
                            Value.composite(Packet.class, slot.field(0), slot.field(1), message);
                    var rank = List.of(Terms.ZERO, slot.field(2).term(), classId);
                    return condition.test(new QueuedPacket(packet, rank).asElement());
                }));
    }

    private static Term zero(String path, boolean isBoolean) {
        return isBoolean ? Terms.FALSE : Terms.ZERO;
    }

    private static Value rejectInKey(String path, Type type) {
        return Rejections.rejectOnce(
                new UnsupportedConstructException(
                        "a collection or a sealed type inside the key of a map: " + readable(path),
                        "If the proof only needs to compare the keys, mark their type @Opaque."));
    }

    /// Returns a path without the decoration that keeps function names apart.
    public static String readable(String path) {
        return path.replace("!packet", "").replace("bounds!", "").replaceFirst("!\\d+", "");
    }

    /// Returns the set of the rows of a relation. An empty optional is stored with zeros as its
    /// content, so that equal values have one row.
    private SymbolicCollection rowsOf(
            BiFunction<ScalarSource, CollectionSource, Value> elementBuilder,
            Function<List<Term>, Term> relation) {
        var rows =
                SymbolicCollection.setOf(condition -> {
                    var variablesByPath = new LinkedHashMap<String, Term>();
                    ScalarSource columns =
                            (path, isBoolean) ->
                                    variablesByPath.computeIfAbsent(
                                            path, _ -> Term.freshVariable(isBoolean));
                    var flatElement =
                            elementBuilder.apply(
                                    columns, (path, _) -> Value.of(columns.at(path, false)));
                    var element =
                            elementBuilder.apply(
                                    columns,
                                    (path, type) ->
                                            readCollection(
                                                    type, path, List.of(columns.at(path, false))));
                    var rawScalars = rawScalarsOf(flatElement);
                    var tuple = Equality.tupleOf(flatElement);
                    var row =
                            IntStream.range(0, tuple.size())
                                    .mapToObj(i ->
                                            (rawScalars.get(i).isLiteral() ? tuple : rawScalars)
                                                    .get(i))
                                    .toList();
                    var isCanonical =
                            Terms.and(
                                    IntStream.range(0, row.size())
                                            .mapToObj(i -> isCanonical(row.get(i), tuple.get(i)))
                                            .toList());
                    if (!element.equals(flatElement)) {
                        rowsByElement.put(element, row);
                    }
                    return Failures.exists(
                            List.copyOf(variablesByPath.values()),
                            relation.apply(row),
                            () -> Failures.and(isCanonical, () -> condition.test(element)));
                });
        SymbolicCollection.Query count =
                condition ->
                        hasTuples(rows)
                                ? rows.count(condition)
                                : Terms.size(
                                        rows.filter(condition)
                                                .anyMatch(it -> Terms.yieldTuple(rowOf(it))));
        return SymbolicCollection.unorderedListOf(rows::anyMatch, count).asDistinctSet();
    }

    private static Term isCanonical(Term column, Term tupleTerm) {
        return tupleTerm.is(Operator.CONDITIONAL) && !tupleTerm.equals(column)
                ? Terms.conditional(
                        tupleTerm.argument(0),
                        isCanonical(column, tupleTerm.argument(1)),
                        Terms.equal(column, tupleTerm.argument(2)))
                : Terms.equal(column, tupleTerm);
    }

    /// Like [Equality#tupleOf], but keeps the content of empty optionals.
    private static List<Term> rawScalarsOf(Value value) {
        return switch (value) {
            case Composite composite ->
                    composite.fields().stream()
                            .flatMap(field -> rawScalarsOf(field).stream())
                            .toList();
            case OptionalValue(var isPresent, var content) ->
                    Values.prepend(isPresent, rawScalarsOf(content));
            default -> Equality.tupleOf(value);
        };
    }

    private Value build(
            Type type, String path, ScalarSource scalars, CollectionSource collections) {
        var valueClass = Primitives.wrap(StatePaths.rawClassOf(type));
        if (OpaqueTypes.isOpaque(valueClass)) {
            var root = OpaqueTypes.rootOf(valueClass);
            return new Scalar(Translation.noteOpaqueClass(scalars.at(path, false), root), root);
        }
        if (valueClass.isEnum()) {
            return new Scalar(ordinalAt(path, valueClass, scalars), valueClass);
        }
        if (SCALAR_CLASSES.contains(valueClass)) {
            return new Scalar(scalars.at(path, valueClass == Boolean.class), valueClass);
        }
        var role = rolesByPath.get(path);
        if (valueClass == HostId.class && role != null) {
            return role.host(
                    role.size().equals(Terms.ONE)
                            ? Terms.ZERO
                            : scalars.at(StatePaths.field(path, "index"), false));
        }
        if (CharMatcher.is('.').countIn(path) > MAX_PATH_DEPTH) {
            throw new UnsupportedConstructException(
                    "the recursive type " + valueClass.getSimpleName(),
                    "If the proof does not depend on its content, mark it @Opaque.");
        }
        if (valueClass == Optional.class) {
            return new OptionalValue(
                    scalars.at(StatePaths.presence(path), true),
                    build(
                            StatePaths.elementTypeOf(type),
                            StatePaths.element(path),
                            scalars,
                            collections));
        }
        if (valueClass.isRecord()) {
            recordCheck.accept(valueClass);
            return new Composite(
                    valueClass,
                    Records.components(valueClass).stream()
                            .map(component ->
                                    build(
                                            StatePaths.typeOf(component, type),
                                            StatePaths.field(path, component.getName()),
                                            scalars,
                                            collections))
                            .toList());
        }
        boolean isSealedField = SealedTypes.isSealedInterface(valueClass) && path.contains(".");
        if (valueClass == Set.class
                || valueClass == ImmutableSet.class
                || valueClass == List.class
                || valueClass == Map.class
                || isSealedField) {
            return collections.at(path, type);
        }
        return rejectType(type, path);
    }

    /// Limits the result of a call to the constants, because no invariant can. A row keeps plain columns.
    private Term ordinalAt(String path, Class<?> enumClass, ScalarSource scalars) {
        var ordinal = scalars.at(path, false);
        if (!UnknownCalls.isCallFunction(ordinal.name())) {
            return ordinal;
        }
        return Terms.conditional(
                Terms.below(ordinal, Term.number(enumClass.getEnumConstants().length)),
                ordinal,
                Terms.ZERO);
    }

    private static Value rejectType(Type type, String path) {
        return Rejections.rejectOnce(
                new UnsupportedConstructException(
                        "the type %s of %s"
                                .formatted(
                                        StatePaths.rawClassOf(type).getSimpleName(),
                                        readable(path)),
                        "Use records without type parameters, enums, int, long, boolean, String,"
                                + " Optional, Set, List and Map, or hide the value in an @Opaque"
                                + " record."));
    }

    /// Returns a record in which each empty optional has the scalars of its declared type, so
    /// that the record has a tuple.
    public static Value completeRecord(Class<?> recordClass, List<Value> fields) {
        var zeros = new UnknownValues("", Map.of(), _ -> {});
        var completedFields = new ArrayList<>(fields);
        for (int i = 0; i < fields.size(); i++) {
            var component = Records.components(recordClass).get(i);
            if (fields.get(i) instanceof OptionalValue(var isPresent, var content)
                    && content == Marker.UNDEFINED) {
                var zeroContent =
                        zeros.build(
                                StatePaths.elementTypeOf(component.getGenericType()),
                                StatePaths.field(recordClass.getSimpleName(), component.getName()),
                                UnknownValues::zero,
                                (_, _) -> Marker.UNDEFINED);
                completedFields.set(i, new OptionalValue(isPresent, zeroContent));
            }
        }
        return new Composite(recordClass, completedFields);
    }
}
