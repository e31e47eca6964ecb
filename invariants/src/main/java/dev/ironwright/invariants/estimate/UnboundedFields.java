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
    private static final String PACKETS = " packets";

    /// The number of phases into which the execution is divided. A bounded field stops
    /// growing before the last one.
    private static final int PHASES = 8;

    private static final long TIMEOUT_NANOS = 1_000_000_000;

    private final Tables tables;
    private final Monitor claims;
    private final Row[] rows;
    private final Arrival next;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Map<String, Long> maxSizes = new TreeMap<>();
    private final Map<String, boolean[]> grewInPhase = new TreeMap<>();

    private UnboundedFields(Instance instance) {
        tables = new Tables(instance);
        claims = new Claims(tables);
        rows = new Row[tables.rowsAtMost()];
        next = new Arrival(tables.width());
    }

    /// Adds the fields that grow without bound, if any, to the report of a search that a
    /// limit stopped.
    public static Report addForecast(Report report) {
        var forecast = report.remarks().forecast();
        if (!(report.verdict() instanceof Verdict.HoldsWithin) || forecast.isEmpty()) {
            return report;
        }
        var growing = findWithTimeout(report.instance());
        return growing.isEmpty()
                ? report
                : report.withForecast(Forecast.endless(report.census().distinct(), growing));
    }

    /// Returns the fields that keep growing, such as `Worker.sent`. If there are none,
    /// returns the message types whose packets keep accumulating.
    private static List<String> findWithTimeout(Instance instance) {
        var found = new ArrayList<String>();
        var thread =
                Thread.ofPlatform()
                        .daemon()
                        .name("growing fields")
                        .start(() -> {
                            var growing = new UnboundedFields(instance).runExecution();
                            synchronized (found) {
                                found.addAll(growing);
                            }
                        });
        try {
            thread.join(2 * TIMEOUT_NANOS / 1_000_000); // a step may never return
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        synchronized (found) {
            return List.copyOf(found);
        }
    }

    private List<String> runExecution() {
        int steps = 0;
        try {
            var first =
                    tables.initial().stream()
                            .filter(it -> claims.admits(Arrival.at(it)))
                            .findFirst();
            long deadline = System.nanoTime() + TIMEOUT_NANOS;
            var state = first.orElse(null);
            while (state != null && steps < STEPS && System.nanoTime() - deadline < 0) {
                state = step(state, steps++).orElse(null);
            }
            return state == null ? List.of() : growingFields(steps);
        } catch (MistakeException _) {
            return List.of(); // the search did not reach this error, so it is not reported
        }
    }

    private List<String> growingFields(int steps) {
        long bounds = size(tables.instance().bounds());
        int phases = steps * PHASES / STEPS;
        var growing =
                grewInPhase.entrySet().stream()
                        .filter(each ->
                                phases > PHASES / 2
                                        && maxSizes.getOrDefault(each.getKey(), 0L) > bounds)
                        .filter(each -> grewInEveryPhase(each.getValue(), phases))
                        .map(Map.Entry::getKey)
                        .toList();
        var fields = growing.stream().filter(name -> !name.endsWith(PACKETS)).toList();
        return fields.isEmpty() ? growing : fields;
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
    private Optional<int[]> step(int[] state, int number) {
        var increasing = new ArrayList<int[]>();
        var others = new ArrayList<int[]>();
        int rowCount = tables.rowsOf(state, rows);
        for (int r = 0; r < rowCount; r++) {
            for (int i = 0; i < rows[r].moving(); i++) {
                tables.apply(state, rows[r], rows[r].moving(i), next);
                if (next.changes() > 0 && claims.admits(next)) {
                    var candidates = exceedsMaximum() ? increasing : others;
                    candidates.add(next.state().clone());
                }
            }
        }
        var choice = increasing.isEmpty() ? others : increasing;
        if (choice.isEmpty()) {
            return Optional.empty();
        }
        var chosen = choice.get(random.nextInt(choice.size()));
        for (int slot = 0; slot < tables.slots(); slot++) {
            if (chosen[slot] != state[slot]) {
                sizes(slot, chosen[slot]).forEach((name, size) -> recordSize(name, size, number));
            }
        }
        return Optional.of(chosen);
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

    /// Returns the size of each field, or the count of each message type, in a slot's value.
    private Map<String, Long> sizes(int slot, int id) {
        if (slot >= tables.firstChannelSlot()) {
            var sizes = new HashMap<String, Long>();
            for (var packet : tables.channelAt(slot).packets(id)) {
                var type = ((Packet<?>) packet).message().getClass().getSimpleName();
                sizes.merge(type + PACKETS, 1L, Long::sum);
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
            case Number number -> Math.abs(number.longValue());
            case String text -> text.length();
            case Collection<?> all ->
                    Math.max(
                            all.size(),
                            all.stream().mapToLong(UnboundedFields::size).max().orElse(0));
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
