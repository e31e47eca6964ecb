package dev.ironwright.explorer.equivalence;

import com.google.common.base.Equivalence;
import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multimap;
import com.google.common.collect.Ordering;
import com.google.common.collect.Streams;
import com.google.common.collect.Table;

import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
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
/// Equal values can still differ in an [HiddenProperty], such as iteration order. The bytecode is
/// analyzed only when the search encounters such a pair. Thread-safe.
@SuppressWarnings("ReferenceEquality")
public final class StateEquivalence extends Equivalence<Object> {

    private static final ClassValue<Map<Set<String>, StateEquivalence>> INSTANCES_BY_PROTOCOL =
            new ClassValue<>() {
                @Override
                protected Map<Set<String>, StateEquivalence> computeValue(Class<?> type) {
                    return new ConcurrentHashMap<>();
                }
            };

    /// Distinguishes values in every aspect but identity, whether or not a model observes it.
    public static final StateEquivalence STRICT_EQUIVALENCE =
            new StateEquivalence(Object.class, Set.of());

    private final Class<?> protocolClass;
    private final Supplier<BytecodeIndex> bytecodeIndex;
    private final Supplier<ComparedTypes> comparedTypes;
    private final Map<ObservationQuery, Boolean> observationCache = new ConcurrentHashMap<>();
    private final Map<Class<?>, List<Field>> constantFieldsByType = new ConcurrentHashMap<>();
    private volatile boolean hasSplitEqualValues;

    /// The cache key for whether model code observes a hidden property of a field.
    ///
    /// @param field null for a collection that is an element of another container
    private record ObservationQuery(@Nullable Field field, HiddenProperty hiddenProperty) {}

    private StateEquivalence(Class<?> protocolClass, Set<String> rootClassNames) {
        this.protocolClass = protocolClass;
        bytecodeIndex = Suppliers.memoize(() -> new BytecodeIndex(protocolClass, rootClassNames));
        comparedTypes = Suppliers.memoize(() -> new ComparedTypes(protocolClass, rootClassNames));
    }

    /// Returns the equivalence for the states and messages of a model.
    public static StateEquivalence of(Model model) {
        var rootClassNames = ModelClassIndex.rootClassNames(model);
        return INSTANCES_BY_PROTOCOL
                .get(model.type())
                .computeIfAbsent(
                        rootClassNames, _ -> new StateEquivalence(model.type(), rootClassNames));
    }

    @Override
    protected int doHash(Object value) {
        return value.hashCode();
    }

    @Override
    protected boolean doEquivalent(Object left, Object right) {
        if (!left.equals(right)) {
            return false;
        }
        if (areIndistinguishable(left, right, null)) {
            return true;
        }
        hasSplitEqualValues = true;
        return false;
    }

    /// Returns true once two equal values were found not to be equivalent.
    public boolean hasSplitEqualValues() {
        return hasSplitEqualValues;
    }

    /// Returns true if instances of a record are equivalent exactly if their components are.
    public boolean isComparedByComponents(Class<?> recordClass) {
        return RecordMemberInspector.hasDefaultMembers(recordClass)
                && constantFieldsByType
                        .computeIfAbsent(recordClass, this::constantFieldsOf)
                        .stream()
                        .noneMatch(constantField ->
                                recordClass.isInstance(ValueOrder.read(constantField, null))
                                        && isObservedByModel(
                                                constantField, HiddenProperty.IDENTITY));
    }

    /// Returns true if the model can observe nothing about a set or map except its contents.
    ///
    /// @param field the field that holds it, or null if another container does
    public boolean isComparedByContents(Object container, @Nullable Field field) {
        var elements = Objects.requireNonNull(elementsOrNull(container));
        if (comparatorClassOf(container) != null
                && isObservedByModel(field, HiddenProperty.COMPARATOR)) {
            return false;
        }
        boolean isSortedContainer =
                container instanceof SortedSet<?> || container instanceof SortedMap<?, ?>;
        return elements.size() < 2
                || isSortedContainer && ValueOrder.isSorted(elements)
                || !hasHistoryDependentOrder(container, elements)
                || !isObservedByModel(field, HiddenProperty.ORDER);
    }

    /// Returns true if the model's code cannot tell `left` and `right` apart, for example by
    /// iteration order. The two values are already known to be equal.
    ///
    /// @param field the field that holds the values, or null if there is none
    private boolean areIndistinguishable(
            @Nullable Object left, @Nullable Object right, @Nullable Field field) {
        if (left == right || left == null || right == null) {
            return left == right;
        }
        if (left instanceof Record) {
            return haveEquivalentFields(left, right);
        }
        if (left instanceof Number || left instanceof String) {
            return true;
        }
        if (left instanceof Optional<?> leftValue && right instanceof Optional<?> rightValue) {
            return areIndistinguishable(leftValue.orElse(null), rightValue.orElse(null), null);
        }
        if (left instanceof Map.Entry<?, ?> leftValue
                && right instanceof Map.Entry<?, ?> rightValue) {
            return areIndistinguishable(leftValue.getKey(), rightValue.getKey(), null)
                    && areIndistinguishable(leftValue.getValue(), rightValue.getValue(), null);
        }
        var leftElements = elementsOrNull(left);
        var rightElements = elementsOrNull(right);
        if (leftElements == null || rightElements == null) {
            return ModelClassIndex.isKnownLibrary(left.getClass().getName())
                    || haveEquivalentFields(left, right);
        }
        if (comparatorClassOf(left) != comparatorClassOf(right)
                && isObservedByModel(field, HiddenProperty.COMPARATOR)) {
            return false;
        }
        if (left instanceof List<?> || Iterables.elementsEqual(leftElements, rightElements)) {
            var rightIterator = rightElements.iterator();
            for (var element : leftElements) {
                if (!areIndistinguishable(element, rightIterator.next(), null)) {
                    return false;
                }
            }
            return true;
        }
        if ((hasHistoryDependentOrder(left, leftElements)
                        || hasHistoryDependentOrder(right, rightElements))
                && isObservedByModel(field, HiddenProperty.ORDER)) {
            return false;
        }
        var equalRightElements = new HashMap<Object, Object>();
        rightElements.forEach(element -> equalRightElements.put(element, element));
        return leftElements.stream()
                .allMatch(element ->
                        areIndistinguishable(element, equalRightElements.get(element), null));
    }

    private boolean haveEquivalentFields(Object left, Object right) {
        if (left.getClass() != right.getClass()) {
            return false;
        }
        if (identityComparedConstant(left) != null || identityComparedConstant(right) != null) {
            return false;
        }
        for (var field : ValueOrder.fields(left.getClass())) {
            var leftValue = ValueOrder.read(field, left);
            var rightValue = ValueOrder.read(field, right);
            if (Objects.deepEquals(leftValue, rightValue)
                    ? !areIndistinguishable(leftValue, rightValue, field)
                    : Modifier.isFinal(field.getModifiers())
                            && isObservedByModel(field, HiddenProperty.VALUE)) {
                return false;
            }
        }
        return true;
    }

    /// Returns the static field that holds this very object, if the model compares it with `==`.
    public @Nullable Field identityComparedConstant(Object value) {
        for (var constantField :
                constantFieldsByType.computeIfAbsent(value.getClass(), this::constantFieldsOf)) {
            if (ValueOrder.read(constantField, null) == value
                    && isObservedByModel(constantField, HiddenProperty.IDENTITY)) {
                return constantField;
            }
        }
        return null;
    }

    /// Returns the classes whose static fields may hold constants of the model. For a built-in
    /// protocol, returns only the protocol class, because scanning its bytecode for other
    /// classes would slow down every start.
    private Stream<Class<?>> classesWithConstants() {
        if (this == STRICT_EQUIVALENCE
                || protocolClass.getClassLoader() == getClass().getClassLoader()) {
            return Stream.of(protocolClass);
        }
        var codeIndex = bytecodeIndex.get();
        synchronized (codeIndex) {
            return codeIndex.classesWithConstants().stream().flatMap(this::tryLoadClass);
        }
    }

    private Stream<Class<?>> tryLoadClass(String className) {
        try {
            var ownerClass = Class.forName(className, false, protocolClass.getClassLoader());
            var _ = ownerClass.getDeclaredFields();
            return Stream.of(ownerClass);
        } catch (ClassNotFoundException | LinkageError _) {
            return Stream.empty(); // A library class whose optional dependencies are absent.
        }
    }

    /// Returns the static fields that can hold a value of this type.
    private List<Field> constantFieldsOf(Class<?> type) {
        return Streams.<Class<?>>concat(
                        Stream.of(type),
                        Arrays.stream(type.getInterfaces()),
                        classesWithConstants())
                .distinct()
                .flatMap(ownerClass -> Arrays.stream(ownerClass.getDeclaredFields()))
                .filter(field ->
                        Modifier.isStatic(field.getModifiers())
                                && field.getType().isAssignableFrom(type)
                                && field.trySetAccessible())
                .toList();
    }

    private boolean isObservedByModel(@Nullable Field field, HiddenProperty hiddenProperty) {
        if (this == STRICT_EQUIVALENCE) {
            return hiddenProperty != HiddenProperty.IDENTITY;
        }
        return observationCache.computeIfAbsent(
                new ObservationQuery(field, hiddenProperty),
                _ ->
                        new ObservationFlowAnalysis(bytecodeIndex.get(), hiddenProperty, field)
                                        .isObservedByModel()
                                || hiddenProperty == HiddenProperty.IDENTITY
                                        && field != null
                                        && comparedTypes
                                                .get()
                                                .include(ValueOrder.read(field, null)));
    }

    private static @Nullable Collection<?> elementsOrNull(Object value) {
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
    private static boolean hasHistoryDependentOrder(Object value, Collection<?> elements) {
        return !value.getClass().getName().startsWith("java.")
                        && !(value instanceof StableSet<?> || value instanceof StableMap<?, ?>)
                || ValueOrder.hasOwnOrder(elements);
    }

    /// Returns the class of a sorted collection's comparator, or null for natural order.
    /// Comparators are compared by class because lambdas do not implement `equals`: otherwise
    /// each new lambda instance would create a new state.
    private static @Nullable Class<?> comparatorClassOf(Object value) {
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
