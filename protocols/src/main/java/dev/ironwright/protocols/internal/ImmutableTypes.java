package dev.ironwright.protocols.internal;

import com.google.common.collect.Multimap;
import com.google.common.collect.Table;
import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.internal.collect.CompactMap;
import dev.ironwright.protocols.internal.collect.CompactSet;
import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.protocols.internal.collect.StableSet;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/// Recognizes the container classes that their libraries declare to be immutable.
public final class ImmutableTypes {

    private static final Class<?> KEY_SET_CLASS = Map.of(0, 0).keySet().getClass();
    private static final Class<?> REVERSED_LIST_CLASS =
            List.of(0, 1, 2).reversed().getClass().getNestHost();

    private ImmutableTypes() {}

    /// Returns true for collections, maps, multimaps and tables.
    public static boolean isContainer(Class<?> type) {
        return Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || Multimap.class.isAssignableFrom(type)
                || Table.class.isAssignableFrom(type);
    }

    /// Returns true for the containers of PCollections, and for containers of any library that
    /// have a supertype named `Immutable…` or `Persistent…`.
    public static boolean isImmutableContainer(Class<?> type) {
        return isContainer(type)
                && TypeToken.of(type).getTypes().rawTypes().stream()
                        .anyMatch(supertype ->
                                supertype.getPackageName().equals("org.pcollections")
                                        || supertype.getSimpleName().startsWith("Immutable")
                                        || supertype.getSimpleName().startsWith("Persistent"));
    }

    /// Returns true for the unmodifiable sets and maps that replace those of the JDK.
    public static boolean iteratesInValueOrder(Class<?> type) {
        return type == CompactSet.class
                || type == CompactMap.class
                || type == StableSet.class
                || type == StableMap.class;
    }

    /// Returns true for the class of `Map.of(…).keySet()`. It is the default of
    /// `AbstractMap`, which the JDK's mutable maps override.
    public static boolean isKeySetView(Class<?> type) {
        return type == KEY_SET_CLASS;
    }

    /// Returns true for the classes of `list.reversed()`. Such a view is immutable if its own
    /// `reversed()` is.
    public static boolean isReversedView(Class<?> type) {
        return REVERSED_LIST_CLASS.isAssignableFrom(type);
    }

    /// Returns true for a class that belongs to neither the JDK, Guava nor the modelling API.
    public static boolean isThirdParty(Class<?> type) {
        var name = type.getName();
        return !name.startsWith("java.")
                && !name.startsWith("com.google.common.")
                && !name.startsWith("dev.ironwright.protocols.internal.");
    }
}
