package dev.ironwright.invariants.estimate;

import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.Claims;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// Heuristically finds the counters and collections that make a state space infinite.
///
/// It runs one execution that prefers steps that increase a value, and reports the fields that
/// keep growing past every configured bound. The sizes of search levels are not a reliable
/// signal, because they can shrink for a while even when a counter is unbounded.
public final class UnboundedFields {

    private static final int STEPS = 400;
    private static final String PACKETS_SUFFIX = " packets";

    /// The number of phases into which the execution is divided. A bounded field stops
    /// growing before the last one.
    private static final int PHASES = 8;

    private static final long TIMEOUT_NANOS = 1_000_000_000;

    private final Tables tables;
    private final Monitor claims;
    private final Row[] transitionRows;
    private final Arrival next;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Map<String, Long> maxSizes = new TreeMap<>();
    private final Map<String, boolean[]> grewInPhase = new TreeMap<>();

    private UnboundedFields(Instance instance) {
        tables = new Tables(instance);
        claims = new Claims(tables);
        transitionRows = new Row[tables.rowsAtMost()];
        next = new Arrival(tables.width());
    }

    /// Adds the fields that grow without bound, if any, to the report of a search that a
    /// limit stopped.
    public static Report addForecast(Report report) {
        var forecast = report.remarks().forecast();
        if (!(report.verdict() instanceof Verdict.HoldsWithin) || forecast.isEmpty()) {
            return report;
        }
        var growingNames = findGrowingFieldsWithTimeout(report.instance());
        return growingNames.isEmpty()
                ? report
                : report.withForecast(Forecast.endless(report.census().distinct(), growingNames));
    }

    /// Returns the fields that keep growing, such as `Worker.sent`. If there are none,
    /// returns the message types whose packets keep accumulating.
    private static List<String> findGrowingFieldsWithTimeout(Instance instance) {
        var fieldNames = new ArrayList<String>();
        var thread =
                Thread.ofPlatform()
                        .daemon()
                        .name("growing fields")
                        .start(() -> {
                            var growingNames = new UnboundedFields(instance).runExecution();
                            synchronized (fieldNames) {
                                fieldNames.addAll(growingNames);
                            }
                        });
        try {
            thread.join(2 * TIMEOUT_NANOS / 1_000_000); // a step may never return
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        synchronized (fieldNames) {
            return List.copyOf(fieldNames);
        }
    }

    private List<String> runExecution() {
        int steps = 0;
        try {
            var initialState =
                    tables.initial().stream()
                            .filter(it -> claims.admits(Arrival.at(it)))
                            .findFirst();
            long deadline = System.nanoTime() + TIMEOUT_NANOS;
            var state = initialState.orElse(null);
            while (state != null && steps < STEPS && System.nanoTime() - deadline < 0) {
                state = randomSuccessor(state, steps++).orElse(null);
            }
            return state == null ? List.of() : growingFields(steps);
        } catch (MistakeException _) {
            return List.of(); // the search did not reach this error, so it is not reported
        }
    }

    private List<String> growingFields(int steps) {
        long largestBound = size(tables.instance().bounds());
        int phases = steps * PHASES / STEPS;
        var growingNames =
                grewInPhase.entrySet().stream()
                        .filter(each ->
                                phases > PHASES / 2
                                        && maxSizes.getOrDefault(each.getKey(), 0L) > largestBound)
                        .filter(each -> grewInEveryPhase(each.getValue(), phases))
                        .map(Map.Entry::getKey)
                        .toList();
        var fields = growingNames.stream().filter(name -> !name.endsWith(PACKETS_SUFFIX)).toList();
        return fields.isEmpty() ? growingNames : fields;
    }

    private static boolean grewInEveryPhase(boolean[] grewInPhase, int phases) {
        for (int phase = 0; phase < phases; phase++) {
            if (!grewInPhase[phase]) {
                return false;
            }
        }
        return true;
    }

    /// Returns a random successor, preferring one in which a field exceeds its previous
    /// maximum.
    private Optional<int[]> randomSuccessor(int[] state, int stepNumber) {
        var increasingSuccessors = new ArrayList<int[]>();
        var otherSuccessors = new ArrayList<int[]>();
        int rowCount = tables.rowsOf(state, transitionRows);
        for (int r = 0; r < rowCount; r++) {
            for (int i = 0; i < transitionRows[r].moving(); i++) {
                tables.apply(state, transitionRows[r], transitionRows[r].moving(i), next);
                if (next.changes() > 0 && claims.admits(next)) {
                    var candidates = exceedsMaximum() ? increasingSuccessors : otherSuccessors;
                    candidates.add(next.state().clone());
                }
            }
        }
        var preferredSuccessors =
                increasingSuccessors.isEmpty() ? otherSuccessors : increasingSuccessors;
        if (preferredSuccessors.isEmpty()) {
            return Optional.empty();
        }
        var chosenState = preferredSuccessors.get(random.nextInt(preferredSuccessors.size()));
        for (int slot = 0; slot < tables.slots(); slot++) {
            if (chosenState[slot] != state[slot]) {
                sizes(slot, chosenState[slot])
                        .forEach((name, size) -> recordSize(name, size, stepNumber));
            }
        }
        return Optional.of(chosenState);
    }

    private boolean exceedsMaximum() {
        for (int i = 0; i < next.changes(); i++) {
            int slot = next.changed(i);
            for (var each : sizes(slot, next.state()[slot]).entrySet()) {
                if (each.getValue() > maxSizes.getOrDefault(each.getKey(), 0L)) {
                    return true;
                }
            }
        }
        return false;
    }

    private void recordSize(String name, long size, int step) {
        if (size > maxSizes.getOrDefault(name, 0L)) {
            maxSizes.put(name, size);
            grewInPhase.computeIfAbsent(name, _ -> new boolean[PHASES])[step * PHASES / STEPS] =
                    true;
        }
    }

    /// Measures one entry of the state vector. Returns the size of each field for a host or
    /// the shared variables, and the number of packets of each message type for a channel.
    private Map<String, Long> sizes(int slot, int id) {
        if (slot >= tables.firstChannelSlot()) {
            var sizes = new HashMap<String, Long>();
            for (var packet : tables.channelAt(slot).packets(id)) {
                var type = ((Packet<?>) packet).message().getClass().getSimpleName();
                sizes.merge(type + PACKETS_SUFFIX, 1L, Long::sum);
            }
            return sizes;
        }
        if (slot < tables.hosts()) {
            return fieldSizes(tables.state(slot, id));
        }
        return slot == tables.sharedSlot() && tables.hasShared()
                ? fieldSizes(tables.shared(id))
                : Map.of();
    }

    private static Map<String, Long> fieldSizes(Object value) {
        var sizes = new HashMap<String, Long>();
        var type = value.getClass();
        if (type.isRecord()) {
            for (var component : Records.components(type)) {
                sizes.put(
                        type.getSimpleName() + "." + component.getName(),
                        size(Records.get(component, value)));
            }
        }
        return sizes;
    }

    /// Returns the largest number or collection size that occurs in a value.
    private static long size(Object value) {
        return switch (value) {
            case Number stepNumber -> Math.abs(stepNumber.longValue());
            case String text -> text.length();
            case Collection<?> elements ->
                    Math.max(
                            elements.size(),
                            elements.stream().mapToLong(UnboundedFields::size).max().orElse(0));
            case Map<?, ?> map -> Math.max(size(map.keySet()), size(map.values()));
            case Record record ->
                    Records.components(record.getClass()).stream()
                            .mapToLong(component -> size(Records.get(component, record)))
                            .max()
                            .orElse(0);
            default -> 0;
        };
    }
}
