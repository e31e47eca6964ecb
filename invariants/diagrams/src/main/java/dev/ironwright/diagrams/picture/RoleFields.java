package dev.ironwright.diagrams.picture;

import dev.ironwright.protocols.Colour;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.overview.ViewField;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Guesses the role and view of a host from its fields, where no picture shows them.
///
/// The role consists of the enum fields, sealed cases and flags that are named like a role. Without
/// any, it consists of the enum fields and sealed cases that change in the execution, or else of
/// the flags that change.
final class RoleFields {
    private static final int MAX_FIELDS = 2;
    private static final int MAX_VIEW_DEPTH = 2;

    /// The name under which the case of the whole state is listed.
    private static final String WHOLE_STATE = "state";

    private static final Pattern ROLE_FIELD = Pattern.compile("role|status|phase|mode|state|part");
    private static final Pattern LEADING_ROLE =
            Pattern.compile("(?i)(is)?(leader|leading|leads|primary|master)");
    private static final List<Colour> OTHER_COLOURS =
            List.of(Colour.GRAY, Colour.YELLOW, Colour.GREEN, Colour.PURPLE, Colour.TEAL);

    private final List<String> fieldNames;

    /// The other roles in the order of their first appearance, which selects their colours.
    private final List<String> otherRoles = new ArrayList<>();

    /// @param histories the successive states of each host of one kind
    RoleFields(List<List<Object>> histories) {
        var names = new LinkedHashSet<String>();
        var flags = new HashSet<String>();
        var changing = new HashSet<String>();
        for (var history : histories) {
            var initial = choicesOf(history.getFirst());
            for (var state : history) {
                choicesOf(state)
                        .forEach((name, value) -> {
                            names.add(name);
                            if (value instanceof Boolean) {
                                flags.add(name);
                            }
                            if (!value.equals(initial.get(name))) {
                                changing.add(name);
                            }
                        });
            }
        }
        var all = List.copyOf(names);
        fieldNames =
                Stream.of(
                                Values.filter(all, RoleFields::isNamedLikeRole),
                                Values.filter(
                                        all, it -> changing.contains(it) && !flags.contains(it)),
                                Values.filter(all, changing::contains))
                        .filter(it -> !it.isEmpty())
                        .limit(1)
                        .flatMap(List::stream)
                        .limit(MAX_FIELDS)
                        .toList();
    }

    private static boolean isNamedLikeRole(String fieldName) {
        return ROLE_FIELD.matcher(fieldName).matches() || LEADING_ROLE.matcher(fieldName).matches();
    }

    /// Returns each flag as a `Boolean`, and each enum constant or sealed case as its name.
    private static Map<String, Object> choicesOf(Object state) {
        var choices = new LinkedHashMap<String, Object>();
        choiceOf(state).ifPresent(it -> choices.put(WHOLE_STATE, it));
        fieldsOf(state)
                .forEach((name, value) -> choiceOf(value).ifPresent(it -> choices.put(name, it)));
        return choices;
    }

    private static Optional<Object> choiceOf(Object value) {
        return switch (value) {
            case Boolean flag -> Optional.of(flag);
            case Enum<?> constant -> Optional.of(constant.name());
            case Record it
                    when Stream.of(it.getClass().getInterfaces()).anyMatch(Class::isSealed) ->
                    Optional.of(it.getClass().getSimpleName());
            default -> Optional.empty();
        };
    }

    /// Returns the fields of a record, and nothing for any other value.
    static Map<String, Object> fieldsOf(Object value) {
        var fields = new LinkedHashMap<String, Object>();
        if (value instanceof Record && !(value instanceof HostId)) {
            for (var component : Records.components(value.getClass())) {
                Optional.ofNullable(Records.get(component, value))
                        .ifPresent(it -> fields.put(component.getName(), it));
            }
        }
        return fields;
    }

    HostRole roleOf(Object state) {
        var choices = choicesOf(state);
        var words =
                fieldNames.stream()
                        .filter(it -> !choices.getOrDefault(it, false).equals(false))
                        .map(it -> choices.get(it) instanceof String constant ? constant : it)
                        .toList();
        var name = String.join(", ", words);
        if (words.stream().anyMatch(LEADING_ROLE.asMatchPredicate())) {
            return new HostRole(name, viewOf(state), Colour.BLUE, true);
        }
        if (!otherRoles.contains(name)) {
            otherRoles.add(name);
        }
        var colour = OTHER_COLOURS.get(otherRoles.indexOf(name) % OTHER_COLOURS.size());
        return new HostRole(name, viewOf(state), name.isEmpty() ? Colour.GRAY : colour, false);
    }

    /// Returns the outermost field that is named like a view, with its value, or an empty string.
    static String viewOf(Object state) {
        var records = List.of(state);
        for (int depth = 0; depth < MAX_VIEW_DEPTH; depth++) {
            var parts = new ArrayList<Object>();
            for (var record : records) {
                for (var field : fieldsOf(record).entrySet()) {
                    var value = field.getValue();
                    if (ViewField.hasUsualName(field.getKey())
                            && (value instanceof Number || value instanceof Record)) {
                        return field.getKey() + " " + ValueText.of(value);
                    }
                    parts.add(value);
                }
            }
            records = parts;
        }
        return "";
    }
}
