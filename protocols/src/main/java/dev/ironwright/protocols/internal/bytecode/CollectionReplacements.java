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

    private static final String GUAVA = "com.google.common.collect.";
    private static final String COLLECTORS = "java.util.stream.Collectors";

    /// Classes that are instantiated and extended through a subclass.
    public static final Map<String, Class<?>> SUBCLASSES =
            Map.of(
                    "java.util.HashSet",
                    StableHashSet.class,
                    "java.util.HashMap",
                    StableHashMap.class);

    /// Final classes that are replaced by their insertion-ordered counterparts.
    public static final Map<String, String> TYPES =
            Map.of(
                    GUAVA + "HashMultiset",
                    GUAVA + "LinkedHashMultiset",
                    GUAVA + "HashMultimap",
                    GUAVA + "LinkedHashMultimap",
                    GUAVA + "ArrayListMultimap",
                    GUAVA + "LinkedListMultimap");

    /// A static method with the signature of the method that it replaces.
    public record Factory(Class<?> owner, String name) {}

    private CollectionReplacements() {}

    /// Returns the replacement of a static method.
    public static Optional<Factory> factory(String owner, String name, int parameters) {
        var set = new Factory(StableSet.class, name);
        var map = new Factory(StableMap.class, name);
        return Optional.ofNullable(
                switch (owner + "." + name) {
                    case "java.util.Set.copyOf",
                            "java.util.Collections.unmodifiableSet",
                            COLLECTORS + ".toSet",
                            COLLECTORS + ".toUnmodifiableSet",
                            GUAVA + "Sets.newHashSet" ->
                            set;
                    case "java.util.Map.copyOf",
                            "java.util.Map.ofEntries",
                            "java.util.Collections.unmodifiableMap",
                            COLLECTORS + ".toUnmodifiableMap" ->
                            map;
                    case COLLECTORS + ".toMap" -> parameters < 4 ? map : null;
                    case COLLECTORS + ".groupingBy" -> parameters < 3 ? map : null;
                    case "java.util.HashSet.newHashSet",
                            GUAVA + "Sets.newHashSetWithExpectedSize" ->
                            new Factory(StableHashSet.class, "create");
                    case "java.util.HashMap.newHashMap",
                            GUAVA + "Maps.newHashMap",
                            GUAVA + "Maps.newHashMapWithExpectedSize" ->
                            new Factory(StableHashMap.class, "create");
                    default -> null;
                });
    }

    /// Returns the method that orders the result of `Set.of` or `Map.of`, if the result can have
    /// several elements.
    public static Optional<Factory> wrapper(
            String owner, String name, int parameters, boolean varargs) {
        return Optional.ofNullable(
                switch (owner + "." + name) {
                    case "java.util.Set.of" ->
                            varargs || parameters > 1
                                    ? new Factory(StableSet.class, "ordered")
                                    : null;
                    case "java.util.Map.of" ->
                            parameters > 2 ? new Factory(StableMap.class, "ordered") : null;
                    default -> null;
                });
    }

    /// Returns the replacement of the target of a method reference.
    public static Optional<Factory> reference(
            String owner, String name, int parameters, boolean varargs) {
        if (name.equals("<init>")) {
            return Optional.ofNullable(SUBCLASSES.get(owner))
                    .map(type -> new Factory(type, "create"));
        }
        return wrapper(owner, name, parameters, varargs)
                .filter(_ -> parameters <= 2)
                .map(wrapper -> new Factory(wrapper.owner(), name))
                .or(() -> factory(owner, name, parameters));
    }

    /// Returns the method to call on the same class, which is usually the given one.
    public static String renamed(String owner, String name) {
        return owner.startsWith(GUAVA + "MultimapBuilder")
                        && (name.equals("hashKeys") || name.equals("hashSetValues"))
                ? "linkedH" + name.substring(1)
                : name;
    }

    /// Returns true for a factory whose replacement lacks the second capacity hint.
    public static boolean dropsLastArgument(String owner, String name, int parameters) {
        return parameters == 2
                && name.equals("create")
                && owner.equals(GUAVA + "ArrayListMultimap");
    }
}
