package dev.ironwright.runtime.internal.json;

import dev.ironwright.runtime.internal.machine.Fields;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The cases of a user's sealed interface, by their simple names.
public record SealedType(Map<String, Class<?>> cases) {

    private static final ClassValue<SealedType> BY_CLASS = Fields.cachedByClass(SealedType::read);

    public static SealedType of(Class<?> type) {
        return BY_CLASS.get(type);
    }

    private static SealedType read(Class<?> type) {
        var cases = new TreeMap<String, Class<?>>();
        for (var subtype : type.getPermittedSubclasses()) {
            boolean hasCases = subtype.isInterface() && subtype.isSealed();
            for (var next : hasCases ? of(subtype).cases.values() : List.<Class<?>>of(subtype)) {
                var previous = cases.put(next.getSimpleName(), next);
                if (previous != null && previous != next) {
                    throw new IllegalArgumentException(
                            "%s has two cases named %s; rename one"
                                    .formatted(type.getSimpleName(), next.getSimpleName()));
                }
            }
        }
        return new SealedType(cases);
    }
}
