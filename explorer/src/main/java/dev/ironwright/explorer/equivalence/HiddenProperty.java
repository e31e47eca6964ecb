package dev.ironwright.explorer.equivalence;

import java.lang.constant.MethodTypeDesc;
import java.util.regex.Pattern;

/// A property that `equals` ignores but model code may observe, such as iteration order. Also
/// classifies how library methods depend on each property.
enum HiddenProperty {
    /// The iteration order of a set or map.
    ORDER,
    /// The comparator of a sorted set or map.
    COMPARATOR,
    /// The value of a field that `equals` ignores.
    VALUE,
    /// Whether a value is the same object as a constant.
    IDENTITY;

    /// Whether a library call ignores a hidden property of its operand (such as iteration
    /// order), passes it to its result, or observes it.
    enum CallEffect {
        IGNORES,
        PROPAGATES,
        OBSERVES
    }

    private static final Pattern ORDER_INDEPENDENT_METHODS =
            Pattern.compile(
                    "size|isEmpty|contains.*|equals|hashCode|count|(any|all|none)Match|disjoint");
    private static final Pattern REORDERING_METHODS =
            Pattern.compile(
                    ".*/(Set|Map|(Stable|Hash|StableHash|Tree|TreeP|Enum|ImmutableSorted)(Set|Map)(\\$Builder)?)\\.(<init>|copyOf|from|create|newHashSet)"
                        + "|.*/(Tree|ImmutableSorted)(Set|Map)(\\$Builder)?\\.(addAll|putAll)");
    private static final Pattern COLLECTION_VIEW_METHODS =
            Pattern.compile(
                    "stream|filter.*|map(To.*)?|flatMap|boxed|distinct|concat|keySet|values|entrySet"
                        + "|union|difference|intersection|immutableCopy|unmodifiable(Set|Map)");
    private static final Pattern ORDERED_COPY_METHODS =
            Pattern.compile(
                    ".*/(Immutable|LinkedHash)(Set|Map)(\\$Builder)?\\.(<init>|copyOf|build.*)");
    private static final Pattern KEYED_ACCESS_METHODS =
            Pattern.compile(
                    "get|getOrDefault|add|addAll|put|putAll|putIfAbsent|merge|remove|removeAll|retainAll");
    private static final Pattern ARITHMETIC_METHODS =
            Pattern.compile("java/lang/(Math\\..*|(Integer|Long)\\.(valueOf|intValue|longValue))");

    /// A call of a library method.
    ///
    /// @param ownerClassName an internal class name
    /// @param operandIsReceiver true if the tracked operand is the receiver
    /// @param collectorMethodName the method that produced the last argument, or ""
    /// @param isResultDiscarded true if the result is unused
    record LibraryCall(
            String ownerClassName,
            String methodName,
            MethodTypeDesc methodType,
            boolean operandIsReceiver,
            String collectorMethodName,
            boolean isResultDiscarded) {
        String qualifiedMethodName() {
            return ownerClassName + "." + methodName;
        }
    }

    CallEffect effectOf(LibraryCall call) {
        return switch (this) {
            case ORDER -> effectOnOrder(call);
            case COMPARATOR -> effectOnComparator(call);
            case VALUE ->
                    ARITHMETIC_METHODS.matcher(call.qualifiedMethodName()).matches()
                            ? CallEffect.PROPAGATES
                            : CallEffect.OBSERVES;
            case IDENTITY -> CallEffect.IGNORES;
        };
    }

    private static CallEffect effectOnComparator(LibraryCall call) {
        boolean onlyReadsElements =
                ORDER_INDEPENDENT_METHODS.matcher(call.methodName).matches()
                        || call.methodName.matches(
                                "stream|iterator|forEach|values|get|getOrDefault|addAll|putAll|asList|copyOf|first|last");
        return onlyReadsElements ? CallEffect.IGNORES : CallEffect.OBSERVES;
    }

    private static CallEffect effectOnOrder(LibraryCall call) {
        var methodName = call.methodName;
        if (ORDER_INDEPENDENT_METHODS.matcher(methodName).matches()
                || REORDERING_METHODS.matcher(call.qualifiedMethodName()).matches()
                || call.methodType.parameterCount() == 0
                        && methodName.matches("sorted|sum|min|max")) {
            return CallEffect.IGNORES;
        }
        if (methodName.equals("requireNonNull")
                || COLLECTION_VIEW_METHODS.matcher(methodName).matches()
                || ORDERED_COPY_METHODS.matcher(call.qualifiedMethodName()).matches()) {
            return CallEffect.PROPAGATES;
        }
        if (methodName.equals("collect")) {
            return switch (call.collectorMethodName) {
                case "toSet", "toUnmodifiableSet", "counting" -> CallEffect.IGNORES;
                case "toImmutableSet" -> CallEffect.PROPAGATES;
                default -> CallEffect.OBSERVES;
            };
        }
        if (call.ownerClassName.matches(".*/Immutable(Set|Map)\\$Builder")) {
            // If the result is discarded, the order reaches the builder through another reference.
            return call.operandIsReceiver || methodName.endsWith("All") && !call.isResultDiscarded
                    ? CallEffect.PROPAGATES
                    : CallEffect.OBSERVES;
        }
        return call.operandIsReceiver && KEYED_ACCESS_METHODS.matcher(methodName).matches()
                ? CallEffect.IGNORES
                : CallEffect.OBSERVES;
    }
}
