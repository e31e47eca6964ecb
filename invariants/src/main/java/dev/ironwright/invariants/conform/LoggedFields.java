package dev.ironwright.invariants.conform;

import dev.ironwright.protocols.model.Records;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// The part of a host's state that a log line determines.
///
/// @param values the logged values, by field name
/// @param unchanged the fields that must keep their values
record LoggedFields(Map<String, Object> values, Set<String> unchanged) {

    /// The name under which a state is compared as a whole, such as an enum constant.
    static final String WHOLE_STATE = "the state";

    /// Describes the first field in which a step of the model contradicts the line.
    Optional<String> difference(Object before, Object after) {
        var difference = difference(WHOLE_STATE, before, after);
        if (after instanceof Record && before.getClass() == after.getClass()) {
            for (var field : Records.components(after.getClass())) {
                if (difference.isEmpty()) {
                    difference =
                            difference(
                                    field.getName(),
                                    Records.get(field, before),
                                    Records.get(field, after));
                }
            }
        }
        return difference;
    }

    private Optional<String> difference(String name, Object before, Object after) {
        boolean isImplied = unchanged.contains(name) && !Objects.equals(before, after);
        var logged = isImplied ? before : values.get(name);
        return logged == null || logged.equals(after)
                ? Optional.empty()
                : Optional.of(
                        "%s is %s in the model, and %s in the host%s"
                                .formatted(
                                        name,
                                        after,
                                        logged,
                                        isImplied ? " (\"changed\" does not list it)" : ""));
    }

    /// Returns the state with the logged values, for display.
    Object appliedTo(Object state) {
        if (values.containsKey(WHOLE_STATE) || !(state instanceof Record)) {
            return values.getOrDefault(WHOLE_STATE, state);
        }
        try {
            return Records.construct(
                    state.getClass(),
                    Records.components(state.getClass()).stream()
                            .map(field ->
                                    values.getOrDefault(field.getName(), Records.get(field, state)))
                            .toArray());
        } catch (IllegalArgumentException _) {
            return state;
        }
    }
}
