package dev.ironwright.explorer.equivalence;

import com.google.common.base.Equivalence;
import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multimap;
import com.google.common.collect.Ordering;
import com.google.common.collect.Streams;
import com.google.common.collect.Table;

import dev.ironwright.protocols.internal.bytecode.ClassIndex;
import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.protocols.internal.collect.StableSet;
import dev.ironwright.protocols.internal.collect.ValueOrder;
import dev.ironwright.protocols.model.Model;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Treats two values as the same state if they are equal and the model's code cannot
/// distinguish them.
///
/// Equal values can still differ in an [Aspect], such as iteration order. The bytecode is
/// analyzed only when the search encounters such a pair. Thread-safe.
@SuppressWarnings("ReferenceEquality")
public final class StateEquivalence extends Equivalence<Object> {

    private static final ClassValue<Map<Set<String>, StateEquivalence>> CACHE =
            new ClassValue<>() {
                @Override
                protected Map<Set<String>, StateEquivalence> computeValue(Class<?> type) {
                    return new ConcurrentHashMap<>();
                }
            };

    /// Distinguishes values in every aspect but identity, whether or not a model observes it.
    public static final StateEquivalence STRICT = new StateEquivalence(Object.class, Set.of());

    private final Class<?> protocol;
    private final Supplier<CodeIndex> code;
    private final Map<Query, Boolean> observationCache = new ConcurrentHashMap<>();
    private final Map<Class<?>, List<Field>> constants = new ConcurrentHashMap<>();
    private volatile boolean hasDistinguished;

    /// The cache key for whether model code observes a hidden property of a field.
    ///
    /// @param field null for a collection that is an element of another container
    private record Query(@Nullable Field field, Aspect aspect) {}

    private StateEquivalence(Class<?> protocol, Set<String> roots) {
        this.protocol = protocol;
        code = Suppliers.memoize(() -> new CodeIndex(protocol, roots));
    }

    /// Returns the equivalence for the states and messages of a model.
    public static StateEquivalence of(Model model) {
        var roots = ClassIndex.roots(model);
        return CACHE.get(model.type())
                .computeIfAbsent(roots, _ -> new StateEquivalence(model.type(), roots));
    }

    @Override
    protected int doHash(Object value) {
        return value.hashCode();
    }

    @Override
    protected boolean doEquivalent(Object a, Object b) {
        if (!a.equals(b)) {
            return false;
        }
        if (indistinguishable(a, b, null)) {
            return true;
        }
        hasDistinguished = true;
        return false;
    }

    /// Returns true once two equal values were found not to be equivalent.
    public boolean hasDistinguished() {
        return hasDistinguished;
    }

    /// Returns true if instances of a record are equivalent exactly if their components are.
    public boolean comparesComponents(Class<?> record) {
        return GeneratedMembers.areUnchanged(record)
                && constants.computeIfAbsent(record, this::constantsOf).stream()
                        .noneMatch(constant ->
                                record.isInstance(ValueOrder.read(constant, null))
                                        && isObserved(constant, Aspect.IDENTITY));
    }

    /// Returns true if the model can observe nothing about a set or map except its contents.
    ///
    /// @param field the field that holds it, or null if another container does
    public boolean comparesContents(Object container, @Nullable Field field) {
        var elements = Objects.requireNonNull(elements(container));
        if (comparator(container) != null && isObserved(field, Aspect.COMPARATOR)) {
            return false;
        }
        boolean sorted = container instanceof SortedSet<?> || container instanceof SortedMap<?, ?>;
        return elements.size() < 2
                || sorted && ValueOrder.isSorted(elements)
                || !hasOwnOrder(container, elements)
                || !isObserved(field, Aspect.ORDER);
    }

    /// Returns true if the model's code cannot tell `a` and `b` apart, for example by
    /// iteration order. The two values are already known to be equal.
    ///
    /// @param field the field that holds the values, or null if there is none
    private boolean indistinguishable(
            @Nullable Object a, @Nullable Object b, @Nullable Field field) {
        if (a == b || a == null || b == null) {
            return a == b;
        }
        if (a instanceof Record) {
            return sameFields(a, b);
        }
        if (a instanceof Number || a instanceof String) {
            return true;
        }
        if (a instanceof Optional<?> x && b instanceof Optional<?> y) {
            return indistinguishable(x.orElse(null), y.orElse(null), null);
        }
        if (a instanceof Map.Entry<?, ?> x && b instanceof Map.Entry<?, ?> y) {
            return indistinguishable(x.getKey(), y.getKey(), null)
                    && indistinguishable(x.getValue(), y.getValue(), null);
        }
        var first = elements(a);
        var second = elements(b);
        if (first == null || second == null) {
            return ClassIndex.isKnownLibrary(a.getClass().getName()) || sameFields(a, b);
        }
        if (comparator(a) != comparator(b) && isObserved(field, Aspect.COMPARATOR)) {
            return false;
        }
        if (a instanceof List<?> || Iterables.elementsEqual(first, second)) {
            var secondIterator = second.iterator();
            for (var element : first) {
                if (!indistinguishable(element, secondIterator.next(), null)) {
                    return false;
                }
            }
            return true;
        }
        if ((hasOwnOrder(a, first) || hasOwnOrder(b, second)) && isObserved(field, Aspect.ORDER)) {
            return false;
        }
        var counterparts = new HashMap<Object, Object>();
        second.forEach(element -> counterparts.put(element, element));
        return first.stream()
                .allMatch(element -> indistinguishable(element, counterparts.get(element), null));
    }

    private boolean sameFields(Object a, Object b) {
        if (a.getClass() != b.getClass()) {
            return false;
        }
        if (comparedConstant(a) != null || comparedConstant(b) != null) {
            return false;
        }
        for (var field : ValueOrder.fields(a.getClass())) {
            var x = ValueOrder.read(field, a);
            var y = ValueOrder.read(field, b);
            if (Objects.deepEquals(x, y)
                    ? !indistinguishable(x, y, field)
                    : Modifier.isFinal(field.getModifiers()) && isObserved(field, Aspect.VALUE)) {
                return false;
            }
        }
        return true;
    }

    /// Returns the static field that holds this very object, if the model compares it with `==`.
    public @Nullable Field comparedConstant(Object value) {
        for (var constant : constants.computeIfAbsent(value.getClass(), this::constantsOf)) {
            if (ValueOrder.read(constant, null) == value && isObserved(constant, Aspect.IDENTITY)) {
                return constant;
            }
        }
        return null;
    }

    /// Returns the classes whose static fields may hold constants of the model. For a built-in
    /// protocol, returns only the protocol class, because scanning its bytecode for other
    /// classes would slow down every start.
    private Stream<Class<?>> constantOwners() {
        if (this == STRICT || protocol.getClassLoader() == getClass().getClassLoader()) {
            return Stream.of(protocol);
        }
        var index = code.get();
        synchronized (index) {
            return index.constantOwners().stream().flatMap(this::load);
        }
    }

    private Stream<Class<?>> load(String name) {
        try {
            var owner = Class.forName(name, false, protocol.getClassLoader());
            var _ = owner.getDeclaredFields();
            return Stream.of(owner);
        } catch (ClassNotFoundException | LinkageError _) {
            return Stream.empty(); // A library class whose optional dependencies are absent.
        }
    }

    /// Returns the static fields that can hold a value of this type.
    private List<Field> constantsOf(Class<?> type) {
        return Streams.<Class<?>>concat(
                        Stream.of(type), Arrays.stream(type.getInterfaces()), constantOwners())
                .distinct()
                .flatMap(owner -> Arrays.stream(owner.getDeclaredFields()))
                .filter(field ->
                        Modifier.isStatic(field.getModifiers())
                                && field.getType().isAssignableFrom(type)
                                && field.trySetAccessible())
                .toList();
    }

    private boolean isObserved(@Nullable Field field, Aspect aspect) {
        if (this == STRICT) {
            return aspect != Aspect.IDENTITY;
        }
        return observationCache.computeIfAbsent(
                new Query(field, aspect),
                _ -> new ValueFlow(code.get(), aspect, field).isObserved());
    }

    private static @Nullable Collection<?> elements(Object value) {
        return switch (value) {
            case Collection<?> collection -> collection;
            case Map<?, ?> map -> map.entrySet();
            case Multimap<?, ?> map -> map.entries();
            case Table<?, ?, ?> table -> table.cellSet();
            default -> null;
        };
    }

    /// Returns true if a collection's iteration order is not determined by its elements. The
    /// arbitrary order of a JDK hash collection from outside the model is ignored.
    private static boolean hasOwnOrder(Object value, Collection<?> elements) {
        return !value.getClass().getName().startsWith("java.")
                        && !(value instanceof StableSet<?> || value instanceof StableMap<?, ?>)
                || ValueOrder.hasOwnOrder(elements);
    }

    /// Returns the class of a sorted collection's comparator, or null for natural order.
    /// Comparators are compared by class because lambdas do not implement `equals`: otherwise
    /// each new lambda instance would create a new state.
    private static @Nullable Class<?> comparator(Object value) {
        Object comparator =
                switch (value) {
                    case SortedSet<?> set -> set.comparator();
                    case SortedMap<?, ?> map -> map.comparator();
                    default -> null;
                };
        return comparator == null
                        || comparator == Ordering.natural()
                        || comparator == Comparator.naturalOrder()
                ? null
                : comparator.getClass();
    }
}
