package dev.ironwright.prover.source;

import dev.ironwright.protocols.KeyValueTable;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Finds the steps that may only reorder a set or a map. The translation has no such order,
/// but the checker counts a new order as a new state, so such a step satisfies fairness.
public final class CollectionOrders {
    /// The containers whose order follows from their contents.
    private static final Set<Class<?>> CANONICAL_CONTAINERS =
            Set.of(
                    Collection.class,
                    List.class,
                    ArrayList.class,
                    Set.class,
                    HashSet.class,
                    Map.class,
                    HashMap.class);

    /// The packages in which no other container can be created without naming its class.
    private static final Set<String> KNOWN_PACKAGES =
            Set.of(
                    "java.lang",
                    "java.math",
                    "java.util",
                    "java.util.function",
                    "java.util.stream",
                    Protocol.class.getPackageName());

    private CollectionOrders() {}

    /// Returns false only if all equal collections of a model have the same order.
    static boolean mayVary(SourceIndex sources) {
        return !sources.usedLibraryTypes().stream().allMatch(CollectionOrders::isCanonical);
    }

    private static boolean isCanonical(Class<?> type) {
        if (type == KeyValueTable.class) {
            return false; // It returns sorted maps.
        }
        if (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            // A class inherits methods, such as `equals`, from abstract ones.
            return CANONICAL_CONTAINERS.stream().anyMatch(type::isAssignableFrom);
        }
        return type.isAnnotation() || KNOWN_PACKAGES.contains(type.getPackageName());
    }

    /// Returns a value that [#mayDiffer] does not mistake for the original collection or map.
    static Value asCopy(Value value) {
        return switch (value) {
            case SymbolicCollection elements -> elements.copy();
            case SymbolicMap map -> new SymbolicMap(map.keys().copy(), map.lookup());
            default -> value;
        };
    }

    /// Returns the condition that `after` has a collection, a map or an opaque value that is not
    /// the very one in `before`. Requires [Evaluator#tracksCopies].
    public static Term mayDiffer(Value before, Value after) {
        if (before.equals(after)) {
            return Terms.FALSE;
        }
        return switch (after) {
            case Value.Marker _ -> Terms.FALSE;
            case Value.Scalar scalar -> Terms.truth(OpaqueTypes.isOpaque(scalar.type()));
            case Value.Choice(var selector, var ifTrue, var ifFalse) ->
                    Terms.conditional(
                            selector, mayDiffer(before, ifTrue), mayDiffer(before, ifFalse));
            case Value.OptionalValue(var isPresent, var content) ->
                    Terms.and(isPresent, hasOrder(content));
            case Value.Composite(var type, var fields)
                    when before instanceof Value.Composite old && old.type() == type ->
                    Terms.or(
                            IntStream.range(0, fields.size())
                                    .mapToObj(i -> mayDiffer(old.field(i), fields.get(i)))
                                    .toList());
            case Value.Composite composite ->
                    Terms.or(composite.fields().stream().map(CollectionOrders::hasOrder).toList());
            default -> Terms.TRUE;
        };
    }

    /// Returns the condition that a value has a collection, a map or an opaque value.
    public static Term hasOrder(Value value) {
        return mayDiffer(Value.Marker.UNDEFINED, value);
    }
}
