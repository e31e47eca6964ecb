package dev.ironwright.runtime.internal.schema;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// Decides whether two schemas differ only in names, so that data can be read by position. Types
/// are paired by where they are used, so the members of a renamed type are compared too.
final class Renaming {

    private final Schema from;
    private final Schema to;
    private final Set<List<String>> pairedKeys = new HashSet<>();

    private Renaming(Schema from, Schema to) {
        this.from = from;
        this.to = to;
    }

    static boolean isBetween(Schema from, Schema to) {
        var renaming = new Renaming(from, to);
        return from.entries().keySet().stream()
                .filter(key -> key.startsWith(Schema.STATE) || key.equals(Schema.MESSAGES))
                .allMatch(key -> to.has(key) && renaming.haveSameShape(key, key));
    }

    private boolean haveSameShape(String oldKey, String newKey) {
        if (!pairedKeys.add(List.of(oldKey, newKey))) {
            return true;
        }
        var oldNames = from.memberNames(oldKey);
        var newNames = to.memberNames(newKey);
        boolean movesName =
                oldNames.stream()
                        .filter(newNames::contains)
                        .anyMatch(it -> oldNames.indexOf(it) != newNames.indexOf(it));
        boolean removesName =
                oldNames.stream().anyMatch(to.members(Schema.REMOVED + newKey)::contains);
        return kindOf(oldKey).equals(kindOf(newKey))
                && oldNames.size() == newNames.size()
                && !movesName
                && !removesName
                && addedMaps(from, oldKey).equals(addedMaps(to, newKey))
                && haveSameShapes(partTypes(from, oldKey), partTypes(to, newKey));
    }

    private boolean haveSameShapes(List<String> oldTypes, List<String> newTypes) {
        return oldTypes.size() == newTypes.size()
                && IntStream.range(0, oldTypes.size())
                        .allMatch(i -> isRenamed(oldTypes.get(i), newTypes.get(i)));
    }

    private boolean isRenamed(String oldType, String newType) {
        var oldKey = from.keyOf(oldType);
        var newKey = to.keyOf(newType);
        if (oldKey.isPresent() || newKey.isPresent()) {
            return oldKey.isPresent()
                    && newKey.isPresent()
                    && haveSameShape(oldKey.get(), newKey.get());
        }
        var oldBuiltIn = BuiltInType.parse(oldType);
        var newBuiltIn = BuiltInType.parse(newType);
        boolean areBothText = oldBuiltIn.savesItself() && newBuiltIn.savesItself();
        return (areBothText || oldBuiltIn.name().equals(newBuiltIn.name()))
                && haveSameShapes(oldBuiltIn.arguments(), newBuiltIn.arguments());
    }

    private static String kindOf(String key) {
        return key.split(" ", 2)[0];
    }

    private static List<Boolean> addedMaps(Schema schema, String key) {
        return Schema.hasFields(key)
                ? schema.fields(key).stream().map(Schema.Field::isAdded).toList()
                : List.of();
    }

    private static List<String> partTypes(Schema schema, String key) {
        if (Schema.hasFields(key)) {
            return schema.fields(key).stream().map(Schema.Field::type).toList();
        }
        return key.startsWith(Schema.ENUM) ? List.of() : schema.members(key);
    }
}
