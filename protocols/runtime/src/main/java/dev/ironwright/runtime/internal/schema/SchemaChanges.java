package dev.ironwright.runtime.internal.schema;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// The differences between two versions of a schema. Types and members are matched by name.
///
/// All roles count, so that a change is accepted by all servers of a cluster or by none.
public final class SchemaChanges {

    private final Schema from;
    private final Schema to;
    private final Set<String> accepted = new LinkedHashSet<>();
    private final Set<String> rejected = new LinkedHashSet<>();
    private boolean movesBytes;

    public SchemaChanges(Schema from, Schema to) {
        this.from = from;
        this.to = to;
        for (var key : from.entries().keySet()) {
            var name = Schema.nameOf(key);
            boolean isSame = Objects.equals(from.entries().get(key), to.entries().get(key));
            boolean describesType =
                    !key.startsWith(Schema.REMOVED)
                            && !List.of(Schema.REQUESTS, Schema.REPLIES, Schema.CODE).contains(key);
            if (isSame || !describesType) {
                continue;
            }
            if (to.has(key)) {
                compareMembers(key);
            } else if (key.startsWith(Schema.STATE)) {
                rejected.add("the role %s was removed or renamed".formatted(name));
            } else {
                // A type that is gone altogether is reported where it was used.
                to.keyOf(name).ifPresent(other -> rejected.add(key + " has changed to " + other));
            }
        }
    }

    /// Describes the changes that a [Converter] makes.
    public List<String> accepted() {
        return List.copyOf(accepted);
    }

    /// Describes the changes that prevent a conversion.
    public List<String> rejected() {
        return List.copyOf(rejected);
    }

    public boolean isEmpty() {
        return accepted.isEmpty() && rejected.isEmpty();
    }

    /// Returns whether the new codec might misread a message or argument that the old one wrote.
    boolean movesBytes() {
        return movesBytes;
    }

    private void compareMembers(String key) {
        var oldNames = from.memberNames(key);
        var newNames = to.memberNames(key);
        for (var name : oldNames) {
            if (newNames.contains(name)) {
                continue;
            }
            if (Schema.hasFields(key) && to.members(Schema.REMOVED + key).contains(name)) {
                accepted.add(describe(key, name) + " is removed, with its stored values");
            } else {
                rejected.add(describe(key, name) + " was removed or renamed");
            }
        }
        if (Schema.hasFields(key)) {
            to.fields(key).forEach(field -> compareField(key, field));
        } else {
            newNames.stream()
                    .filter(name -> !oldNames.contains(name))
                    .forEach(name -> accepted.add(describe(key, name) + " is new"));
        }
        var keptNames = newNames.stream().filter(oldNames::contains).toList();
        if (keptNames.size() == oldNames.size() && !keptNames.equals(oldNames)) {
            var members = key.equals(Schema.MESSAGES) ? key : "members of " + typeName(key);
            accepted.add("the %s are reordered".formatted(members));
        }
        movesBytes |= Collections.indexOfSubList(to.encodings(key), from.encodings(key)) != 0;
    }

    private void compareField(String key, Schema.Field field) {
        var subject = describe(key, field.name());
        int oldIndex = from.memberNames(key).indexOf(field.name());
        if (oldIndex >= 0) {
            var old = from.fields(key).get(oldIndex);
            if (!old.type().equals(field.type())) {
                var change =
                        "%s has changed from %s to %s".formatted(subject, old.type(), field.type());
                (BuiltInType.widens(old.type(), field.type()) ? accepted : rejected).add(change);
            } else if (old.isAdded() != field.isAdded()) {
                accepted.add(
                        subject + (field.isAdded() ? " is now @Added" : " is no longer @Added"));
            }
        } else if (key.startsWith(Schema.STATE) && field.defaultText().isEmpty()) {
            accepted.add(subject + " is new, with its value in the initial state");
        } else {
            movesBytes |= key.startsWith(Schema.RECORD) && !field.isAdded();
            try {
                var _ = DefaultValues.of(to, field);
                var value = field.defaultText().map("with the default \"%s\""::formatted);
                accepted.add(subject + " is new, " + value.orElse("and empty"));
            } catch (IllegalArgumentException e) {
                rejected.add(subject + " is new, and " + e.getMessage());
            }
        }
    }

    private String describe(String key, String member) {
        if (Schema.hasFields(key) || key.startsWith(Schema.ENUM)) {
            return typeName(key) + "." + member;
        }
        boolean isSameMessageChange =
                from.members(Schema.MESSAGES).contains(member)
                        != to.members(Schema.MESSAGES).contains(member);
        return isSameMessageChange
                ? "the message " + member
                : "the case %s of %s".formatted(member, typeName(key));
    }

    /// A role is named after its state's type, with a lowercase initial.
    private static String typeName(String key) {
        var name = Schema.nameOf(key);
        return key.startsWith(Schema.STATE)
                ? Character.toUpperCase(name.charAt(0)) + name.substring(1)
                : name;
    }
}
