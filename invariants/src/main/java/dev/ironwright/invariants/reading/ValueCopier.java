package dev.ironwright.invariants.reading;

import dev.ironwright.protocols.internal.ImmutableTypes;
import dev.ironwright.protocols.internal.shape.ValueShape;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Converts model values into instances of the instrumented classes of a [InstrumentingLoader].
/// Every model record becomes a new object; values that contain none can be shared.
@SuppressWarnings({"ReferenceEquality", "EnumOrdinal"})
final class ValueCopier {

    private final InstrumentingLoader instrumentingLoader;
    private final Map<Class<?>, RecordShape> shapesByRecordClass = new HashMap<>();

    /// The components of a record class and the constructor of its instrumented copy.
    private record RecordShape(List<RecordComponent> components, Constructor<?> constructor) {}

    ValueCopier(InstrumentingLoader instrumentingLoader) {
        this.instrumentingLoader = instrumentingLoader;
    }

    /// @throws ReadTrackingException if the value has an unsupported type
    Object copy(Object value) {
        var shape = ValueShape.of(value);
        return switch (shape) {
            case RECORD -> copyRecord((Record) value);
            case OPTIONAL, LIST, SET, BAG, MAP -> copyContainer(shape, value);
            case ATOM, MULTIMAP, TABLE ->
                    value instanceof Enum<?> constant
                            ? copyEnumConstant(constant)
                            : requireImmutable(value);
        };
    }

    private static Object requireImmutable(Object value) {
        if (value instanceof String
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof Character
                || value.getClass().getName().startsWith("java.time.")) {
            return value;
        }
        throw new ReadTrackingException(
                "read tracking does not support values of " + value.getClass());
    }

    private Object copyRecord(Record value) {
        var type = value.getClass();
        boolean isModelClass = instrumentingLoader.isInstrumented(type);
        var recordShape = shapesByRecordClass.computeIfAbsent(type, this::shapeOf);
        var copiedComponents = new Object[recordShape.components.size()];
        boolean canReuseOriginal = !isModelClass;
        for (int i = 0; i < copiedComponents.length; i++) {
            var componentValue = Records.get(recordShape.components.get(i), value);
            copiedComponents[i] = copy(componentValue);
            canReuseOriginal &= copiedComponents[i] == componentValue;
        }
        return canReuseOriginal ? value : constructCopy(recordShape, copiedComponents);
    }

    /// Constructs the copy of a record from copied components. Throws if the constructor does
    /// not store its arguments as given, because field reads on the copy could then not be
    /// traced back to the original fields.
    private Object constructCopy(RecordShape recordShape, Object[] copiedComponents) {
        var copiedRecord = Records.construct(recordShape.constructor, copiedComponents);
        var declaredComponents = Records.components(copiedRecord.getClass());
        for (int i = 0; i < copiedComponents.length; i++) {
            var storedValue = Records.get(declaredComponents.get(i), copiedRecord);
            if (storedValue != copiedComponents[i]
                    && (storedValue instanceof Record
                            || !copiedComponents[i].equals(storedValue))) {
                throw new ReadTrackingException(
                        "the constructor changes a component: " + declaredComponents.get(i));
            }
        }
        return copiedRecord;
    }

    private RecordShape shapeOf(Class<?> type) {
        var copyClass =
                instrumentingLoader.isInstrumented(type)
                        ? instrumentingLoader.instrumentedCopyOf(type)
                        : type;
        return new RecordShape(Records.components(type), Records.constructor(copyClass));
    }

    private Object copyEnumConstant(Enum<?> value) {
        var type = value.getDeclaringClass();
        return instrumentingLoader.isInstrumented(type)
                ? instrumentingLoader.instrumentedCopyOf(type).getEnumConstants()[value.ordinal()]
                : value;
    }

    /// Copies a container with its iteration order. A custom comparator cannot be reused, because
    /// it does not accept instances of the instrumented classes.
    private Object copyContainer(ValueShape shape, Object container) {
        if (ValueShape.hasCustomOrder(container)) {
            throw new ReadTrackingException("read tracking does not support a custom comparator");
        }
        var children = shape.children(container);
        if (!ValueShape.replaceAll(children, this::copy)) {
            return container;
        }
        var copy = shape.rebuild(container, children, null, ValueShape.Order.AS_GIVEN);
        // The order of a library's container may depend on hash codes, which can differ in a copy.
        boolean isReordered =
                ImmutableTypes.isThirdParty(copy.getClass())
                        && !shape.children(copy).equals(children);
        if (shape == ValueShape.BAG || isReordered) {
            throw new ReadTrackingException(
                    "read tracking does not support the collection " + container.getClass());
        }
        return copy;
    }
}
