package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.LocalCell.LocalMove;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.explorer.steps.StepMistakes;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Outcome.Move;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Evaluates actions and caches the result for each distinct input, as a [LocalCell].
///
/// Each evaluation is repeated later, in reverse order, to detect actions that are not pure
/// functions of their inputs. The caller must hold the lock on the tables.
final class Cells {

    private static final int VERIFY_BATCH_SIZE = 256;

    private final Tables tables;
    private final ModelInvoker invoker;

    /// The index in the model of each action's type.
    private final int[] actionTypes;

    private final Map<LocalCell.Key, LocalCell> cells = new HashMap<>();
    private final List<LocalCell> unverified = new ArrayList<>();
    private final Map<String, Integer> reasonIds = new HashMap<>();
    private final List<String> reasons = new ArrayList<>();
    private @Nullable Consumer<LocalCell> onReached;
    private int evictedCount;
    private int eventCount;
    private volatile int size;

    Cells(Tables tables, ModelInvoker invoker) {
        this.tables = tables;
        this.invoker = invoker;
        var instance = tables.instance();
        actionTypes =
                instance.actions().stream()
                        .mapToInt(action -> instance.model().actions().indexOf(action.type()))
                        .toArray();
    }

    /// Returns the cell for an input that occurs in a reached state.
    LocalCell reached(LocalCell.Key key, Object state, Object input) {
        assert Thread.holdsLock(tables);
        var cell = cell(key, state, input);
        if (onReached != null) {
            onReached.accept(cell);
        }
        return cell;
    }

    /// Sets the listener for reached cells, which may see a cell more than once.
    void onReached(Consumer<LocalCell> listener) {
        assert Thread.holdsLock(tables);
        onReached = listener;
    }

    /// Returns the cell for a key, evaluating the action on a cache miss.
    LocalCell cell(LocalCell.Key key, Object state, Object input) {
        assert Thread.holdsLock(tables);
        var cached = cells.get(key);
        if (cached != null) {
            return cached;
        }
        var action = tables.instance().actions().get(key.action());
        var unconstrained = invoker.invoke(action.action(), state, input, local(key));
        var outcome =
                invoker.applyStepConstraints(
                        action.action(), state, input, local(key), unconstrained);
        var cell = resolve(key, action, state, input, outcome).answering(unconstrained);
        cells.put(key, cell);
        size = cells.size() + evictedCount;
        unverified.add(cell);
        if (tables.journal().isOn()) {
            tables.journal().evaluated(cell, hashOutcomes(cell));
        }
        if (unverified.size() >= VERIFY_BATCH_SIZE) {
            verify();
        }
        return cell;
    }

    /// Returns false if the symmetry check or the ghost variables depend on stable cells and
    /// event ids.
    boolean mayEvict() {
        return onReached == null && !tables.hasGhost();
    }

    /// Evicts a cell, unless it is a packet delivery, which several rows share.
    void evict(LocalCell cell) {
        assert Thread.holdsLock(tables);
        if (!(cell.action().action() instanceof Receive<?, ?>)) {
            cells.remove(cell.key());
            evictedCount++;
        }
    }

    /// Corrects the cell count when an evicted row is rebuilt.
    void restoreEvicted(LocalCell cell) {
        assert Thread.holdsLock(tables);
        if (!(cell.action().action() instanceof Receive<?, ?>)) {
            evictedCount--;
            size = cells.size() + evictedCount;
        }
    }

    /// Returns a hash of a cell's outcomes.
    private long hashOutcomes(LocalCell cell) {
        long word = cell.moves().size();
        int host = cell.key().host();
        for (var move : cell.moves()) {
            word =
                    StableHash.sequence(
                            word,
                            host < 0
                                    ? tables.sharedValues().word(move.next())
                                    : tables.states(host).word(move.next()));
            word =
                    StableHash.sequence(
                            word, move.shared() < 0 ? 0 : otherWord(cell.key(), move.shared()));
            for (int i = 0; i < move.sends().length(); i += 2) {
                var channel = tables.channelAt(move.sends().get(i));
                word = StableHash.sequence(word, channel.wordOfBundle(move.sends().get(i + 1)));
            }
        }
        return word;
    }

    /// Returns the hash of the shared variables, or of the partner's state in a pair action.
    long otherWord(LocalCell.Key key, int id) {
        int other = otherHost(key);
        return other < 0 ? tables.sharedValues().word(id) : tables.states(other).word(id);
    }

    /// Returns the index of the partner host, or -1.
    int otherHost(LocalCell.Key key) {
        return tables.instance().actions().get(key.action()).action() instanceof PairAction<?, ?>
                ? (int) (key.read() >> Integer.SIZE)
                : -1;
    }

    /// Interns the value that an action wrote to the shared variables or to its partner host.
    private int otherId(LocalCell.Key key, Object written) {
        int other = otherHost(key);
        if (other < 0) {
            return tables.sharedValues().id(written);
        }
        var role = tables.instance().role(other);
        if (!role.state().isInstance(written)) {
            throw Mistake.malformed(
                    tables.instance().actions().get(key.action()).action().getClass(),
                    "the state of %s must be a %s, but the action wrote %s"
                            .formatted(
                                    tables.instance().hosts().get(other),
                                    role.state().getSimpleName(),
                                    written),
                    "Pass the other host's next state to `write`.");
        }
        return tables.states(other).id(written);
    }

    private Local local(LocalCell.Key key) {
        return tables.local(Math.max(0, key.host()));
    }

    private LocalCell resolve(
            LocalCell.Key key, BoundAction action, Object state, Object input, Outcome<?> outcome) {
        try {
            return switch (outcome) {
                case Outcome.Skip<?>(var reason) ->
                        new LocalCell(
                                key,
                                action,
                                state,
                                input,
                                outcome,
                                List.of(),
                                reason(reason),
                                outcome);
                case Outcome.OneOf<?>(var moves) when moves.isEmpty() ->
                        new LocalCell(
                                key,
                                action,
                                state,
                                input,
                                outcome,
                                List.of(),
                                reason(StepMistakes.NO_OUTCOMES),
                                outcome);
                case Outcome.Stay<?> _ ->
                        cell(key, action, state, input, outcome, List.of(Outcome.to(state)));
                case Outcome.Move<?> move ->
                        cell(key, action, state, input, outcome, List.of(move));
                case Outcome.OneOf<?>(var moves) -> cell(key, action, state, input, outcome, moves);
            };
        } catch (MistakeException e) {
            throw new MistakeException(withStepSite(e.mistake(), key, action, state), e);
        }
    }

    private LocalCell cell(
            LocalCell.Key key,
            BoundAction action,
            Object state,
            Object input,
            Outcome<?> outcome,
            List<? extends Move<?>> moves) {
        var stateBefore = Optional.of(state);
        var received = input instanceof Packet<?> packet ? packet : null;
        var resolved = new ArrayList<LocalMove>();
        for (var move : moves) {
            resolved.add(resolve(key, action, stateBefore, received, move));
        }
        return new LocalCell(
                key, action, state, input, outcome, List.copyOf(resolved), -1, outcome);
    }

    private LocalMove resolve(
            LocalCell.Key key,
            BoundAction action,
            Optional<Object> stateBefore,
            @Nullable Packet<?> received,
            Move<?> move) {
        int index = actionTypes[key.action()];
        if (key.host() < 0) {
            StepMistakes.checkShared(action, move);
            var event =
                    new Event(eventCount++, index, new Step.Shared(action.action()), stateBefore);
            return new LocalMove(
                    tables.sharedValues().id(move.next()), -1, ImmutableIntArray.of(), event);
        }
        if (move.shared().isPresent()
                && !(action.action() instanceof HostSharedAction<?, ?>)
                && !(action.action() instanceof PairAction<?, ?>)) {
            throw Mistake.malformed(
                    action.action().getClass(),
                    "the shared variables are written without being read by the action "
                            + action.type().name(),
                    "Implement HostSharedAction, whose step receives the shared variables.");
        }
        var sent = new TreeMap<Integer, List<Message>>();
        var packets = new ArrayList<Packet<?>>();
        var self = tables.instance().hosts().get(key.host());
        for (var send : move.sent()) {
            int to = tables.instance().indexOf(send.to());
            if (to < 0) {
                throw StepMistakes.noSuchHost(send, action, tables.instance().hosts());
            }
            sent.computeIfAbsent(to, _ -> new ArrayList<>()).add(send.message());
            packets.add(new Packet<>(self, send.to(), send.message()));
        }
        var sends = ImmutableIntArray.builder(2 * sent.size());
        for (var entry : sent.entrySet()) {
            var channel = tables.channel(key.host(), entry.getKey());
            sends.add(channel.slot());
            sends.add(channel.bundle(entry.getValue()));
        }
        var step = new Step.Taken(self, action.action(), Optional.ofNullable(received), packets);
        return new LocalMove(
                tables.states(key.host()).id(move.next()),
                move.shared().map(written -> otherId(key, written)).orElse(-1),
                sends.build(),
                new Event(eventCount++, index, step, stateBefore));
    }

    /// Returns a copy of an error whose site also names the action and the state.
    private Mistake withStepSite(
            Mistake mistake, LocalCell.Key key, BoundAction action, Object state) {
        var host = key.host() < 0 ? "shared" : tables.instance().hosts().get(key.host()).toString();
        var step = invoker.site(action.action(), state, host);
        var cached = mistake.site();
        var site =
                cached.member().isEmpty()
                        ? step
                        : new Mistake.Site(
                                cached.type(),
                                cached.member(),
                                cached.line(),
                                step.action(),
                                step.state());
        return new Mistake(mistake.kind(), site, mistake.what(), mistake.usualCause());
    }

    /// Evaluates all unverified cells a second time, newest first.
    ///
    /// @throws MistakeException if a result differs or an action modified its input
    void verify() {
        assert Thread.holdsLock(tables);
        var values = new UnchangedValues(tables);
        while (!unverified.isEmpty()) {
            var cell = unverified.removeLast();
            if (!values.of(cell)) {
                throw StepMistakes.modifiedInput(site(cell));
            }
            var repeated =
                    invoker.invoke(
                            cell.action().action(), cell.state(), cell.read(), local(cell.key()));
            if (!repeated.equals(cell.answer())) {
                throw StepMistakes.unstable(site(cell), cell.answer(), repeated);
            }
        }
    }

    /// Returns true if the current thread holds the lock on the tables, for assertions.
    boolean holdsLock() {
        return Thread.holdsLock(tables);
    }

    boolean areCached() {
        return tables.optimizations().enabled();
    }

    /// Evaluates the steps of these cells again, and fails if a result differs. Takes the lock.
    void repeat(List<LocalCell> cached) {
        synchronized (tables) {
            unverified.addAll(cached);
            verify();
        }
    }

    private Mistake.Site site(LocalCell cell) {
        return invoker.site(cell.action().action(), cell.state(), local(cell.key()));
    }

    private int reason(String reason) {
        var cached = reasonIds.putIfAbsent(reason, reasons.size());
        if (cached != null) {
            return cached;
        }
        reasons.add(reason);
        return reasons.size() - 1;
    }

    String reason(int id) {
        assert Thread.holdsLock(tables);
        return reasons.get(id);
    }

    int nextEvent() {
        assert Thread.holdsLock(tables);
        return eventCount++;
    }

    int size() {
        return size;
    }

    /// Returns every cached cell as model values.
    List<Cell> all() {
        assert Thread.holdsLock(tables);
        return cells.values().stream()
                .map(cell -> cell.asValue(tables.instance().hosts()))
                .toList();
    }
}
