package dev.ironwright.explorer.analysis;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.internal.collect.ValueOrder;
import dev.ironwright.protocols.internal.shape.ValueShape;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;

/// Finds the host ids in a search's states and packets that belong to no host.
public final class UnknownHosts {

    /// The number of values that are sampled from each slot, and from the packets.
    private static final int SAMPLE_SIZE = 256;

    private final Set<HostId> hostIds = new HashSet<>();
    private final Set<Object> visitedValues = Sets.newIdentityHashSet();
    private final Deque<Object> pendingValues = new ArrayDeque<>();

    private UnknownHosts() {}

    /// Returns the unknown ids sorted by name. A model without hosts has none, because a
    /// specification may name the hosts of its implementation.
    public static List<HostId> in(Tables tables) {
        if (tables.hosts() == 0) {
            return List.of();
        }
        var finder = new UnknownHosts();
        synchronized (tables) {
            for (int slot = 0; slot <= tables.ghostSlot(); slot++) {
                finder.sample(tables.values(slot).size(), tables.values(slot)::value);
            }
            var packets = new ReachedValues(tables).allSentPackets();
            finder.sample(packets.size(), index -> packets.get(index).message());
        }
        tables.instance().hosts().forEach(finder.hostIds::remove);
        return finder.hostIds.stream().sorted(Comparator.comparing(HostId::toString)).toList();
    }

    private void sample(int count, IntFunction<Object> values) {
        for (int index = 0; index < count; index += Math.ceilDiv(count, SAMPLE_SIZE)) {
            add(values.apply(index));
        }
        while (!pendingValues.isEmpty()) {
            addContents(pendingValues.remove());
        }
    }

    private void add(@Nullable Object value) {
        if (value != null
                && !(value instanceof Number || value instanceof String || value instanceof Enum<?>)
                && visitedValues.add(value)) {
            pendingValues.add(value);
        }
    }

    private void addContents(Object value) {
        var shape = ValueShape.of(value);
        switch (value) {
            case HostId id -> hostIds.add(id);
            case Record _ -> addFields(value);
            case Object _ when shape != ValueShape.ATOM -> shape.children(value).forEach(this::add);
            case Collection<?> queue -> queue.forEach(this::add);
            case Map.Entry<?, ?> entry -> {
                add(entry.getKey());
                add(entry.getValue());
            }

            default -> {
                if (!ModelClassIndex.isKnownLibrary(value.getClass().getName())) {
                    addFields(value);
                }
            }
        }
    }

    private void addFields(Object value) {
        ValueOrder.fields(value.getClass()).forEach(field -> add(ValueOrder.read(field, value)));
    }
}
