package dev.ironwright.prover.library;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.MapCollector;
import dev.ironwright.prover.value.Remedies;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The methods of the JDK's sets, lists and streams.
final class CollectionMethods {

    private enum Collector {
        TO_SET,
        TO_LIST
    }

    private CollectionMethods() {}

    static Value construct(Class<?> type, List<Value> arguments) {
        boolean isSet =
                type == HashSet.class || type == LinkedHashSet.class || type == TreeSet.class;
        if (!isSet && type != ArrayList.class) {
            throw new UnsupportedConstructException(
                    "new " + type.getSimpleName(),
                    Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)
                            ? "Use an ArrayList, a HashSet, a TreeSet, a HashMap or a TreeMap."
                            : Remedies.OPAQUE_METHOD);
        }
        var elements =
                arguments.isEmpty()
                        ? SymbolicCollection.EMPTY
                        : arguments.getFirst().elements().evaluated();
        return isSet ? elements.toSet() : elements.asList();
    }

    static Value callStatic(LibraryCall call) {
        if (call.name().equals("of")
                && Set.of("List", "Stream", "IntStream", "LongStream").contains(call.owner())) {
            return call.spreadArguments();
        }
        if (call.name().equals("of") && call.owner().equals("Set")) {
            return setOfDistinctArguments(call);
        }
        return switch (call.qualifiedSignature()) {
            case "Arrays.stream/1" -> call.spreadArguments();
            case "Stream.empty/0" -> SymbolicCollection.EMPTY;
            case "ImmutableSet.of/0" -> SymbolicCollection.EMPTY.toSet();
            case "ImmutableSet.toImmutableSet/0" -> new Value.Internal(Collector.TO_SET);
            case "List.copyOf/1", "ImmutableList.copyOf/1", "StreamSupport.stream/2" ->
                    call.collection(0).asList();
            case "Set.copyOf/1", "ImmutableSet.copyOf/1" -> call.collection(0).toSet();
            case "Stream.concat/2" -> call.collection(0).concat(call.collection(1));
            case "IntStream.range/2", "LongStream.range/2" ->
                    SymbolicCollection.range(call.integer(0), call.integer(1));
            case "IntStream.rangeClosed/2", "LongStream.rangeClosed/2" ->
                    SymbolicCollection.range(
                            call.integer(0), Terms.plus(call.integer(1), Terms.ONE));
            case "Collectors.toSet/0", "Collectors.toUnmodifiableSet/0" ->
                    new Value.Internal(Collector.TO_SET);
            case "Collectors.toList/0", "Collectors.toUnmodifiableList/0" ->
                    new Value.Internal(Collector.TO_LIST);
            case "Collectors.toMap/2", "Collectors.toUnmodifiableMap/2" ->
                    new Value.Internal(
                            new MapCollector(call.argument(0)::call, call.argument(1)::call));
            case "Collections.nCopies/2" -> {
                Failures.failIf(Terms.less(call.integer(0), Terms.ZERO));
                yield SymbolicCollection.range(Terms.ZERO, call.integer(0))
                        .map(_ -> call.argument(1));
            }
            case "Collections.disjoint/2" ->
                    Value.of(Terms.not(call.collection(0).anyMatch(call.collection(1)::contains)));
            case "Collections.indexOfSubList/2" ->
                    Value.of(indexOfSubList(call.collection(0), call.collection(1)));
            default -> throw call.unsupported();
        };
    }

    private static Value setOfDistinctArguments(LibraryCall call) {
        var arguments = call.arguments();
        if (arguments.stream().anyMatch(LibraryCall::isArray)) {
            throw new UnsupportedConstructException(
                    "Set.of with an array", "Use Set.copyOf(List.of(…)).");
        }
        for (int i = 0; i < arguments.size(); i++) {
            Failures.failIf(
                    SymbolicCollection.of(arguments.subList(0, i)).contains(arguments.get(i)));
        }
        return SymbolicCollection.of(arguments).toSet();
    }

    /// States the case of a prefix directly, because lemmas test only for that.
    private static Term indexOfSubList(SymbolicCollection list, SymbolicCollection subList) {
        SymbolicCollection.Condition occursAt =
                start ->
                        Failures.and(
                                Terms.atMost(Terms.plus(start.term(), subList.size()), list.size()),
                                () ->
                                        SymbolicCollection.indices(subList.size())
                                                .allMatch(offset ->
                                                        Equality.of(
                                                                list.elementAt(
                                                                        Terms.plus(
                                                                                start.term(),
                                                                                offset.term())),
                                                                subList.elementAt(offset.term()))));
        var firstStart =
                Terms.least(SymbolicCollection.indices(list.size()).filter(occursAt).tuples());
        var laterStart =
                Terms.conditional(Terms.less(Terms.ZERO, firstStart), firstStart, Term.number(-1));
        return Terms.conditional(occursAt.test(Value.of(Terms.ZERO)), Terms.ZERO, laterStart);
    }

    static Value call(SymbolicCollection receiver, LibraryCall call) {
        var elements = withPrimitiveElementType(receiver, call.owner());
        return switch (call.signature()) {
            case "stream/0", "boxed/0", "spliterator/0", "asLongStream/0" -> elements.asList();
            case "toList/0" -> elements.evaluated().asList();
            case "toArray/0" ->
                    new Value.Internal(new LibraryCall.Array(elements.evaluated().asList()));
            case "collect/1" -> collect(elements, call.argument(0));
            case "distinct/0" -> elements.toSet().asList();
            case "size/0" -> Value.of(elements.size());
            case "count/0" -> Value.of(elements.evaluated().size());
            case "isEmpty/0" -> Value.of(elements.isEmpty());
            case "contains/1" -> Value.of(elements.contains(call.argument(0)));
            case "containsAll/1" -> Value.of(call.collection(0).allMatch(elements::contains));
            case "anyMatch/1" -> Value.of(elements.anyMatch(call.predicate(0)));
            case "allMatch/1" -> Value.of(elements.allMatch(call.predicate(0)));
            case "noneMatch/1" -> Value.of(Terms.not(elements.anyMatch(call.predicate(0))));
            case "filter/1" -> elements.filter(call.predicate(0));
            case "map/1", "mapToObj/1", "mapToInt/1", "mapToLong/1" ->
                    elements.map(call.argument(0)::call);
            case "flatMap/1" ->
                    elements.flatMap(element -> call.argument(0).call(element).elements());
            case "findFirst/0", "findAny/0" ->
                    new Value.OptionalValue(
                            Terms.not(elements.isEmpty()), Choices.anyElementOf(elements));
            case "sorted/0" -> call.naturalOrder().sort(elements, call);
            case "first/0" -> Extremes.ofSorted(elements, false, call);
            case "last/0" -> Extremes.ofSorted(elements, true, call);
            case "sorted/1" -> Ordering.of(call.argument(0)).sort(elements, call);
            case "sum/0" -> Value.of(elements.sum());
            case "min/0", "max/0" -> Extremes.ofStream(elements, call);
            case "min/1", "max/1" -> Ordering.of(call.argument(0)).extremeOf(elements, call);
            default -> callByPosition(elements, call);
        };
    }

    private static Value collect(SymbolicCollection elements, Value collector) {
        if (collector instanceof Value.Internal(MapCollector toMap)) {
            return toMap.collect(elements);
        }
        return collector.payloadAs(Collector.class) == Collector.TO_SET
                ? elements.evaluated().toSet()
                : elements.evaluated().asList();
    }

    private static Value callByPosition(SymbolicCollection elements, LibraryCall call) {
        return switch (call.signature()) {
            case "get/1" -> elements.get(call.integer(0));
            case "getFirst/0" -> elements.get(Terms.ZERO);
            case "getLast/0" -> elements.get(Terms.minus(elements.size(), Terms.ONE));
            case "skip/1" -> {
                Failures.failIf(Terms.less(call.integer(0), Terms.ZERO));
                yield slice(elements.evaluated(), call.integer(0), elements.size());
            }
            case "dropWhile/1" -> dropWhile(elements.evaluated(), call.predicate(0));
            case "subList/2" -> {
                Failures.failIf(
                        Terms.not(
                                Terms.and(
                                        Terms.atMost(Terms.ZERO, call.integer(0)),
                                        Terms.atMost(call.integer(0), call.integer(1)),
                                        Terms.atMost(call.integer(1), elements.size()))));
                yield slice(elements, call.integer(0), call.integer(1));
            }
            case "limit/1" -> {
                var limit = call.integer(0);
                Failures.failIf(Terms.less(limit, Terms.ZERO));
                var size = elements.evaluated().size();
                yield slice(
                        elements,
                        Terms.ZERO,
                        Terms.conditional(Terms.less(limit, size), limit, size));
            }
            case "reversed/0" -> {
                var last = Terms.minus(elements.size(), Terms.ONE);
                yield SymbolicCollection.indices(elements.size())
                        .map(it -> elements.elementAt(Terms.minus(last, it.term())))
                        .evaluated();
            }
            case "indexOf/1" -> Value.of(indexOf(elements, call.argument(0)));
            case "lastIndexOf/1" -> {
                var positions = positionsOf(elements, call.argument(0));
                yield Choices.merge(
                        positions.isEmpty(), Value.constant(-1), Extremes.of(positions, true));
            }
            default -> throw call.unsupported();
        };
    }

    /// Returns the first position of an element, or -1.
    static Term indexOf(SymbolicCollection list, Value element) {
        return Terms.least(positionsOf(list, element).tuples());
    }

    private static SymbolicCollection positionsOf(SymbolicCollection list, Value element) {
        return SymbolicCollection.indices(list.size())
                .filter(index -> Equality.of(list.elementAt(index.term()), element));
    }

    private static Value dropWhile(
            SymbolicCollection list, SymbolicCollection.Condition condition) {
        var kept =
                SymbolicCollection.indices(list.size())
                        .filter(it -> Terms.not(condition.test(list.elementAt(it.term()))));
        var first = Terms.least(kept.tuples());
        var start = Terms.conditional(Terms.less(first, Terms.ZERO), list.size(), first);
        // The previous element is never kept. Mentioning it lets the solver apply lemmas to it.
        var previous = Terms.minus(start, Terms.ONE);
        var keepsPrevious = Failures.ignored(() -> kept.contains(Value.of(previous)));
        return slice(list, Terms.conditional(keepsPrevious, previous, start), list.size());
    }

    /// Gives the elements of a primitive stream its type, to which Java widens them.
    private static SymbolicCollection withPrimitiveElementType(
            SymbolicCollection elements, String owner) {
        return owner.equals("LongStream")
                ? elements.map(element -> new Value.Scalar(element.term(), Long.class))
                : elements;
    }

    /// Returns the elements from `start` to `end`, exclusive, which must be valid positions.
    static SymbolicCollection slice(SymbolicCollection list, Term start, Term end) {
        return SymbolicCollection.range(start, end).map(index -> list.elementAt(index.term()));
    }
}
