package dev.ironwright.reports.flow;

import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.reports.ValueTrees;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/// A part of a host's state, of the shared or ghost variables, or of a packet's message.
///
/// @param owner a host's name, [#SHARED], [#GHOST], or the name of the message's type
/// @param parts the selectors, such as `.log`, `[2]` for an index or a key, and `{a}` in a set
public record ValuePath(String owner, Optional<ValueTree> packet, List<String> parts) {
    public static final String SHARED = "shared";
    public static final String GHOST = "ghost";

    public ValuePath {
        parts = List.copyOf(parts);
    }

    public static ValuePath of(String owner, String... parts) {
        return new ValuePath(owner, Optional.empty(), List.of(parts));
    }

    public static ValuePath of(Packet<?> packet) {
        var name = packet.message().getClass().getSimpleName();
        return new ValuePath(name, Optional.of(ValueTrees.of(packet)), List.of());
    }

    /// Returns the path of each ghost that the ghost variables hold, in order.
    public static List<ValuePath> ofGhosts(Object ghostVariables) {
        return ghostVariables instanceof Ghosts
                ? partsOf(ghostVariables).keySet().stream().map(it -> of(GHOST, it)).toList()
                : List.of(of(GHOST));
    }

    public ValuePath with(String part) {
        return new ValuePath(owner, packet, Values.append(parts, part));
    }

    /// Returns the path of a containing value, which has only the first parts.
    public ValuePath prefix(int partCount) {
        return new ValuePath(owner, packet, parts.subList(0, partCount));
    }

    /// Returns the part of the owner's value, if it exists.
    public Optional<Object> select(Object ownerValue) {
        var value = Optional.of(ownerValue);
        for (var part : parts) {
            value = value.map(it -> partsOf(it).get(part));
        }
        return value;
    }

    /// Returns the parts of a value by their selectors. An `Optional` has those of its content.
    public static Map<String, Object> partsOf(Object value) {
        var parts = new LinkedHashMap<String, Object>();
        BiConsumer<String, @Nullable Object> add =
                (selector, part) -> {
                    if (part != null) {
                        parts.put(selector, part);
                    }
                };
        switch (value) {
            case HostId _ -> {}
            case Ghosts ghosts -> ghosts.byName().forEach((name, it) -> add.accept("." + name, it));
            case Optional<?> optional -> optional.ifPresent(it -> parts.putAll(partsOf(it)));
            case Record record ->
                    Records.components(record.getClass())
                            .forEach(it -> add.accept("." + it.getName(), Records.get(it, record)));
            case Set<?> set -> set.forEach(it -> add.accept("{" + ValueText.of(it) + "}", it));
            case Collection<?> list -> {
                int index = 0;
                for (var element : list) {
                    add.accept(selectorOf(index++), element);
                }
            }
            case Map<?, ?> map -> map.forEach((key, it) -> add.accept(selectorOf(key), it));
            default -> {}
        }
        return parts;
    }

    static String selectorOf(@Nullable Object key) {
        return "[" + ValueText.of(key) + "]";
    }

    @Override
    public String toString() {
        return owner + String.join("", parts);
    }
}
