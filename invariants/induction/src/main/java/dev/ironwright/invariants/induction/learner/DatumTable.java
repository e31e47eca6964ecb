package dev.ironwright.invariants.induction.learner;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Gives each value of a model one [Datum].
public final class DatumTable {
    private static final int LEAST_CACHED = -8;

    /// Identifies a value by its parts, because Java's hash codes of small sets and maps collide.
    private record Structure(Class<?> type, List<Datum> parts, List<Datum> keys) {}

    private final Map<Object, Datum> data = new HashMap<>();
    private final Datum[] smallNumbers = new Datum[256];

    public DatumTable() {
        Arrays.setAll(smallNumbers, i -> scalar((long) i + LEAST_CACHED));
    }

    Datum number(long value) {
        long index = value - LEAST_CACHED;
        return index >= 0 && index < smallNumbers.length
                ? smallNumbers[(int) index]
                : scalar(value);
    }

    public Datum of(Object object) {
        return switch (object) {
            case Integer _, Long _, Short _, Byte _ -> number(((Number) object).longValue());
            case HostId _ -> scalar(object);
            case Record _ -> {
                var fields = new ArrayList<Datum>();
                Records.components(object.getClass())
                        .forEach(it ->
                                fields.add(of(Objects.requireNonNull(Records.get(it, object)))));
                yield composite(object, new Structure(object.getClass(), fields, List.of()));
            }
            case Optional<?> optional -> {
                List<Datum> content =
                        optional.isPresent() ? List.of(of(optional.get())) : List.of();
                yield composite(object, new Structure(Optional.class, content, List.of()));
            }
            case List<?> list -> {
                var structure = new Structure(List.class, new ArrayList<>(), new ArrayList<>());
                for (var element : list) {
                    structure.keys.add(number(structure.keys.size()));
                    structure.parts.add(of(element));
                }
                yield composite(object, structure);
            }
            case Set<?> set -> {
                var elements = new ArrayList<Datum>();
                set.forEach(it -> elements.add(of(it)));
                elements.sort(Comparator.comparingInt(Datum::hashCode));
                yield composite(object, new Structure(Set.class, List.of(), elements));
            }
            case Map<?, ?> map -> {
                var entries = new TreeMap<Datum, Datum>(Comparator.comparingInt(Datum::hashCode));
                map.forEach((key, value) -> entries.put(of(key), of(value)));
                yield composite(
                        object,
                        new Structure(
                                Map.class,
                                List.copyOf(entries.values()),
                                List.copyOf(entries.keySet())));
            }
            default -> scalar(object);
        };
    }

    /// Returns a host with the reading of its clock as a further part, so that a tick changes it.
    public Datum withClock(Datum host, long tick) {
        var parts = List.of(host.part(0), host.part(1), number(tick));
        return composite(host.object(), new Structure(At.class, parts, List.of()));
    }

    /// Returns a packet with its position as further parts. It thus changes with its channel, and a
    /// condition on its position depends on no other member of the state.
    ///
    /// @param channel the list of the classes of the messages in its channel
    public Datum withPosition(Datum packet, int position, Datum channel) {
        var parts =
                List.of(packet.part(0), packet.part(1), packet.part(2), number(position), channel);
        return composite(packet.object(), new Structure(Packet.class, parts, List.of()));
    }

    /// Returns a packet without its position.
    public Datum withoutPosition(Datum packet) {
        var parts = List.of(packet.part(0), packet.part(1), packet.part(2));
        return composite(packet.object(), new Structure(Packet.class, parts, List.of()));
    }

    private Datum scalar(Object object) {
        return data.computeIfAbsent(
                object, it -> new Datum(data.size(), it, Datum.NONE, Datum.NONE));
    }

    private Datum composite(Object object, Structure structure) {
        return data.computeIfAbsent(
                structure,
                _ ->
                        new Datum(
                                data.size(),
                                object,
                                structure.parts.toArray(Datum.NONE),
                                structure.keys.toArray(Datum.NONE)));
    }
}
