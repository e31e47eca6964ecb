package dev.ironwright.protocols.internal.shape;

import com.google.common.collect.Ordering;
import com.google.common.collect.Streams;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;

import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Comparator;

/// Recognizes the comparators that stand for the natural order, such as `Integer::compare`.
public final class NaturalComparators {
    private static final ClassValue<Boolean> IS_NATURAL =
            new ClassValue<>() {
                @Override
                protected Boolean computeValue(Class<?> type) {
                    return type == Ordering.natural().getClass()
                            || type == Comparator.naturalOrder().getClass()
                            || isNaturalMethodReference(type);
                }
            };

    private NaturalComparators() {}

    public static boolean isNatural(Comparator<?> comparator) {
        return IS_NATURAL.get(comparator.getClass());
    }

    /// Returns true if `type` is the class of a method reference that is known to compare in
    /// natural order. Such a class reveals only which class created it. All comparator lambdas
    /// and method references in the creating class must therefore use natural order.
    private static boolean isNaturalMethodReference(Class<?> type) {
        int end = type.getName().lastIndexOf("$$Lambda");
        if (!type.isHidden() || end < 0 || type.getClassLoader() == null) {
            return false;
        }
        var creator = type.getName().substring(0, end).replace('.', '/');
        var comparators =
                ClassFiles.parse(type.getClassLoader(), creator).stream()
                        .flatMap(file -> Streams.stream(file.constantPool()))
                        .filter(InvokeDynamicEntry.class::isInstance)
                        .map(entry -> ((InvokeDynamicEntry) entry).asSymbol().bootstrapArgs())
                        .filter(NaturalComparators::mayBeComparator)
                        .toList();
        return !comparators.isEmpty()
                && comparators.stream().allMatch(it -> comparesNaturally(it[1]));
    }

    /// @param arguments for a lambda, the type of its method and then its implementation
    private static boolean mayBeComparator(ConstantDesc[] arguments) {
        return arguments.length > 1
                && arguments[0] instanceof MethodTypeDesc type
                && type.parameterCount() == 2
                && type.returnType().equals(ConstantDescs.CD_int);
    }

    private static boolean comparesNaturally(ConstantDesc implementation) {
        if (!(implementation instanceof DirectMethodHandleDesc method)) {
            return false;
        }
        return switch (method.kind()) {
            case VIRTUAL, INTERFACE_VIRTUAL ->
                    method.methodName().equals("compareTo")
                            && method.invocationType().parameterCount() == 2;
            default ->
                    method.methodName().equals("compare")
                            && (method.owner().equals(ConstantDescs.CD_Integer)
                                    || method.owner().equals(ConstantDescs.CD_Long));
        };
    }
}
