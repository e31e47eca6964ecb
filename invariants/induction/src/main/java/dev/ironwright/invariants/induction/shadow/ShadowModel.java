package dev.ironwright.invariants.induction.shadow;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;

import dev.ironwright.invariants.reading.ModelCopyLoader;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/// A second copy of a model's classes, with [ReadBarriers]. It runs on lists and maps that
/// contain [Placeholder]s. It only supplies dependencies; results come from the model itself.
public final class ShadowModel extends ModelCopyLoader {
    private final Map<Class<?>, Class<?>> copiedClasses = new HashMap<>();

    public ShadowModel(Class<?> protocolClass) {
        super("shadow", protocolClass, ReadBarriers.class);
        clearAssertionStatus();
        setDefaultAssertionStatus(protocolClass.desiredAssertionStatus());
    }

    static boolean isLibrary(String className) {
        return className.startsWith("[") || isLibraryClass(className);
    }

    /// Converts a value or a class for use by the copy, preserving the order of iteration.
    ///
    /// @throws IllegalArgumentException if the value has an unsupported type
    @SuppressWarnings("EnumOrdinal")
    public Object copy(Object value) {
        return switch (value) {
            case Placeholder _, HostId _, Number _, Boolean _, String _, Character _ -> value;
            case Class<?> type -> copyClass(type);
            case Enum<?> constant ->
                    copyClass(constant.getDeclaringClass()).getEnumConstants()[constant.ordinal()];
            case Record _ ->
                    Records.construct(
                            copyClass(value.getClass()),
                            Records.components(value.getClass()).stream()
                                    .map(it -> copy(Records.get(it, value)))
                                    .toArray());
            case Optional<?> optional -> optional.map(this::copy);
            case List<?> list -> ImmutableList.copyOf(Lists.transform(list, this::copy));
            case Set<?> set when !(set instanceof SortedSet) ->
                    set.stream().map(this::copy).collect(ImmutableSet.toImmutableSet());
            case Map<?, ?> map when !(map instanceof SortedMap) ->
                    map.entrySet().stream()
                            .collect(
                                    ImmutableMap.toImmutableMap(
                                            it -> copy(it.getKey()), it -> copy(it.getValue())));
            default -> throw new IllegalArgumentException("cannot copy a " + value.getClass());
        };
    }

    private Class<?> copyClass(Class<?> type) {
        return copiedClasses.computeIfAbsent(
                type,
                _ -> {
                    try {
                        return loadClass(type.getName());
                    } catch (ClassNotFoundException e) {
                        throw new IllegalArgumentException("cannot copy " + type, e);
                    }
                });
    }

    @Override
    protected byte[] instrument(String className, byte[] bytes) {
        return classFile.transformClass(
                classFile.parse(bytes),
                (builder, element) -> {
                    if (element instanceof MethodModel method) {
                        builder.transformMethod(
                                method,
                                MethodTransform.transformingCode(
                                        new BarrierInsertion(method, getParent())));
                    } else {
                        builder.with(element);
                    }
                });
    }
}
