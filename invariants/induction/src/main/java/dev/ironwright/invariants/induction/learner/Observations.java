package dev.ironwright.invariants.induction.learner;

import dev.ironwright.protocols.HostId;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// The values that one part of the state takes in some samples.
public final class Observations {
    private final Set<Datum> values = new LinkedHashSet<>();
    private final Map<Object, Observations> derived = new HashMap<>();
    private @Nullable Set<String> roles;

    Observations() {}

    /// Returns the members of a sort in these states.
    public static Observations of(Sort sort, List<State> states) {
        var result = new Observations();
        for (var state : states) {
            var members = state.membersOf(sort);
            var previous = state.previousMembersOf(sort);
            for (int i = 0; state.hasChanged(sort) && i < members.length; i++) {
                if (i >= previous.length || !members[i].equals(previous[i])) {
                    result.values.add(members[i]);
                }
            }
        }
        return result;
    }

    public Set<Datum> values() {
        return values;
    }

    public Observations field(int index) {
        return derive(index, it -> List.of(it.part(index)));
    }

    /// Returns the elements of lists and optionals, or the values of maps.
    public Observations parts() {
        return derive("parts", Datum::parts);
    }

    /// Returns the indices of lists, the elements of sets, or the keys of maps.
    public Observations keys() {
        return derive("keys", Datum::keys);
    }

    public Observations instancesOf(Class<?> type) {
        return derive(type, it -> type.isInstance(it.object()) ? List.of(it) : List.of());
    }

    /// Returns the roles of the values that are host ids.
    Set<String> roles() {
        if (roles == null) {
            roles = new HashSet<>();
            for (var value : values) {
                if (value.object() instanceof HostId host) {
                    roles.add(host.role());
                }
            }
        }
        return roles;
    }

    private Observations derive(Object key, Function<Datum, List<Datum>> selection) {
        return derived.computeIfAbsent(
                key,
                _ -> {
                    var result = new Observations();
                    values.forEach(it -> result.values.addAll(selection.apply(it)));
                    return result;
                });
    }
}
