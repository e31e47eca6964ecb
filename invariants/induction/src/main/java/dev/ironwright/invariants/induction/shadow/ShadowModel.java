package dev.ironwright.invariants.induction.shadow;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.regex.Pattern;

/// A second copy of a model's classes, with [ReadBarriers]. It runs on lists and maps that
/// contain [Placeholder]s. It only supplies dependencies; results come from the model itself.
public final class ShadowModel extends ClassLoader {
    private static final Pattern LIBRARY_PREFIX =
            Pattern.compile(
                    "\\[|(java|com.google.common|org.pcollections|dev.ironwright.protocols)\\.");

    private final Map<Class<?>, Class<?>> copiedClasses = new HashMap<>();

    public ShadowModel(Class<?> protocolClass) {
        super("shadow", protocolClass.getClassLoader());
        clearAssertionStatus();
        setDefaultAssertionStatus(protocolClass.desiredAssertionStatus());
    }

    static boolean isLibrary(String className) {
        return LIBRARY_PREFIX.matcher(className).lookingAt();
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
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.equals(ReadBarriers.class.getName())) {
            return ReadBarriers.class;
        }
        if (isLibrary(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            var loadedClass = findLoadedClass(name);
            return loadedClass != null ? loadedClass : findClass(name);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        // The copy must iterate and overflow like the class that the model's loader defined.
        var path = name.replace('.', '/');
        var rewritten = getParent().getResourceAsStream(path + ".rewritten");
        try (var in =
                rewritten != null ? rewritten : getParent().getResourceAsStream(path + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            var bytes = withBarriers(in.readAllBytes());
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] withBarriers(byte[] bytes) {
        var resolver =
                ClassHierarchyResolver.ofResourceParsing(getParent())
                        .orElse(ClassHierarchyResolver.defaultResolver());
        var classFile = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(resolver));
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
