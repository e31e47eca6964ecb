package dev.ironwright.invariants.prover.value;

import com.google.common.primitives.Primitives;

import dev.ironwright.invariants.prover.logic.Operator;
import dev.ironwright.invariants.prover.logic.Term;
import dev.ironwright.invariants.prover.logic.Terms;
import dev.ironwright.invariants.prover.value.Value.Composite;
import dev.ironwright.invariants.prover.value.Value.Marker;
import dev.ironwright.invariants.prover.value.Value.OptionalValue;
import dev.ironwright.invariants.prover.value.Value.Scalar;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Represents arbitrary values of a type by uninterpreted functions, named by [StatePaths].
///
/// A scalar is a function of the host index and the enclosing list positions. A set is a relation
/// with one more column for each scalar of its elements. A map is its set of keys, and values
/// that are functions of a key's scalars. A sealed type has a value for each of its variants.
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
                scalars ->
                        build(
                                elementType,
                                StatePaths.element(path),
                                scalars,
                                UnknownValues::rejectCollection),
                row -> Term.function(prefix + path, true, Values.concat(indices, row)));
    }

    private Value readCollection(Type type, String path, List<Term> indices) {
        var valueClass = StatePaths.rawClassOf(type);
        if (SealedTypes.isSealedInterface(valueClass)) {
            return readVariants(valueClass, path, indices);
        }
        var elementType = StatePaths.elementTypeOf(type);
        var elementPath = StatePaths.element(path);
        if (valueClass == Set.class) {
            return readSet(elementType, path, indices);
        }
        if (valueClass == Map.class) {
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

    /// Returns the function that tells whether a packet, given as a tuple, is in the network, or
    /// how many copies of it are.
    public Term packetTable(Class<?> messageClass, boolean countsCopies, List<Term> packetTuple) {
        return Term.function(
                prefix + StatePaths.ofPackets(messageClass), !countsCopies, packetTuple);
    }

    /// Returns the distinct packets with one class of message.
    public SymbolicCollection packets(Class<?> messageClass, boolean countsCopies) {
        var path = StatePaths.ofPackets(messageClass);
        return rowsOf(
                scalars ->
                        Value.composite(
                                Packet.class,
                                build(
                                        HostId.class,
                                        StatePaths.field(path, "source"),
                                        scalars,
                                        UnknownValues::rejectCollection),
                                build(
                                        HostId.class,
                                        StatePaths.field(path, "destination"),
                                        scalars,
                                        UnknownValues::rejectCollection),
                                build(
                                        messageClass,
                                        StatePaths.field(path, "message"),
                                        scalars,
                                        UnknownValues::rejectCollection)),
                row ->
                        countsCopies
                                ? Terms.less(Terms.ZERO, packetTable(messageClass, true, row))
                                : packetTable(messageClass, false, row));
    }

    private static Value rejectCollection(String path, Type collectionType) {
        return Rejections.rejectOnce(
                new UnsupportedConstructException(
                        (SealedTypes.isSealedInterface(StatePaths.rawClassOf(collectionType))
                                        ? "a sealed type"
                                        : "a collection")
                                + " inside a message, a set or a key: "
                                + readable(path),
                        "Send one message for each element, and declare one record for each kind of"
                                + " message."));
    }

    /// Returns a path without the decoration that keeps function names apart.
    public static String readable(String path) {
        return path.replace("!packet", "").replace("bounds!", "");
    }

    /// Returns the set of the rows of a relation. An empty optional is stored with zeros as its
    /// content, so that equal values have one row.
    private static SymbolicCollection rowsOf(
            Function<ScalarSource, Value> elementBuilder, Function<List<Term>, Term> relation) {
        return SymbolicCollection.setOf(condition -> {
            var variables = new ArrayList<Term>();
            var element =
                    elementBuilder.apply((_, isBoolean) -> {
                        variables.add(Term.freshVariable(isBoolean));
                        return variables.getLast();
                    });
            var rawScalars = rawScalarsOf(element);
            var tuple = Equality.tupleOf(element);
            var row =
                    IntStream.range(0, tuple.size())
                            .mapToObj(i ->
                                    (rawScalars.get(i).isLiteral() ? tuple : rawScalars).get(i))
                            .toList();
            var isCanonical =
                    Terms.and(
                            IntStream.range(0, row.size())
                                    .mapToObj(i -> isCanonical(row.get(i), tuple.get(i)))
                                    .toList());
            return Failures.exists(
                    variables,
                    relation.apply(row),
                    () -> Failures.and(isCanonical, () -> condition.test(element)));
        });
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
        if (valueClass.isEnum() || SCALAR_CLASSES.contains(valueClass)) {
            return new Scalar(scalars.at(path, valueClass == Boolean.class), valueClass);
        }
        var role = rolesByPath.get(path);
        if (valueClass == HostId.class && role != null) {
            return role.host(
                    role.size().equals(Terms.ONE)
                            ? Terms.ZERO
                            : scalars.at(StatePaths.field(path, "index"), false));
        }
        if (path.chars().filter(character -> character == '.').count() > MAX_PATH_DEPTH) {
            throw new UnsupportedConstructException(
                    "the recursive type " + valueClass.getSimpleName());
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
                                            component.getGenericType(),
                                            StatePaths.field(path, component.getName()),
                                            scalars,
                                            collections))
                            .toList());
        }
        boolean isSealedField = SealedTypes.isSealedInterface(valueClass) && path.contains(".");
        if (valueClass == Set.class
                || valueClass == List.class
                || valueClass == Map.class
                || isSealedField) {
            return collections.at(path, type);
        }
        return Rejections.rejectOnce(
                new UnsupportedConstructException(
                        "the type %s of %s"
                                .formatted(
                                        StatePaths.rawClassOf(type).getSimpleName(),
                                        readable(path)),
                        "Use records without type parameters, enums, int, long, boolean, String,"
                                + " Optional, Set, List and Map."));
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
                                (_, isBoolean) -> isBoolean ? Terms.FALSE : Terms.ZERO,
                                (_, _) -> Marker.UNDEFINED);
                completedFields.set(i, new OptionalValue(isPresent, zeroContent));
            }
        }
        return new Composite(recordClass, completedFields);
    }
}
