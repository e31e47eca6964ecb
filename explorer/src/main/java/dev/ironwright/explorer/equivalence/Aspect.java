package dev.ironwright.explorer.equivalence;

import java.lang.constant.MethodTypeDesc;
import java.util.regex.Pattern;

/// A property that `equals` ignores but model code may observe, such as iteration order. Also
/// classifies how library methods depend on each property.
enum Aspect {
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
    enum Effect {
        IGNORES,
        PROPAGATES,
        OBSERVES
    }

    private static final Pattern QUERY =
            Pattern.compile(
                    "size|isEmpty|contains.*|equals|hashCode|count|(any|all|none)Match|disjoint");
    private static final Pattern REORDERING =
            Pattern.compile(
                    ".*/(Set|Map|(Stable|Hash|StableHash|Tree|TreeP|Enum|ImmutableSorted)(Set|Map)(\\$Builder)?)\\.(<init>|copyOf|from|create|newHashSet)"
                        + "|.*/(Tree|ImmutableSorted)(Set|Map)(\\$Builder)?\\.(addAll|putAll)");
    private static final Pattern VIEW =
            Pattern.compile(
                    "stream|filter.*|map(To.*)?|flatMap|boxed|distinct|concat|keySet|values|entrySet"
                        + "|union|difference|intersection|immutableCopy|unmodifiable(Set|Map)");
    private static final Pattern ORDERED_COPY =
            Pattern.compile(
                    ".*/(Immutable|LinkedHash)(Set|Map)(\\$Builder)?\\.(<init>|copyOf|build.*)");
    private static final Pattern BY_KEY =
            Pattern.compile(
                    "get|getOrDefault|add|addAll|put|putAll|putIfAbsent|merge|remove|removeAll|retainAll");
    private static final Pattern ARITHMETIC =
            Pattern.compile("java/lang/(Math\\..*|(Integer|Long)\\.(valueOf|intValue|longValue))");

    /// A call of a library method.
    ///
    /// @param owner an internal class name
    /// @param onReceiver true if the tracked operand is the receiver
    /// @param collector the method that produced the last argument, or ""
    /// @param discarded true if the result is unused
    record Call(
            String owner,
            String name,
            MethodTypeDesc type,
            boolean onReceiver,
            String collector,
            boolean discarded) {
        String method() {
            return owner + "." + name;
        }
    }

    Effect effectOf(Call call) {
        return switch (this) {
            case ORDER -> onOrder(call);
            case COMPARATOR -> onComparator(call);
            case VALUE ->
                    ARITHMETIC.matcher(call.method()).matches()
                            ? Effect.PROPAGATES
                            : Effect.OBSERVES;
            case IDENTITY -> Effect.IGNORES;
        };
    }

    private static Effect onComparator(Call call) {
        boolean readsElements =
                QUERY.matcher(call.name).matches()
                        || call.name.matches(
                                "stream|iterator|forEach|values|get|getOrDefault|addAll|putAll|asList|copyOf|first|last");
        return readsElements ? Effect.IGNORES : Effect.OBSERVES;
    }

    private static Effect onOrder(Call call) {
        var name = call.name;
        if (QUERY.matcher(name).matches()
                || REORDERING.matcher(call.method()).matches()
                || call.type.parameterCount() == 0 && name.matches("sorted|sum|min|max")) {
            return Effect.IGNORES;
        }
        if (name.equals("requireNonNull")
                || VIEW.matcher(name).matches()
                || ORDERED_COPY.matcher(call.method()).matches()) {
            return Effect.PROPAGATES;
        }
        if (name.equals("collect")) {
            return switch (call.collector) {
                case "toSet", "toUnmodifiableSet", "counting" -> Effect.IGNORES;
                case "toImmutableSet" -> Effect.PROPAGATES;
                default -> Effect.OBSERVES;
            };
        }
        if (call.owner.matches(".*/Immutable(Set|Map)\\$Builder")) {
            // If the result is discarded, the order reaches the builder through another reference.
            return call.onReceiver || name.endsWith("All") && !call.discarded
                    ? Effect.PROPAGATES
                    : Effect.OBSERVES;
        }
        return call.onReceiver && BY_KEY.matcher(name).matches() ? Effect.IGNORES : Effect.OBSERVES;
    }
}
