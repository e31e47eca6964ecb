package dev.ironwright.explorer.equivalence;

import com.google.common.collect.Ordering;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;

import java.lang.constant.ConstantDescs;
import java.util.Comparator;
import java.util.Objects;

/// Recognizes the comparators that stand for the natural order, such as `Integer::compare`.
final class NaturalComparators {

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

    static boolean isNatural(Comparator<?> comparator) {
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
                        .flatMap(file -> file.methods().stream())
                        .filter(method -> method.code().isPresent())
                        .map(MethodBody::new)
                        .flatMap(body -> body.instructions().stream())
                        .map(Call::at)
                        .filter(Objects::nonNull)
                        .filter(call -> call.isDeferred() && mayBeComparator(call))
                        .toList();
        return !comparators.isEmpty()
                && comparators.stream().allMatch(NaturalComparators::comparesNaturally);
    }

    private static boolean mayBeComparator(Call function) {
        return function.functionType().parameterCount() == 2
                && function.functionType().returnType().equals(ConstantDescs.CD_int);
    }

    private static boolean comparesNaturally(Call function) {
        return function.hasReceiver()
                ? function.name().equals("compareTo") && function.operandCount() == 2
                : function.name().equals("compare")
                        && (function.owner().equals(ConstantDescs.CD_Integer)
                                || function.owner().equals(ConstantDescs.CD_Long));
    }
}
