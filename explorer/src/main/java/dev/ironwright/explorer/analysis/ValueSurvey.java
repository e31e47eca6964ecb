package dev.ironwright.explorer.analysis;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.StrayValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.internal.collect.ValueOrder;
import dev.ironwright.protocols.internal.shape.ValueShape;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;

/// Finds the [StrayValues] in a search's states and packets.
public final class ValueSurvey {

    /// The number of values that are sampled from each slot, and from the packets.
    private static final int SAMPLE_SIZE = 256;

    /// A declared domain is often exceeded by a few values only, which a small sample would miss.
    private static final int SAMPLE_SIZE_WITH_DOMAINS = 1 << 15;

    private final Set<HostId> hostIds = new HashSet<>();
    private final Set<Object> visitedValues = Sets.newIdentityHashSet();
    private final Deque<Object> pendingValues = new ArrayDeque<>();
    private final DomainExcesses excesses;

    private ValueSurvey(Instance instance) {
        excesses = new DomainExcesses(instance.domains());
    }

    /// A model without hosts has no unknown ones, because a specification may name the hosts of its
    /// implementation.
    public static StrayValues of(Tables tables) {
        var survey = new ValueSurvey(tables.instance());
        synchronized (tables) {
            survey.sample(tables, SAMPLE_SIZE);
            if (survey.excesses.hasAnnotations()) {
                survey.sample(tables, SAMPLE_SIZE_WITH_DOMAINS);
            }
        }
        var unknownHosts =
                survey.hostIds.stream()
                        .filter(it -> tables.hosts() > 0 && !tables.instance().hosts().contains(it))
                        .sorted(Comparator.comparing(HostId::toString))
                        .toList();
        return new StrayValues(unknownHosts, survey.excesses.found());
    }

    private void sample(Tables tables, int size) {
        for (int slot = 0; slot <= tables.ghostSlot(); slot++) {
            sample(tables.values(slot).size(), size, tables.values(slot)::value);
        }
        var packets = new ReachedValues(tables).allSentPackets();
        sample(packets.size(), size, index -> packets.get(index).message());
    }

    private void sample(int count, int size, IntFunction<Object> values) {
        for (int index = 0; index < count; index += Math.ceilDiv(count, size)) {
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
            case Record record -> {
                excesses.add(record);
                addFields(value);
            }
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
