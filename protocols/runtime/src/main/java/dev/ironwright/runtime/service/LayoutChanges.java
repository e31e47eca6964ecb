package dev.ironwright.runtime.service;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;

import dev.ironwright.runtime.internal.schema.BuiltInType;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The components whose stored values a new version of a machine would read as another type.
///
/// JSON has no names of records, so types are paired both by name and by where they are used.
final class LayoutChanges {

    private static final List<String> INTEGERS = List.of("byte", "short", "int", "long");

    private record Change(
            StateLayout.Member from, StateLayout.Member to, String oldType, String newType) {

        /// Bytes are stored in Base64, so their text reads as another value without an error.
        boolean keepsText() {
            return !oldType.contains("byte[]") && !newType.contains("byte[]");
        }

        boolean losesOptional() {
            return oldType.split("optional<", -1).length > newType.split("optional<", -1).length;
        }

        @Override
        public String toString() {
            return "%s has changed from %s to %s"
                    .formatted(to, shortName(oldType), shortName(newType));
        }

        private static String shortName(String type) {
            return type.replaceAll("(record|sealed) ([^<>,]*[.$])?", "");
        }
    }

    private final StateLayout from;
    private final StateLayout to;
    private final List<Change> changes = new ArrayList<>();
    private final Set<List<String>> pairedTypes = new HashSet<>();

    LayoutChanges(StateLayout from, StateLayout to) {
        this.from = from;
        this.to = to;
        pair(from.root(), to.root());
        to.entries().keySet().stream()
                .filter(it -> StateLayout.isDeclared(it) && from.entries().containsKey(it))
                .forEach(it -> pair(it, it));
    }

    private void pair(String oldType, String newType) {
        if (!pairedTypes.add(List.of(oldType, newType))) {
            return;
        }
        var newMembers = to.members(newType);
        from.members(oldType)
                .forEach((name, oldMember) -> {
                    var newMember = newMembers.get(name);
                    if (newMember != null && !keepsMeaning(oldMember, newMember)) {
                        var source = new StateLayout.Member(oldType, name);
                        changes.add(
                                new Change(
                                        source,
                                        new StateLayout.Member(newType, name),
                                        oldMember,
                                        newMember));
                    }
                });
    }

    /// Returns whether a value of the old type is the same as one of the new type, apart from the
    /// members of the declared types in them.
    private boolean keepsMeaning(String oldType, String newType) {
        var stored = BuiltInType.parse(oldType);
        var read = BuiltInType.parse(newType);
        if (read.isOptional() && !stored.isOptional()) {
            return keepsMeaning(oldType, read.arguments().getFirst());
        }
        if (StateLayout.isDeclared(oldType) && StateLayout.isDeclared(newType)) {
            pair(oldType, newType);
            return oldType.charAt(0) == newType.charAt(0);
        }
        int oldWidth = INTEGERS.indexOf(oldType);
        boolean isSame =
                stored.name().equals(read.name())
                        || (oldWidth >= 0 && oldWidth < INTEGERS.indexOf(newType));
        // Even a changed container pairs the types in it.
        for (int i = 0; i < Math.min(stored.arguments().size(), read.arguments().size()); i++) {
            isSame &= keepsMeaning(stored.arguments().get(i), read.arguments().get(i));
        }
        return isSame;
    }

    /// Checks that a migration has converted the values of each changed component.
    ///
    /// @param isNewVersion whether the machine's author has increased its [StateVersion], and so
    ///     vouches for values that need no conversion
    /// @throws IllegalArgumentException if it has not
    void requireMigrated(String saved, String migrated, boolean isNewVersion) {
        if (changes.isEmpty()) {
            return;
        }
        var oldValues =
                from.valuesOf(
                        changes.stream().map(Change::from).collect(Collectors.toSet()), saved);
        var newValues =
                to.valuesOf(changes.stream().map(Change::to).collect(Collectors.toSet()), migrated);
        for (var change : changes) {
            var values = newValues.getOrDefault(change.to, List.of());
            if (change.losesOptional() && values.stream().anyMatch(LayoutChanges::hasNull)) {
                throw new IllegalArgumentException(change + ", but a stored value is empty");
            }
            // Unlike equals(), the text distinguishes numbers that round to the same double.
            boolean isConverted =
                    !values.toString().equals(String.valueOf(oldValues.get(change.from)));
            if (!values.isEmpty() && !isConverted && !(isNewVersion && change.keepsText())) {
                throw new IllegalArgumentException(
                        change + ", and its stored values were not converted");
            }
        }
    }

    private static boolean hasNull(JsonElement value) {
        return switch (value) {
            case JsonArray it -> it.asList().stream().anyMatch(LayoutChanges::hasNull);
            case JsonObject it -> it.asMap().containsValue(JsonNull.INSTANCE);
            default -> value.isJsonNull();
        };
    }
}
