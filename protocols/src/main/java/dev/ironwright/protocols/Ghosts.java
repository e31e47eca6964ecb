package dev.ironwright.protocols;

import com.google.common.reflect.TypeToken;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/// The ghost variables of a model that declares several ghosts. They form one part of the state,
/// and a single ghost is stored without this wrapper. The static methods accept both forms.
///
/// For internal use; this class is not public API.
///
/// @param all the ghosts, in the order of their declarations
public record Ghosts(List<Ghost<?>> all) implements Ghost<Ghosts> {

    private static final ClassValue<Class<?>> OBSERVED_STATES =
            new ClassValue<>() {
                @Override
                protected Class<?> computeValue(Class<?> type) {
                    var state = HostGhost.class.getTypeParameters()[1];
                    return TypeToken.of(type).resolveType(state).getRawType();
                }
            };

    public Ghosts {
        all = List.copyOf(all);
    }

    /// Returns the value that holds these ghosts, if there are any.
    public static Optional<Ghost<?>> of(List<Ghost<?>> ghosts) {
        return ghosts.size() > 1 ? Optional.of(new Ghosts(ghosts)) : ghosts.stream().findFirst();
    }

    /// Returns the ghosts that a value holds.
    public static List<Ghost<?>> in(Object value) {
        return value instanceof Ghosts(var all) ? all : List.of((Ghost<?>) value);
    }

    /// Returns the ghost of this type if the value holds several, and otherwise the value itself.
    public static Object select(Object value, Class<?> type) {
        if (!(value instanceof Ghosts(var all))) {
            return value;
        }
        for (var ghost : all) {
            if (type.isInstance(ghost)) {
                return ghost;
            }
        }
        throw new IllegalArgumentException("no ghost is a " + type.getSimpleName() + ": " + all);
    }

    /// Returns the type of the host states that ghosts of this class read, if they read any.
    public static Optional<Class<?>> observedState(Class<?> ghostClass) {
        return HostGhost.class.isAssignableFrom(ghostClass)
                ? Optional.of(OBSERVED_STATES.get(ghostClass))
                : Optional.empty();
    }

    /// Returns whether a ghost reads the state of the acting host.
    public static boolean readHostState(Setup setup) {
        return setup.ghosts().stream().anyMatch(HostGhost.class::isInstance);
    }

    /// Updates each ghost of a value.
    ///
    /// @param update receives a ghost's initial and current values, and returns its next one
    public static Ghost<?> map(Object initial, Object current, BinaryOperator<Ghost<?>> update) {
        if (!(current instanceof Ghosts(var all))) {
            return update.apply((Ghost<?>) initial, (Ghost<?>) current);
        }
        var next = new ArrayList<Ghost<?>>(all.size());
        for (int i = 0; i < all.size(); i++) {
            next.add(update.apply(in(initial).get(i), all.get(i)));
        }
        return new Ghosts(next);
    }

    /// Returns the ghost variables after a step. The initial value of each ghost decides whether
    /// it sees the step.
    public static Ghost<?> updated(Object initial, Object current, HostStep step, Change<?> host) {
        return map(
                initial,
                current,
                (first, ghost) -> first.sees(step) ? observe(ghost, step, host) : ghost);
    }

    /// Returns one ghost after a step that it sees.
    @SuppressWarnings({"unchecked", "rawtypes"})
    public static Ghost<?> observe(Ghost<?> ghost, HostStep step, Change<?> host) {
        return ghost instanceof HostGhost reader
                        && OBSERVED_STATES.get(ghost.getClass()).isInstance(host.before())
                ? reader.after(step, host)
                : ghost.after(step);
    }

    /// Returns the ghost of this type.
    public <G> G get(Class<G> type) {
        return type.cast(select(this, type));
    }

    /// Returns the ghosts by the names of their classes, with a lowercase first letter.
    public Map<String, Ghost<?>> byName() {
        var ghosts = new LinkedHashMap<String, Ghost<?>>();
        for (var ghost : all) {
            var name = Setup.Role.nameOf(ghost.getClass());
            ghosts.put(ghosts.containsKey(name) ? name + ghosts.size() : name, ghost);
        }
        return ghosts;
    }

    /// Always throws, because an update needs the initial values; see [#updated].
    @Override
    public Ghosts after(HostStep step) {
        throw new UnsupportedOperationException("several ghosts are updated one by one");
    }
}
