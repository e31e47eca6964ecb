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

    /// The execution is looked at in so many parts; what has an end does not grow in the last.
    private static final int PARTS = 8;

    private static final long LONGEST = 1_000_000_000;

    private final Tables tables;
    private final Monitor claims;
    private final Row[] rows;
    private final Arrival next;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Map<String, Long> most = new TreeMap<>();
    private final Map<String, boolean[]> grew = new TreeMap<>();

    private UnboundedFields(Instance instance) {
        tables = new Tables(instance);
        claims = new Claims(tables);
        rows = new Row[tables.rowsAtMost()];
        next = new Arrival(tables.width());
    }

    /// The report of a search that a limit stopped, saying what grows without end if something does.
    public static Report said(Report report) {
        var forecast = report.remarks().forecast();
        if (!(report.verdict() instanceof Verdict.HoldsWithin) || forecast.isEmpty()) {
            return report;
        }
        var growing = in(report.instance());
        return growing.isEmpty()
                ? report
                : report.withForecast(Forecast.endless(report.census().distinct(), growing));
    }

    /// The fields, such as `Worker.sent`, or else the types of packets of which there are ever more.
    private static List<String> in(Instance instance) {
        var found = new ArrayList<String>();
        var thread =
                Thread.ofPlatform()
                        .daemon()
                        .name("growing fields")
                        .start(() -> {
                            var growing = new UnboundedFields(instance).follow();
                            synchronized (found) {
                                found.addAll(growing);
                            }
                        });
        try {
            thread.join(2 * LONGEST / 1_000_000); // a step may never return
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        synchronized (found) {
            return List.copyOf(found);
        }
    }

    private List<String> follow() {
        int steps = 0;
        try {
            var first =
                    tables.initial().stream()
                            .filter(it -> claims.admits(Arrival.at(it)))
                            .findFirst();
            long end = System.nanoTime() + LONGEST;
            var state = first.orElse(null);
            while (state != null && steps < STEPS && System.nanoTime() - end < 0) {
                state = step(state, steps++).orElse(null);
            }
            return state == null ? List.of() : growing(steps);
        } catch (MistakeException _) {
            return List.of(); // the search did not get there, and says nothing of it
        }
    }

    private List<String> growing(int steps) {
        long bounds = size(tables.instance().bounds());
        int parts = steps * PARTS / STEPS;
        var all =
                grew.entrySet().stream()
                        .filter(each ->
                                parts > PARTS / 2 && most.getOrDefault(each.getKey(), 0L) > bounds)
                        .filter(each -> always(each.getValue(), parts))
                        .map(Map.Entry::getKey)
                        .toList();
        var fields = all.stream().filter(name -> !name.endsWith(PACKETS)).toList();
        return fields.isEmpty() ? all : fields;
    }

    private static boolean always(boolean[] grew, int parts) {
        for (int part = 0; part < parts; part++) {
            if (!grew[part]) {
                return false;
            }
        }
        return true;
    }

    /// Takes a step that makes something larger than it ever was, where there is one.
    private Optional<int[]> step(int[] state, int number) {
        var raising = new ArrayList<int[]>();
        var others = new ArrayList<int[]>();
        int n = tables.rowsOf(state, rows);
        for (int r = 0; r < n; r++) {
            for (int i = 0; i < rows[r].moving(); i++) {
                tables.apply(state, rows[r], rows[r].moving(i), next);
                if (next.changes() > 0 && claims.admits(next)) {
                    var into = raises() ? raising : others;
                    into.add(next.state().clone());
                }
            }
        }
        var choice = raising.isEmpty() ? others : raising;
        if (choice.isEmpty()) {
            return Optional.empty();
        }
        var chosen = choice.get(random.nextInt(choice.size()));
        for (int slot = 0; slot < tables.slots(); slot++) {
            if (chosen[slot] != state[slot]) {
                sizes(slot, chosen[slot]).forEach((name, size) -> note(name, size, number));
            }
        }
        return Optional.of(chosen);
    }

    private boolean raises() {
        for (int i = 0; i < next.changes(); i++) {
            int slot = next.changed(i);
            for (var each : sizes(slot, next.state()[slot]).entrySet()) {
                if (each.getValue() > most.getOrDefault(each.getKey(), 0L)) {
                    return true;
                }
            }
        }
        return false;
    }

    private void note(String name, long size, int step) {
        if (size > most.getOrDefault(name, 0L)) {
            most.put(name, size);
            grew.computeIfAbsent(name, _ -> new boolean[PARTS])[step * PARTS / STEPS] = true;
        }
    }

    /// How large each part of a slot's value is, by its name.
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
            return fields(tables.state(slot, id));
        }
        return slot == tables.sharedSlot() && tables.hasShared()
                ? fields(tables.shared(id))
                : Map.of();
    }

    private static Map<String, Long> fields(Object value) {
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

    /// The largest number in a value, or the length of a collection in it.
    private static long size(Object value) {
        return switch (value) {
            case Number number -> Math.abs(number.longValue());
            case String text -> text.length();
            case Collection<?> all ->
                    Math.max(
                            all.size(),
                            all.stream().mapToLong(UnboundedFields::size).max().orElse(0));
            case Map<?, ?> map -> Math.max(size(map.keySet()), size(map.values()));
            case Record whole ->
                    Records.components(whole.getClass()).stream()
                            .mapToLong(component -> size(Records.get(component, whole)))
                            .max()
                            .orElse(0);
            default -> 0;
        };
    }
}
