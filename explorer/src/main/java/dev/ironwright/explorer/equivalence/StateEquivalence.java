package dev.ironwright.explorer.equivalence;

import com.google.common.base.Equivalence;
import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.Streams;
import com.google.common.collect.Table;

import dev.ironwright.explorer.equivalence.Difference.Elements;
import dev.ironwright.explorer.equivalence.Difference.Kind;
import dev.ironwright.protocols.internal.ImmutableTypes;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.internal.collect.ValueOrder;
import dev.ironwright.protocols.model.Model;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Treats two values as the same state if they are equal and the model's code cannot
/// distinguish them.
///
/// Equal values can still differ, for example in iteration order. The data flow is analyzed
/// only when the search encounters such a pair. Thread-safe.
@SuppressWarnings("ReferenceEquality")
public final class StateEquivalence extends Equivalence<Object> {

    private record CacheKey(Set<String> roots, Mode mode) {}

    private static final ClassValue<Map<CacheKey, StateEquivalence>> INSTANCES_BY_PROTOCOL =
            new ClassValue<>() {
                @Override
                protected Map<CacheKey, StateEquivalence> computeValue(Class<?> type) {
                    return new ConcurrentHashMap<>();
                }
            };

    /// Distinguishes values whether or not a model observes the difference, for the keys of
    /// caches. Ignores identity and whether a collection allows lookups of `null`.
    public static final StateEquivalence STRICT_EQUIVALENCE =
            new StateEquivalence(Object.class, Set.of(), Mode.WITHOUT_MODEL);

    private enum Mode {
        OBSERVED_DIFFERENCES,
        ALL_DIFFERENCES,
        WITHOUT_MODEL
    }

    private final Class<?> protocolClass;
    private final Mode mode;
    private final Supplier<BytecodeIndex> bytecodeIndex;
    private final Supplier<ObjectInspections> objectInspections;

    /// False for a built-in protocol, whose bytecode is not read until two values differ,
    /// because that would slow down every start.
    private final boolean scansEagerly;

    private final Map<ObservationQuery, Boolean> observationCache = new ConcurrentHashMap<>();
    private final Map<Class<?>, List<Field>> constantFieldsByType = new ConcurrentHashMap<>();
    private final Map<Class<?>, Class<?>> firstThirdPartyClasses = new ConcurrentHashMap<>();
    private final Map<Field, Object> firstSortedContainers = new ConcurrentHashMap<>();
    private final Map<ContainerClassCheck.Position, Class<?>> firstClassesByPosition =
            new ConcurrentHashMap<>();
    private volatile boolean hasSplitEqualValues;

    private record ObservationQuery(Field field, Difference difference) {}

    private StateEquivalence(Class<?> protocol, Set<String> roots, Mode mode) {
        this.protocolClass = protocol;
        this.mode = mode;
        scansEagerly =
                mode != Mode.WITHOUT_MODEL
                        && protocol.getClassLoader() != getClass().getClassLoader();
        bytecodeIndex = Suppliers.memoize(() -> new BytecodeIndex(protocol, roots));
        objectInspections = Suppliers.memoize(this::findObjectInspections);
    }

    private ObjectInspections findObjectInspections() {
        var index = bytecodeIndex.get();
        synchronized (index) {
            return new ObjectInspections(index);
        }
    }

    /// Returns the equivalence for the states and messages of a model.
    public static StateEquivalence of(Model model) {
        return of(model, Mode.OBSERVED_DIFFERENCES);
    }

    /// Returns an equivalence that distinguishes all values that differ, without analyzing
    /// whether the model observes the difference.
    public static StateEquivalence withoutAnalysis(Model model) {
        return of(model, Mode.ALL_DIFFERENCES);
    }

    private static StateEquivalence of(Model model, Mode mode) {
        var roots = ModelClassIndex.rootClassNames(model);
        return INSTANCES_BY_PROTOCOL
                .get(model.type())
                .computeIfAbsent(
                        new CacheKey(roots, mode),
                        _ -> new StateEquivalence(model.type(), roots, mode));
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
        if (indistinguishable(left, right, null, false)) {
            return true;
        }
        hasSplitEqualValues = true;
        return false;
    }

    /// Returns the equivalence by which this one compares the values of a field.
    public Equivalence<Object> ofField(Field field) {
        return new Equivalence<>() {
            @Override
            protected boolean doEquivalent(Object left, Object right) {
                return left.equals(right) && indistinguishable(left, right, field, false);
            }

            @Override
            protected int doHash(Object value) {
                return value.hashCode();
            }
        };
    }

    /// Returns true once two equal values were found not to be equivalent.
    public boolean hasSplitEqualValues() {
        return hasSplitEqualValues;
    }

    /// Returns true if instances of a record are equivalent exactly if their components have
    /// equivalent contents.
    public boolean isComparedByComponents(Class<?> recordClass) {
        return RecordMemberInspector.hasDefaultMembers(recordClass)
                && constantFieldsByType
                        .computeIfAbsent(recordClass, this::constantFieldsOf)
                        .stream()
                        .noneMatch(constantField ->
                                recordClass.isInstance(ValueOrder.read(constantField, null))
                                        && comparesIdentityOf(recordClass));
    }

    /// Returns true if the model may depend on how some collection is implemented.
    public boolean examinesCollections() {
        return scansEagerly && objectInspections.get().examinesCollections();
    }

    /// Returns true if the model treats a class like the first one that was seen at a position.
    boolean behavesLikeFirstAt(ContainerClassCheck.Position position, Class<?> type) {
        var inspections = objectInspections.get();
        var first = firstClassesByPosition.computeIfAbsent(position, _ -> type);
        // Even two instances of one class can differ in whether they allow a lookup of null.
        return !inspections.looksUpNull()
                && (first == type || !inspections.distinguishes(first, type));
    }

    /// Returns the classes with which [#behavesLikeFirstAt] compares those in a field.
    Stream<Class<?>> firstClassesIn(@Nullable Field field) {
        return firstClassesByPosition.entrySet().stream()
                .filter(entry -> Objects.equals(entry.getKey().field(), field))
                .map(Map.Entry::getValue);
    }

    ObjectInspections inspections() {
        return objectInspections.get();
    }

    /// Returns true if the instances of a container class can be identified by their contents.
    /// Persistent collections of two classes are never equivalent, so this holds only for the
    /// first third-party class of each kind.
    ///
    /// @param kind the interface that defines `equals`, such as `List`
    public boolean comparesContentsOf(Class<?> type, Class<?> kind) {
        return !ImmutableTypes.isThirdParty(type)
                || firstThirdPartyClasses.computeIfAbsent(kind, _ -> type) == type;
    }

    /// Returns true if the model can observe nothing about a set or map except its contents.
    ///
    /// @param field the nearest field that holds it, or null if there is none
    /// @param isNested true if it is an element of another container in that field
    public boolean comparesContents(Object container, @Nullable Field field, boolean isNested) {
        var elements = Objects.requireNonNull(Containers.elements(container));
        boolean hasOwnLookup =
                field != null && !isNested && Containers.isSorted(field.getType())
                        ? !hasFirstComparatorOf(field, container)
                        : Containers.comparator(container) != null
                                || mayFindTies(container, elements);
        return !(hasOwnLookup && observesComparator(field, isNested))
                && (elements.size() < 2
                        || Containers.isSorted(container.getClass())
                                && ValueOrder.isSorted(elements)
                        || !observesOrder(container, elements, field, isNested));
    }

    /// Returns true if a sorted container has the same comparator as the first sorted
    /// container that was seen in `field`.
    private boolean hasFirstComparatorOf(Field field, Object container) {
        var first = firstSortedContainers.get(field);
        if (first == null) {
            first = firstSortedContainers.computeIfAbsent(field, _ -> container);
        }
        return haveSameComparator(first, container);
    }

    /// Returns true if the model's code cannot distinguish the values `a` and `b`, which are
    /// equal according to `equals`.
    ///
    /// @param field the innermost field that contains the values, or null if there is none
    ///
    /// @param isNested true if the values are elements of a container in that field
    private boolean indistinguishable(
            @Nullable Object a, @Nullable Object b, @Nullable Field field, boolean isNested) {
        if (a == b || a == null || b == null) {
            return a == b;
        }
        if (a instanceof Record) {
            return haveEquivalentFields(a, b);
        }
        if (a instanceof Number || a instanceof String) {
            return true;
        }
        if (a instanceof Optional<?> x && b instanceof Optional<?> y) {
            return indistinguishable(x.orElse(null), y.orElse(null), field, true);
        }
        var first = Containers.elements(a);
        var second = Containers.elements(b);
        if (first == null || second == null) {
            return indistinguishableObjects(a, b, field);
        }
        boolean lookupsDiffer =
                !(a instanceof List<?>)
                        && (mayFindTies(a, first) != mayFindTies(b, second)
                                || !haveSameComparator(a, b));
        if (lookupsDiffer && observesComparator(field, isNested) || !behaveAlike(a, b)) {
            return false;
        }
        if (a instanceof List<?> || haveSameOrder(a, b, first, second)) {
            var secondIterator = second.iterator();
            for (var element : first) {
                if (!indistinguishable(element, secondIterator.next(), field, true)) {
                    return false;
                }
            }
            return true;
        }
        boolean orderIsRandom = Containers.differOnlyInRandomOrder(a, b);
        return (orderIsRandom || !observesOrder(a, first, field, isNested))
                && haveIndistinguishableElements(first, second, field);
    }

    private static boolean haveSameOrder(
            Object a, Object b, Collection<?> first, Collection<?> second) {
        return Iterables.elementsEqual(first, second)
                && (!(a instanceof Table<?, ?, ?> x && b instanceof Table<?, ?, ?> y)
                        || Iterables.elementsEqual(x.columnKeySet(), y.columnKeySet()));
    }

    /// Returns true if the model's code cannot distinguish any element of `first` from the
    /// equal element of `second`. Duplicate elements are paired in iteration order.
    private boolean haveIndistinguishableElements(
            Collection<?> first, Collection<?> second, @Nullable Field field) {
        var counterparts = LinkedListMultimap.<Object, Object>create(second.size());
        second.forEach(element -> counterparts.put(element, element));
        for (var element : first) {
            var candidates = counterparts.get(element);
            if (candidates.isEmpty()
                    || !indistinguishable(element, candidates.removeFirst(), field, true)) {
                return false;
            }
        }
        return true;
    }

    private boolean indistinguishableObjects(Object a, Object b, @Nullable Field field) {
        if (a instanceof Map.Entry<?, ?> x && b instanceof Map.Entry<?, ?> y) {
            return indistinguishable(x.getKey(), y.getKey(), field, true)
                    && indistinguishable(x.getValue(), y.getValue(), field, true);
        }
        if (a instanceof Table.Cell<?, ?, ?> x && b instanceof Table.Cell<?, ?, ?> y) {
            return indistinguishable(x.getRowKey(), y.getRowKey(), field, true)
                    && indistinguishable(x.getColumnKey(), y.getColumnKey(), field, true)
                    && indistinguishable(x.getValue(), y.getValue(), field, true);
        }
        if (a instanceof com.google.common.base.Optional<?> x
                && b instanceof com.google.common.base.Optional<?> y) {
            return indistinguishable(x.orNull(), y.orNull(), field, true);
        }
        if (a.getClass().isArray()) {
            return true;
        }
        // Library classes may cache in their fields, so their text identifies them better.
        return ModelClassIndex.isKnownLibrary(a.getClass().getName())
                ? a.toString().equals(b.toString())
                : haveEquivalentFields(a, b);
    }

    /// Returns true if the model's code cannot distinguish two equal containers by their
    /// classes, or by whether they allow a lookup of null.
    private boolean behaveAlike(Object a, Object b) {
        if (a.getClass() != b.getClass() && distinguishesClasses(a, b)) {
            return false;
        }

        boolean comparesNullLookups =
                mode == Mode.ALL_DIFFERENCES
                        || scansEagerly && objectInspections.get().looksUpNull();
        return !comparesNullLookups
                || Containers.allowsNullLookup(a) == Containers.allowsNullLookup(b);
    }

    private boolean distinguishesClasses(Object a, Object b) {
        if (scansEagerly && objectInspections.get().readsCollectionClass()) {
            return true;
        }
        if (Containers.haveSamePublicTypes(a.getClass(), b.getClass())) {
            return false;
        }
        // The class of a persistent collection decides where it adds an element.
        return mode != Mode.OBSERVED_DIFFERENCES
                || ImmutableTypes.isThirdParty(a.getClass())
                        && ImmutableTypes.isThirdParty(b.getClass())
                || objectInspections.get().distinguishes(a.getClass(), b.getClass());
    }

    /// Returns true if the container is sorted and its comparator may return 0 for unequal
    /// elements. A lookup can then find an element that does not equal the key.
    private static boolean mayFindTies(Object container, Collection<?> elements) {
        return Containers.isSorted(container.getClass())
                && Containers.classifyKeys(container, elements) != Elements.TOTALLY_ORDERED;
    }

    private boolean observesComparator(@Nullable Field field, boolean isNested) {
        return isNested || isObserved(field, Difference.COMPARATOR);
    }

    private static boolean haveSameComparator(Object a, Object b) {
        var first = Containers.comparator(a);
        var second = Containers.comparator(b);
        return first == second
                || first != null
                        && second != null
                        && ComparatorParts.of(first).equals(ComparatorParts.of(second));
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
                    ? !indistinguishable(leftValue, rightValue, field, false)
                    : Modifier.isFinal(field.getModifiers())
                            && isObserved(field, Difference.HIDDEN_VALUE)) {
                return false;
            }
        }
        return true;
    }

    /// Returns the static field that holds this very object, if the model may compare it with
    /// `==`.
    public @Nullable Field identityComparedConstant(Object value) {
        for (var constantField :
                constantFieldsByType.computeIfAbsent(value.getClass(), this::constantFieldsOf)) {
            if (ValueOrder.read(constantField, null) == value
                    && comparesIdentityOf(value.getClass())) {
                return constantField;
            }
        }
        return null;
    }

    private boolean comparesIdentityOf(Class<?> type) {
        return mode != Mode.WITHOUT_MODEL && objectInspections.get().comparesIdentityOf(type);
    }

    /// Returns the classes whose static fields may hold constants of the model.
    private Stream<Class<?>> classesWithConstants() {
        if (!scansEagerly) {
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

    private boolean observesOrder(
            Object container, Collection<?> elements, @Nullable Field field, boolean isNested) {
        var kind = isNested ? Kind.NESTED_ORDER : Kind.ORDER;
        return isObserved(
                field, new Difference(kind, Containers.classifyKeys(container, elements)));
    }

    private boolean isObserved(@Nullable Field field, Difference difference) {
        return mode != Mode.OBSERVED_DIFFERENCES
                || field == null
                || observationCache.computeIfAbsent(
                        new ObservationQuery(field, difference), this::analyze);
    }

    private boolean analyze(ObservationQuery query) {
        var index = bytecodeIndex.get();
        synchronized (index) {
            return ObservationFlowAnalysis.isObserved(index, query.field, query.difference);
        }
    }
}
