package dev.ironwright.prover.lemmas;

import com.google.common.primitives.Primitives;

import dev.ironwright.invariants.induction.learner.Observations;
import dev.ironwright.invariants.induction.learner.Sort;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.validation.ModelSizes.SizedInstance;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.SealedTypes;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicClocks;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.Value;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The few values that each function and each column of a relation may take in a [Scope]. They
/// are the least of the sampled ones.
final class ScopeDomains {
    /// Stands for the column of a nested collection, which is a different number in each row.
    static final long CONTENT_ID = Long.MAX_VALUE;

    /// The extent of a scope.
    ///
    /// @param width the number of values of an integer
    /// @param length the greatest length of a list
    /// @param isOpen whether to admit all smaller bounds too, and values beyond the sampled ones
    record Extent(int width, int length, boolean isOpen) {}

    /// A clock has more values than a field, so that it can pass the stored deadlines.
    private static final long CLOCK_WIDTHS = 2;

    private static final int MAX_RESULTS = 16;
    private static final List<Long> BOOLEANS = List.of(0L, 1L);

    private final TransitionSystem system;
    private final SizedInstance size;
    private final Extent extent;
    private final boolean isOpen;
    private final Map<String, List<Long>> scalars = new HashMap<>();
    private final Map<String, List<List<Long>>> relations = new HashMap<>();

    ScopeDomains(
            TransitionSystem system,
            SizedInstance size,
            List<Sort> sorts,
            List<State> samples,
            Extent extent) {
        this.extent = extent;
        this.system = system;
        this.size = size;
        isOpen = extent.isOpen;
        for (var sort : sorts) {
            var seen = Observations.of(sort, samples);
            if (sort.isPacket()) {
                addPackets(sort, seen);
            } else {
                add(
                        sort.type(),
                        StatePaths.ofState(sort.type()),
                        sort.isHost() ? seen.field(1) : seen);
            }
            if (sort.hasClock()) {
                scalar(SymbolicClocks.pathOf(sort.roleName()), range(CLOCK_WIDTHS * extent.width));
            }
        }
    }

    private void addPackets(Sort sort, Observations seen) {
        var plainPath = StatePaths.ofPackets(sort.type());
        var path = sort.isQueued() ? StatePaths.queued(plainPath) : plainPath;
        var ends =
                Values.concat(
                        add(HostId.class, path, seen.field(0)),
                        add(HostId.class, path, seen.field(1)));
        var fields = add(sort.type(), StatePaths.field(path, "message"), seen.field(2));
        // The message of a queued packet is a function of its ends and its stamp.
        var stamps = range(extent.length / 2 + 2);
        relations.put(path, Values.concat(ends, sort.isQueued() ? List.of(stamps) : fields));
    }

    /// Returns the domains of a relation's columns after those that identify its owner.
    Optional<List<List<Long>>> columnsOf(String relation) {
        return Optional.ofNullable(relations.get(relation));
    }

    List<Long> valuesOf(String function, List<Long> arguments) {
        if (isUnboundedResult(function)) {
            // A lemma may equate the result with any field.
            var values = scalars.values().stream().flatMap(List::stream);
            return Stream.concat(BOOLEANS.stream(), values)
                    .distinct()
                    .sorted()
                    .limit(MAX_RESULTS)
                    .toList();
        }
        if (!function.startsWith(StatePaths.ofBound(""))) {
            return scalars.getOrDefault(function, BOOLEANS);
        }
        var value =
                size.boundValues().get(UnknownValues.readable(function).replaceFirst("\\..*", ""));
        if (value instanceof List<?> list) {
            if (arguments.isEmpty()) {
                return isOpen ? range(list.size() + 1) : List.of((long) list.size());
            }
            if (list.isEmpty()) {
                return BOOLEANS;
            }
            var element = list.get(Math.clamp(arguments.getFirst(), 0, list.size() - 1));
            return isOpen && element instanceof Number
                    ? Values.concat(List.of(-1L, 0L), Values.map(list, ScopeDomains::numberOf))
                    : List.of(numberOf(element));
        }
        return switch (value) {
            case null -> BOOLEANS;
            case Boolean _ when isOpen -> BOOLEANS;
            case Enum<?> constant when isOpen ->
                    range(constant.getDeclaringClass().getEnumConstants().length);
            case Number number when isOpen ->
                    Values.append(
                            range(Math.min(number.longValue(), extent.width)), number.longValue());
            default -> List.of(numberOf(value));
        };
    }

    /// Returns true for the result of an opaque call, if it is a number, a string or opaque.
    private static boolean isUnboundedResult(String function) {
        return UnknownCalls.callWithResult(function)
                .map(it -> Primitives.unwrap(StatePaths.rawClassOf(it.callee().resultType())))
                .filter(it ->
                        it == int.class
                                || it == long.class
                                || it == String.class
                                || OpaqueTypes.isOpaque(it))
                .isPresent();
    }

    private static long numberOf(Object value) {
        if (value instanceof Boolean truth) {
            return truth ? 1 : 0;
        }
        return OpaqueTypes.isOpaque(value.getClass())
                ? Translation.idOf(value)
                : Value.constant(value).term().value();
    }

    static List<Long> range(long count) {
        return LongStream.range(0, count).boxed().toList();
    }

    /// Records the domains of a value, and returns those of the columns that it takes in a row.
    private List<List<Long>> add(Type type, String path, Observations seen) {
        var raw = Primitives.unwrap(StatePaths.rawClassOf(type));
        var columns = new ArrayList<List<Long>>();
        if (raw == HostId.class) {
            var observed =
                    seen.values().stream()
                            .map(it -> ((HostId) it.object()).role())
                            .distinct()
                            .toList();
            var roles =
                    observed.isEmpty()
                            ? Values.map(
                                    system.layout().roles(), it -> Role.nameOf(it.stateClass()))
                            : observed;
            int last =
                    size.instance().hosts().stream()
                            .filter(it -> roles.contains(it.role()))
                            .mapToInt(HostId::index)
                            .max()
                            .orElse(0);
            columns.add(
                    scalar(StatePaths.field(path, "role"), Values.map(roles, Translation::idOf)));
            columns.add(scalar(StatePaths.field(path, "index"), range(last + 1)));
        } else if (raw == Optional.class) {
            columns.add(BOOLEANS);
            // The columns of an absent value are zero.
            add(StatePaths.elementTypeOf(type), StatePaths.element(path), seen.parts())
                    .forEach(it -> columns.add(it.contains(0L) ? it : Values.prepend(0L, it)));
        } else if (raw.isRecord() && !OpaqueTypes.isOpaque(raw)) {
            int index = 0;
            for (var component : Records.components(raw)) {
                columns.addAll(
                        add(
                                StatePaths.typeOf(component, type),
                                StatePaths.field(path, component.getName()),
                                seen.field(index++)));
            }
        } else if (Collection.class.isAssignableFrom(raw)
                || raw == Map.class
                || SealedTypes.isSealedInterface(raw)) {
            addContent(type, path, seen);
            columns.add(List.of(CONTENT_ID));
        } else if (raw == boolean.class) {
            columns.add(BOOLEANS);
        } else {
            columns.add(
                    scalar(
                            path,
                            raw.isEnum()
                                    ? range(raw.getEnumConstants().length)
                                    : leastOf(seen, isOpen && raw.isPrimitive())));
        }
        return columns;
    }

    private void addContent(Type type, String path, Observations seen) {
        var raw = StatePaths.rawClassOf(type);
        var elementType = StatePaths.elementTypeOf(type);
        if (raw == List.class) {
            // A list that is never empty may have an entry for each host.
            long shortest =
                    seen.values().stream().mapToLong(it -> it.parts().size()).min().orElse(0);
            scalar(StatePaths.length(path), range(Math.max(shortest, extent.length) + 1));
            add(elementType, StatePaths.element(path), seen.parts());
        } else if (raw == Map.class) {
            relations.put(
                    StatePaths.keys(path),
                    add(elementType, StatePaths.element(StatePaths.keys(path)), seen.keys()));
            add(StatePaths.valueTypeOf(type), StatePaths.values(path), seen.parts());
        } else if (Set.class.isAssignableFrom(raw)) {
            relations.put(path, add(elementType, StatePaths.element(path), seen.keys()));
        } else {
            var variants = SealedTypes.variantsOf(raw);
            scalar(StatePaths.variantIndex(path), range(variants.size()));
            variants.forEach(it -> add(it, StatePaths.variant(path, it), seen.instancesOf(it)));
        }
    }

    private List<Long> scalar(String path, List<Long> values) {
        scalars.put(path, values);
        return values;
    }

    /// Values beyond the sampled ones make a lemma state each limit that matters.
    private List<Long> leastOf(Observations seen, boolean goesBeyond) {
        var values = new TreeSet<Long>();
        seen.values().forEach(it -> values.add(numberOf(it.object())));
        if (values.isEmpty()) {
            values.add(0L);
        }
        if (goesBeyond) {
            values.addAll(List.of(values.first() - 1, values.last() + 1));
        }
        return values.stream().limit(extent.width).toList();
    }
}
