package dev.ironwright.runtime.service;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;

import dev.ironwright.runtime.internal.json.JsonTypes;
import dev.ironwright.runtime.internal.json.RecordType;
import dev.ironwright.runtime.internal.json.SealedType;
import dev.ironwright.runtime.internal.schema.BuiltInType;

import java.io.StringReader;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The types of a machine's state, as far as they determine the meaning of its JSON:
///
/// ```
/// state = record shop.Shop
/// record shop.Shop = orders:map<String,record shop.Order>
/// record shop.Order = total:long; status:sealed shop.Status; size:enum
/// sealed shop.Status = Open:record shop.Open
/// ```
///
/// Data directories store these entries, so their syntax is a released format.
record StateLayout(Map<String, String> entries) {

    private static final String ROOT = "state";
    private static final String RECORD = "record ";
    private static final String SEALED = "sealed ";
    private static final String SEPARATOR = "; ";

    /// A component or a case of a declared type.
    record Member(String owner, String name) {
        @Override
        public String toString() {
            return owner.replaceFirst(".*[ .$]", "") + "." + name;
        }
    }

    static StateLayout of(Type stateType) {
        var entries = new TreeMap<String, String>();
        entries.put(ROOT, describe(stateType, entries));
        return new StateLayout(entries);
    }

    private static String describe(Type type, Map<String, String> entries) {
        var raw = JsonTypes.rawClass(type);
        if (type instanceof ParameterizedType container) {
            return Stream.of(container.getActualTypeArguments())
                    .map(it -> describe(it, entries))
                    .collect(Collectors.joining(",", containerName(raw) + "<", ">"));
        }
        if (!raw.isRecord() && !raw.isInterface()) {
            return raw.isEnum()
                    ? "enum"
                    : MethodType.methodType(raw).unwrap().returnType().getSimpleName();
        }
        var key = (raw.isRecord() ? RECORD : SEALED) + raw.getName();
        if (entries.putIfAbsent(key, "") == null) {
            var members = new ArrayList<String>();
            if (raw.isRecord()) {
                RecordType.of(raw)
                        .components()
                        .forEach(it -> members.add(it.name() + ":" + describe(it.type(), entries)));
            } else {
                SealedType.of(raw)
                        .cases()
                        .forEach((name, it) -> members.add(name + ":" + describe(it, entries)));
            }
            entries.put(key, String.join(SEPARATOR, members));
        }
        return key;
    }

    /// A sorted container differs from the others, because reading it changes the order.
    private static String containerName(Class<?> raw) {
        if (Map.class.isAssignableFrom(raw)) {
            return SortedMap.class.isAssignableFrom(raw) ? "sortedMap" : "map";
        }
        if (Set.class.isAssignableFrom(raw)) {
            return SortedSet.class.isAssignableFrom(raw) ? "sortedSet" : "set";
        }
        return raw == Optional.class ? "optional" : "list";
    }

    /// Returns whether the types are known. Releases before 0.4.0 stored none.
    boolean isKnown() {
        return entries.containsKey(ROOT);
    }

    String root() {
        return Objects.requireNonNull(entries.get(ROOT));
    }

    static boolean isDeclared(String type) {
        return type.startsWith(RECORD) || type.startsWith(SEALED);
    }

    /// Returns the type of each member of a declared type.
    Map<String, String> members(String type) {
        var members = new LinkedHashMap<String, String>();
        for (var member : entries.getOrDefault(type, "").split(SEPARATOR, -1)) {
            int colon = member.indexOf(':');
            if (colon > 0) {
                members.put(member.substring(0, colon), member.substring(colon + 1));
            }
        }
        return members;
    }

    /// Returns the values that some members have anywhere in a state, except for empty collections.
    Map<Member, List<JsonElement>> valuesOf(Set<Member> wanted, String json) {
        var values = new HashMap<Member, List<JsonElement>>();
        var reader = new JsonReader(new StringReader(json));
        reader.setNestingLimit(Integer.MAX_VALUE);
        var membersByType = new HashMap<String, Map<String, String>>();
        var pending = new ArrayDeque<>(List.of(Map.entry(root(), JsonParser.parseReader(reader))));
        while (!pending.isEmpty()) {
            var type = pending.element().getKey();
            var value = pending.remove().getValue();
            if (!isDeclared(type)) {
                addParts(BuiltInType.parse(type), value, pending);
            } else if (value instanceof JsonObject object) {
                membersByType
                        .computeIfAbsent(type, this::members)
                        .forEach((name, memberType) -> {
                            var part = object.get(name);
                            if (part != null) {
                                pending.add(Map.entry(memberType, part));
                                var member = new Member(type, name);
                                if (wanted.contains(member) && !isEmptyCollection(part)) {
                                    values.computeIfAbsent(member, _ -> new ArrayList<>())
                                            .add(part);
                                }
                            }
                        });
            }
        }
        return values;
    }

    private static boolean isEmptyCollection(JsonElement value) {
        return (value instanceof JsonArray array && array.isEmpty())
                || (value instanceof JsonObject object && object.isEmpty());
    }

    private static void addParts(
            BuiltInType type, JsonElement value, Collection<Map.Entry<String, JsonElement>> parts) {
        var arguments = type.arguments();
        if (arguments.isEmpty()) {
            return;
        }
        if (type.isOptional()) {
            parts.add(Map.entry(arguments.getFirst(), value));
        } else if (value instanceof JsonObject map) {
            map.asMap().values().forEach(it -> parts.add(Map.entry(arguments.getLast(), it)));
        } else if (value instanceof JsonArray array) {
            for (var element : array) {
                if (arguments.size() == 2
                        && element instanceof JsonArray pair
                        && pair.size() == 2) {
                    parts.add(Map.entry(arguments.getFirst(), pair.get(0)));
                    parts.add(Map.entry(arguments.getLast(), pair.get(1)));
                } else {
                    parts.add(Map.entry(arguments.getFirst(), element));
                }
            }
        }
    }
}
