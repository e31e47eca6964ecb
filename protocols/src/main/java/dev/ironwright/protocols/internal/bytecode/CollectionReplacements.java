package dev.ironwright.protocols.internal.bytecode;

import dev.ironwright.protocols.internal.collect.StableHashMap;
import dev.ironwright.protocols.internal.collect.StableHashSet;
import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.protocols.internal.collect.StableSet;

import java.util.Map;
import java.util.Optional;

/// The library collections with an unspecified iteration order, and their replacements. The
/// loader applies this table to class files and the generator applies it to source text.
public final class CollectionReplacements {

    private static final String GUAVA_COLLECT_PREFIX = "com.google.common.collect.";
    private static final String COLLECTORS_CLASS_NAME = "java.util.stream.Collectors";

    /// Classes that are instantiated and extended through a subclass.
    public static final Map<String, Class<?>> REPLACEMENT_SUBCLASSES =
            Map.of(
                    "java.util.HashSet",
                    StableHashSet.class,
                    "java.util.HashMap",
                    StableHashMap.class);

    /// Final classes that are replaced by their insertion-ordered counterparts.
    public static final Map<String, String> REPLACEMENT_TYPE_NAMES =
            Map.of(
                    GUAVA_COLLECT_PREFIX + "HashMultiset",
                    GUAVA_COLLECT_PREFIX + "LinkedHashMultiset",
                    GUAVA_COLLECT_PREFIX + "HashMultimap",
                    GUAVA_COLLECT_PREFIX + "LinkedHashMultimap",
                    GUAVA_COLLECT_PREFIX + "ArrayListMultimap",
                    GUAVA_COLLECT_PREFIX + "LinkedListMultimap");

    /// A static method with the signature of the method that it replaces.
    public record ReplacementMethod(Class<?> owner, String name) {}

    private CollectionReplacements() {}

    /// Returns the replacement of a static method.
    public static Optional<ReplacementMethod> staticMethodReplacement(
            String ownerClassName, String methodName, int parameterCount) {
        var setReplacement = new ReplacementMethod(StableSet.class, methodName);
        var mapReplacement = new ReplacementMethod(StableMap.class, methodName);
        return Optional.ofNullable(
                switch (ownerClassName + "." + methodName) {
                    case "java.util.Set.copyOf",
                            "java.util.Collections.unmodifiableSet",
                            COLLECTORS_CLASS_NAME + ".toSet",
                            COLLECTORS_CLASS_NAME + ".toUnmodifiableSet",
                            GUAVA_COLLECT_PREFIX + "Sets.newHashSet" ->
                            setReplacement;
                    case "java.util.Map.copyOf",
                            "java.util.Map.ofEntries",
                            "java.util.Collections.unmodifiableMap",
                            COLLECTORS_CLASS_NAME + ".toUnmodifiableMap" ->
                            mapReplacement;
                    case COLLECTORS_CLASS_NAME + ".toMap" ->
                            parameterCount < 4 ? mapReplacement : null;
                    case COLLECTORS_CLASS_NAME + ".groupingBy" ->
                            parameterCount < 3 ? mapReplacement : null;
                    case "java.util.HashSet.newHashSet",
                            GUAVA_COLLECT_PREFIX + "Sets.newHashSetWithExpectedSize" ->
                            new ReplacementMethod(StableHashSet.class, "create");
                    case "java.util.HashMap.newHashMap",
                            GUAVA_COLLECT_PREFIX + "Maps.newHashMap",
                            GUAVA_COLLECT_PREFIX + "Maps.newHashMapWithExpectedSize" ->
                            new ReplacementMethod(StableHashMap.class, "create");
                    default -> null;
                });
    }

    /// Returns the method that orders the result of `Set.of` or `Map.of`, if the result can have
    /// several elements.
    public static Optional<ReplacementMethod> orderingWrapper(
            String ownerClassName, String methodName, int parameterCount, boolean isVarargs) {
        return Optional.ofNullable(
                switch (ownerClassName + "." + methodName) {
                    case "java.util.Set.of" ->
                            isVarargs || parameterCount > 1
                                    ? new ReplacementMethod(StableSet.class, "ordered")
                                    : null;
                    case "java.util.Map.of" ->
                            parameterCount > 2
                                    ? new ReplacementMethod(StableMap.class, "ordered")
                                    : null;
                    default -> null;
                });
    }

    /// Returns the replacement of the target of a method reference.
    public static Optional<ReplacementMethod> methodRefReplacement(
            String ownerClassName, String methodName, int parameterCount, boolean isVarargs) {
        if (methodName.equals("<init>")) {
            return Optional.ofNullable(REPLACEMENT_SUBCLASSES.get(ownerClassName))
                    .map(type -> new ReplacementMethod(type, "create"));
        }
        return orderingWrapper(ownerClassName, methodName, parameterCount, isVarargs)
                .filter(_ -> parameterCount <= 2)
                .map(wrapper -> new ReplacementMethod(wrapper.owner(), methodName))
                .or(() -> staticMethodReplacement(ownerClassName, methodName, parameterCount));
    }

    /// Returns the method to call on the same class, which is usually the given one.
    public static String replacementMethodName(String ownerClassName, String methodName) {
        return ownerClassName.startsWith(GUAVA_COLLECT_PREFIX + "MultimapBuilder")
                        && (methodName.equals("hashKeys") || methodName.equals("hashSetValues"))
                ? "linkedH" + methodName.substring(1)
                : methodName;
    }

    /// Returns true for a factory whose replacement lacks the second capacity hint.
    public static boolean dropsLastArgument(
            String ownerClassName, String methodName, int parameterCount) {
        return parameterCount == 2
                && methodName.equals("create")
                && ownerClassName.equals(GUAVA_COLLECT_PREFIX + "ArrayListMultimap");
    }
}
