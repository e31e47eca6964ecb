package dev.ironwright.launcher;

import com.google.common.base.Suppliers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Random type declarations that can be edited. A value is a Java expression that follows the
/// edits by name, so it is what a conversion must produce.
final class RandomTypes {

    /// @param values creates a random value of at most the given depth
    private record Type(String name, IntFunction<Supplier<String>> values) {}

    /// @param absent the expression for a value that was created before the field
    private record Field(String annotation, Type type, String name, String absent) {}

    private record RecordType(String name, String parent, List<Field> fields) {}

    /// The annotation, type and resulting value of a new field.
    private static final List<List<String>> NEW_FIELDS =
            List.of(
                    List.of("", "Optional<String>", "Optional.empty()"),
                    List.of("", "Map<String, Long>", "Map.of()"),
                    List.of("", "List<Color>", "List.of()"),
                    List.of("", "@Nullable String", "null"),
                    List.of("-7", "int", "-7"),
                    List.of("2.5", "double", "2.5"),
                    List.of("true", "boolean", "true"),
                    List.of("green", "Color", "Color.GREEN"),
                    List.of("node1", "HostId", "HostId.of(Node.class, 1)"),
                    List.of("9", "Optional<Long>", "Optional.of(9L)"),
                    List.of("3, -1,2", "Set<Integer>", "Set.of(3, -1, 2)"),
                    List.of("Busy", "Status", "new Busy(4, List.of())"),
                    List.of("ä, \\\"}\\n =", "String", "\"ä, \\\"}\\n =\""));

    private final Random random;
    private final List<Type> types = new ArrayList<>();
    private final List<RecordType> records = new ArrayList<>();
    private final List<String> colors = new ArrayList<>(List.of("RED", "GREEN", "BLUE", "GREY"));
    private final List<String> pair = new ArrayList<>(List.of("T first", "int second"));
    private final Type root;
    private int nameCount;

    RandomTypes(Random random) {
        this.random = random;
        scalar("Integer", () -> "" + random.nextInt());
        scalar("Long", () -> random.nextLong() + "L");
        scalar("Short", () -> "(short) " + random.nextInt(999));
        scalar("Boolean", () -> "" + random.nextBoolean());
        scalar("String", () -> '"' + "é".repeat(random.nextInt(3)) + random.nextInt(99) + '"');
        scalar("HostId", () -> "HostId.of(Node.class, %s)".formatted(random.nextInt(2)));
        scalar("Color", () -> "Color." + colors.get(random.nextInt(3)));
        var rootFields = new ArrayList<Field>();
        for (int i = 0; i < 6; i++) {
            var type = i % 2 == 0 ? record("R" + i, "", fields(i)) : sealed("S" + i);
            types.addAll(List.of(type, type));
            rootFields.add(field(container(type)));
            rootFields.add(field(container(type)));
        }
        root = record("Root", "", rootFields);
    }

    private void scalar(String name, Supplier<String> literal) {
        types.add(new Type(name, _ -> Suppliers.ofInstance(literal.get())));
    }

    private Field field(Type type) {
        return new Field("", type, "f" + nameCount++, "");
    }

    private List<Field> fields(int count) {
        return Stream.generate(
                        () -> field(random.nextBoolean() ? pick(types) : container(pick(types))))
                .limit(count)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private Type record(String name, String parent, List<Field> fields) {
        records.add(new RecordType(name, parent, fields));
        return new Type(
                name,
                depth -> {
                    var values = new HashMap<String, Supplier<String>>();
                    fields.forEach(it -> values.put(it.name, it.type.values.apply(depth)));
                    return () ->
                            fields.stream()
                                    .map(it -> values.getOrDefault(it.name, it::absent).get())
                                    .collect(Collectors.joining(", ", "new " + name + "(", ")"));
                });
    }

    /// The last case is recursive.
    private Type sealed(String name) {
        var cases = new ArrayList<Type>();
        var type = new Type(name, depth -> pick(cases).values.apply(depth));
        for (int i = 0; i < 3; i++) {
            cases.add(record(name + "Case" + i, name, fields(i)));
        }
        records.getLast().fields.add(field(collection("List<%s>", "List.<%s>of(%s)", type, 2)));
        return type;
    }

    private Type container(Type element) {
        return switch (random.nextInt(7)) {
            case 0 ->
                    collection("Optional<%s>", "List.<%s>of(%s).stream().findFirst()", element, 1);
            case 1 -> collection("List<%s>", "List.<%s>of(%s)", element, 2);
            case 2 -> collection("Set<%s>", "Set.copyOf(List.<%s>of(%s))", element, 3);
            case 3 -> collection("Map<%1$s, %1$s>", "index(List.<%s>of(%s))", element, 3);
            case 4 -> collection("PVector<%s>", "TreePVector.from(List.<%s>of(%s))", element, 2);
            case 5 -> collection("Extended<%s>", "extended(List.<%s>of(%s))", element, 2);
            default -> collection("Pair<List<%s>>", "pair(List.<%s>of(%s), 5)", element, 1);
        };
    }

    private Type collection(String name, String factory, Type element, int maxSize) {
        return new Type(
                name.formatted(element.name),
                depth -> {
                    int size =
                            depth == 1 ? random.nextInt(maxSize + 1) : Math.min(depth, 1) * maxSize;
                    var values =
                            Stream.generate(() -> element.values.apply(depth - 1))
                                    .limit(size)
                                    .toList();
                    return () ->
                            factory.formatted(
                                    element.name,
                                    values.stream()
                                            .map(Supplier::get)
                                            .collect(Collectors.joining(", ")));
                });
    }

    private <T> T pick(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    /// Returns a value of the record `Root`.
    Supplier<String> value() {
        return root.values.apply(2);
    }

    /// Adds and reorders fields, cases and constants.
    void editCompatibly() {
        for (var record : List.copyOf(records)) {
            for (int i = random.nextInt(3); i > 0; i--) {
                var parts = pick(NEW_FIELDS);
                var annotation =
                        parts.get(0).isEmpty() ? "" : "@Default(\"" + parts.get(0) + "\") ";
                record.fields.add(
                        random.nextInt(record.fields.size() + 1),
                        newField(annotation, parts.get(1), parts.get(2)));
            }
            if (random.nextBoolean()) {
                Collections.shuffle(record.fields, random);
            }
            if (!record.parent.isEmpty() && random.nextInt(3) == 0) {
                records.add(new RecordType("New" + nameCount++, record.parent, new ArrayList<>()));
            }
        }
        colors.add("NEW" + nameCount++);
        Stream.of(colors, records, pair).forEach(list -> Collections.shuffle(list, random));
    }

    private Field newField(String annotation, String type, String value) {
        return new Field(annotation, new Type(type, _ -> () -> value), "f" + nameCount++, value);
    }

    /// Makes one edit that no conversion accepts, and returns the name that it affects.
    String editIncompatibly() {
        var record = pick(records.stream().filter(it -> !it.fields.isEmpty()).toList());
        int index = random.nextInt(record.fields.size());
        var old = record.fields.get(index);
        var added = newField(random.nextBoolean() ? "" : "@Default(\"300\") ", "byte", "0");
        switch (random.nextInt(4)) {
            case 0 -> record.fields.remove(index);
            case 1 -> record.fields.set(index, new Field("", old.type, added.name, ""));
            case 2 -> record.fields.set(index, new Field("", added.type, old.name, ""));
            default -> {
                record.fields.add(index, added);
                return record.name + "." + added.name;
            }
        }
        return record.name + "." + old.name;
    }

    String declarations() {
        var lines = new LinkedHashSet<String>();
        for (var record : records) {
            var fields =
                    record.fields.stream()
                            .map(it -> it.annotation + it.type.name + " " + it.name)
                            .collect(Collectors.joining(", "));
            var parent = record.parent.isEmpty() ? "" : "implements " + record.parent;
            lines.add("record %s(%s) %s {}".formatted(record.name, fields, parent));
            if (!parent.isEmpty()) {
                lines.add("sealed interface %s {}".formatted(record.parent));
            }
        }
        var pairFields = String.join(", ", pair);
        return """
        %s
        enum Color { %s }
        record Pair<T>(%s) {}
        static <T> Pair<T> pair(T first, int second) { return new Pair<>(%s); }
        record Extended<T>(List<T> list, @Added Map<T, T> map) {}
        static <T> Extended<T> extended(List<T> list) { return new Extended<>(list, index(list)); }
        sealed interface Status {}
        record Idle() implements Status {}
        record Busy(@Default("4") int load, List<String> names) implements Status {}
        static <T> Map<T, T> index(List<T> keys) {
            var map = new HashMap<T, T>();
            for (var key : keys) map.put(key, keys.getFirst());
            return Map.copyOf(map);
        }
        """
                .formatted(
                        String.join("\n", lines),
                        String.join(", ", colors),
                        pairFields,
                        pairFields.replaceAll("\\w+ ", ""));
    }
}
