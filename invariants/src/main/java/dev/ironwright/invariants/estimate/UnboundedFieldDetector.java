package dev.ironwright.invariants.estimate;

import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.LimitReachedException;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Heuristically finds the counters and collections that make a state space infinite.
///
/// It runs one execution that prefers steps that increase a value, and reports the fields that
/// keep growing past every configured bound. The sizes of search levels are not a reliable
/// signal, because they can shrink for a while even when a counter is unbounded.
///
/// The execution has a fixed seed and is limited by its work, so the result depends neither on
/// the machine's load nor on how far a search got.
public final class UnboundedFieldDetector {
    private static final int PHASE_LENGTH = 50;

    /// The number of phases into which the execution is divided. A bounded field stops
    /// growing before the last one.
    private static final int PHASE_COUNT = 8;

    /// The number of phases in which a field must grow, if the work runs out before the last.
    private static final int MIN_PHASE_COUNT = PHASE_COUNT / 2 + 1;

    /// The number of actions and successors that the execution may examine.
    private static final long MAX_WORK = 1_000_000;

    /// The initial states can only be listed together, which is too slow if there are more.
    private static final long MAX_INITIAL_STATES = 20_000;

    /// The time without any progress after which the model's code is taken to hang.
    private static final Duration HANG_TIME = Duration.ofSeconds(5);

    /// The number of times that a quantity may grow within its suggested limit. The second
    /// increase lets two rounds interfere.
    private static final int INCREASES_WITHIN_LIMIT = 2;

    private static final ScopedValue<Boolean> IS_DISABLED = ScopedValue.newInstance();

    private final Tables transitionTables;
    private final Monitor claimMonitor;
    private final Row[] transitionRows;
    private final Arrival successor;
    private final AtomicLong work;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Map<Quantity, History> histories = new HashMap<>();
    private final Map<SlotValue, Map<Quantity, Long>> sizesByValue = new HashMap<>();

    /// A quantity that keeps growing.
    ///
    /// @param limit a small limit that admits the initial state and a few increases
    public record Unbounded(Quantity quantity, long limit) {}

    private record SlotValue(int slot, int valueId) {}

    private record Transition(Row row, int index) {}

    private static final class History {
        private long maxSize;
        private long limit;
        private int increaseCount;

        /// The number of phases, from the first, in each of which the quantity has grown.
        private int growingPhaseCount;

        void growTo(long size, int phase) {
            maxSize = size;
            if (++increaseCount <= INCREASES_WITHIN_LIMIT) {
                limit = size;
            }
            if (growingPhaseCount == phase) {
                growingPhaseCount++;
            }
        }
    }

    private UnboundedFieldDetector(Instance instance, AtomicLong work) {
        this.work = work;
        transitionTables = new Tables(instance);
        claimMonitor = new ClaimMonitor(transitionTables);
        transitionRows = new Row[transitionTables.rowsAtMost()];
        successor = new Arrival(transitionTables.width());
    }

    /// Runs searches whose forecasts are not read. The detection can take far longer than a small
    /// search.
    public static <T> T disabledDuring(Supplier<T> searches) {
        return ScopedValue.where(IS_DISABLED, true).call(searches::get);
    }

    /// Adds the fields that grow without bound, if any, to the report of a search that a
    /// limit stopped.
    public static Report addForecast(Report report) {
        if (!(report.verdict() instanceof Verdict.HoldsWithin stopped) || IS_DISABLED.isBound()) {
            return report;
        }
        // Whether an interrupted search has enough levels for a forecast depends on the load.
        boolean wasInterrupted =
                stopped.limit() == Verdict.Limit.TIME || stopped.limit() == Verdict.Limit.CANCELLED;
        if (!wasInterrupted && report.remarks().forecast().isEmpty()) {
            return report;
        }
        var names = partNamesOf(find(report.instance()));
        return names.isEmpty()
                ? report
                : report.withForecast(Forecast.endless(report.census().distinct(), names));
    }

    public static List<String> partNamesOf(List<Unbounded> quantities) {
        return quantities.stream().map(it -> it.quantity().partName()).distinct().toList();
    }

    /// Returns the quantities of hosts and shared variables that keep growing. If there are none,
    /// returns the packets that keep accumulating.
    public static List<Unbounded> find(Instance instance) {
        var work = new AtomicLong();
        var result = new AtomicReference<Optional<List<Unbounded>>>(Optional.empty());
        Runnable detection =
                () -> {
                    try {
                        result.set(Optional.of(new UnboundedFieldDetector(instance, work).run()));
                    } catch (MistakeException | LimitReachedException _) {
                        // Only a search reports the errors of a model.
                    }
                };
        var thread = Thread.ofPlatform().daemon().name("growing fields").start(detection);
        try {
            long earlierWork;
            do {
                earlierWork = work.get();
            } while (!thread.join(HANG_TIME) && work.get() > earlierWork);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        work.set(MAX_WORK); // Ends an execution that is no longer awaited.
        return result.get().orElse(List.of());
    }

    private boolean spend(int amount) {
        return work.addAndGet(amount) < MAX_WORK;
    }

    private List<Unbounded> run() {
        var state =
                transitionTables
                        .initial(() -> work.incrementAndGet() <= MAX_INITIAL_STATES)
                        .stream()
                        .filter(it -> spend(1) && claimMonitor.admits(Arrival.at(it)))
                        .findFirst();
        state.ifPresent(this::recordInitialSizes);
        for (int phase = 0; phase < PHASE_COUNT; phase++) {
            for (int step = 0; step < PHASE_LENGTH; step++) {
                state = state.flatMap(this::randomSuccessor);
                if (state.isEmpty()) {
                    return spend(0) || phase < MIN_PHASE_COUNT ? List.of() : unbounded(phase);
                }
                recordSizes(state.get(), phase);
            }
            int phaseCount = phase + 1;
            if (histories.values().stream().noneMatch(it -> it.growingPhaseCount == phaseCount)) {
                return List.of();
            }
        }
        return unbounded(PHASE_COUNT);
    }

    private List<Unbounded> unbounded(int phaseCount) {
        var bounds = Quantity.measure(Quantity.Owner.SHARED, transitionTables.instance().bounds());
        long largestBound = bounds.values().stream().reduce(0L, Math::max);
        var all =
                histories.entrySet().stream()
                        .filter(it -> it.getValue().growingPhaseCount >= phaseCount)
                        .filter(it -> it.getValue().maxSize > largestBound)
                        .map(it -> new Unbounded(it.getKey(), it.getValue().limit))
                        .sorted(
                                Comparator.comparing(
                                        Unbounded::quantity,
                                        Comparator.comparing(Quantity::partName)
                                                .thenComparing(Quantity::accessors)))
                        .toList();
        var fields = Values.filter(all, it -> it.quantity().owner() != Quantity.Owner.NETWORK);
        return fields.isEmpty() ? all : fields;
    }

    /// Returns a random successor, preferring one in which a quantity exceeds its previous
    /// maximum. Returns empty if there is none, or if the work has run out.
    private Optional<int[]> randomSuccessor(int[] state) {
        var transitions = new ArrayList<Transition>();
        int rowCount = transitionTables.rowsOf(state, transitionRows);
        for (int rowIndex = 0; rowIndex < rowCount; rowIndex++) {
            var row = transitionRows[rowIndex];
            for (int i = 0; i < row.moving(); i++) {
                transitions.add(new Transition(row, row.moving(i)));
            }
        }
        if (!spend(rowCount + transitions.size())) {
            return Optional.empty();
        }
        Collections.shuffle(transitions, random);
        return firstSuccessor(state, transitions, true)
                .or(() -> firstSuccessor(state, transitions, false));
    }

    private Optional<int[]> firstSuccessor(
            int[] state, List<Transition> transitions, boolean isIncreasing) {
        for (int i = 0; i < transitions.size() && spend(1); i++) {
            var transition = transitions.get(i);
            transitionTables.apply(state, transition.row(), transition.index(), successor);
            if (successor.changes() > 0
                    && successorExceedsMaxSize() == isIncreasing
                    && claimMonitor.admits(successor)) {
                return Optional.of(successor.state().clone());
            }
        }
        return Optional.empty();
    }

    private boolean successorExceedsMaxSize() {
        for (int i = 0; i < successor.changes(); i++) {
            for (var size : sizesIn(successor.state(), successor.changed(i)).entrySet()) {
                if (size.getValue() > historyOf(size.getKey()).maxSize) {
                    return true;
                }
            }
        }
        return false;
    }

    private void recordInitialSizes(int[] state) {
        for (int slot = 0; slot < transitionTables.slots(); slot++) {
            for (var size : sizesIn(state, slot).entrySet()) {
                var history = historyOf(size.getKey());
                history.maxSize = Math.max(history.maxSize, size.getValue());
            }
        }
    }

    private void recordSizes(int[] state, int phase) {
        for (int slot = 0; slot < transitionTables.slots(); slot++) {
            for (var size : sizesIn(state, slot).entrySet()) {
                var history = historyOf(size.getKey());
                if (size.getValue() > history.maxSize) {
                    history.growTo(size.getValue(), phase);
                }
            }
        }
    }

    private History historyOf(Quantity quantity) {
        return histories.computeIfAbsent(quantity, _ -> new History());
    }

    private Map<Quantity, Long> sizesIn(int[] state, int slot) {
        return sizesByValue.computeIfAbsent(
                new SlotValue(slot, state[slot]), it -> measure(it.slot(), it.valueId()));
    }

    /// Measures one entry of the state vector. Returns the quantities of a host or of the shared
    /// variables, and the number of packets of each message type for a channel.
    private Map<Quantity, Long> measure(int slot, int valueId) {
        if (slot >= transitionTables.firstChannelSlot()) {
            var counts = new HashMap<Quantity, Long>();
            for (var packet : transitionTables.channelAt(slot).packets(valueId)) {
                var messageType = ((Packet<?>) packet).message().getClass();
                counts.merge(Quantity.ofPackets(messageType), 1L, Long::sum);
            }
            return counts;
        }
        if (slot < transitionTables.hosts()) {
            return Quantity.measure(Quantity.Owner.HOST, transitionTables.state(slot, valueId));
        }
        return slot == transitionTables.sharedSlot() && transitionTables.hasShared()
                ? Quantity.measure(Quantity.Owner.SHARED, transitionTables.shared(valueId))
                : Map.of();
    }
}
