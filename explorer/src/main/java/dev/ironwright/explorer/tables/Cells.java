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

    private final Map<LocalCell.Key, LocalCell> resultsByKey = new HashMap<>();
    private final List<LocalCell> unverifiedResults = new ArrayList<>();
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
        var stepResult = cell(key, state, input);
        if (onReached != null) {
            onReached.accept(stepResult);
        }
        return stepResult;
    }

    /// Sets the listener for reached cells, which may see a cell more than once.
    void onReached(Consumer<LocalCell> listener) {
        assert Thread.holdsLock(tables);
        onReached = listener;
    }

    /// Returns the cell for a key, evaluating the action on a cache miss.
    LocalCell cell(LocalCell.Key key, Object state, Object input) {
        assert Thread.holdsLock(tables);
        var cached = resultsByKey.get(key);
        if (cached != null) {
            return cached;
        }
        var action = tables.instance().actions().get(key.action());
        var unconstrainedOutcome = invoker.invoke(action.action(), state, input, local(key));
        var outcome =
                invoker.applyStepConstraints(
                        action.action(), state, input, local(key), unconstrainedOutcome);
        var stepResult =
                resolve(key, action, state, input, outcome).answering(unconstrainedOutcome);
        resultsByKey.put(key, stepResult);
        size = resultsByKey.size() + evictedCount;
        unverifiedResults.add(stepResult);
        if (tables.journal().isOn()) {
            tables.journal().evaluated(stepResult, hashOutcomes(stepResult));
        }
        if (unverifiedResults.size() >= VERIFY_BATCH_SIZE) {
            verify();
        }
        return stepResult;
    }

    /// Returns false if the symmetry check or the ghost variables depend on stable cells and
    /// event ids.
    boolean mayEvict() {
        return onReached == null && !tables.hasGhost();
    }

    /// Evicts a cell, unless it is a packet delivery, which several rows share.
    void evict(LocalCell stepResult) {
        assert Thread.holdsLock(tables);
        if (!(stepResult.action().action() instanceof Receive<?, ?>)) {
            resultsByKey.remove(stepResult.key());
            evictedCount++;
        }
    }

    /// Corrects the cell count when an evicted row is rebuilt.
    void restoreEvicted(LocalCell stepResult) {
        assert Thread.holdsLock(tables);
        if (!(stepResult.action().action() instanceof Receive<?, ?>)) {
            evictedCount--;
            size = resultsByKey.size() + evictedCount;
        }
    }

    /// Returns a hash of the outcomes of one action evaluation.
    private long hashOutcomes(LocalCell stepResult) {
        long outcomeHash = stepResult.moves().size();
        int host = stepResult.key().host();
        for (var move : stepResult.moves()) {
            outcomeHash =
                    StableHash.sequence(
                            outcomeHash,
                            host < 0
                                    ? tables.sharedValues().word(move.next())
                                    : tables.states(host).word(move.next()));
            outcomeHash =
                    StableHash.sequence(
                            outcomeHash,
                            move.shared() < 0 ? 0 : otherWord(stepResult.key(), move.shared()));
            for (int i = 0; i < move.sends().length(); i += 2) {
                var channel = tables.channelAt(move.sends().get(i));
                outcomeHash =
                        StableHash.sequence(
                                outcomeHash, channel.wordOfBundle(move.sends().get(i + 1)));
            }
        }
        return outcomeHash;
    }

    /// Returns the hash of the shared variables, or of the partner's state in a pair action.
    long otherWord(LocalCell.Key key, int id) {
        int partnerHost = otherHost(key);
        return partnerHost < 0
                ? tables.sharedValues().word(id)
                : tables.states(partnerHost).word(id);
    }

    /// Returns the index of the partner host, or -1.
    int otherHost(LocalCell.Key key) {
        return tables.instance().actions().get(key.action()).action() instanceof PairAction<?, ?>
                ? (int) (key.read() >> Integer.SIZE)
                : -1;
    }

    /// Returns the id of a value that an action wrote outside its own host: either new shared
    /// variables, or the new state of the second host in a two-host action.
    private int otherId(LocalCell.Key key, Object writtenValue) {
        int partnerHost = otherHost(key);
        if (partnerHost < 0) {
            return tables.sharedValues().id(writtenValue);
        }
        var role = tables.instance().role(partnerHost);
        if (!role.state().isInstance(writtenValue)) {
            throw Mistake.malformed(
                    tables.instance().actions().get(key.action()).action().getClass(),
                    "the state of %s must be a %s, but the action wrote %s"
                            .formatted(
                                    tables.instance().hosts().get(partnerHost),
                                    role.state().getSimpleName(),
                                    writtenValue),
                    "Pass the other host's next state to `write`.");
        }
        return tables.states(partnerHost).id(writtenValue);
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
        var resolvedMoves = new ArrayList<LocalMove>();
        for (var move : moves) {
            resolvedMoves.add(resolve(key, action, stateBefore, received, move));
        }
        return new LocalCell(
                key, action, state, input, outcome, List.copyOf(resolvedMoves), -1, outcome);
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
        var messagesByDestination = new TreeMap<Integer, List<Message>>();
        var packets = new ArrayList<Packet<?>>();
        var hostId = tables.instance().hosts().get(key.host());
        for (var send : move.sent()) {
            int to = tables.instance().indexOf(send.to());
            if (to < 0) {
                throw StepMistakes.noSuchHost(send, action, tables.instance().hosts());
            }
            messagesByDestination.computeIfAbsent(to, _ -> new ArrayList<>()).add(send.message());
            packets.add(new Packet<>(hostId, send.to(), send.message()));
        }
        var sends = ImmutableIntArray.builder(2 * messagesByDestination.size());
        for (var entry : messagesByDestination.entrySet()) {
            var channel = tables.channel(key.host(), entry.getKey());
            sends.add(channel.slot());
            sends.add(channel.bundle(entry.getValue()));
        }
        var step = new Step.Taken(hostId, action.action(), Optional.ofNullable(received), packets);
        return new LocalMove(
                tables.states(key.host()).id(move.next()),
                move.shared().map(writtenValue -> otherId(key, writtenValue)).orElse(-1),
                sends.build(),
                new Event(eventCount++, index, step, stateBefore));
    }

    /// Returns a copy of a model error, with the action and the state added to its location.
    private Mistake withStepSite(
            Mistake error, LocalCell.Key key, BoundAction action, Object state) {
        var host = key.host() < 0 ? "shared" : tables.instance().hosts().get(key.host()).toString();
        var step = invoker.site(action.action(), state, host);
        var cached = error.site();
        var site =
                cached.member().isEmpty()
                        ? step
                        : new Mistake.Site(
                                cached.type(),
                                cached.member(),
                                cached.line(),
                                step.action(),
                                step.state());
        return new Mistake(error.kind(), site, error.what(), error.usualCause());
    }

    /// Evaluates all unverified cells a second time, newest first.
    ///
    /// @throws MistakeException if a result differs or an action modified its input
    void verify() {
        assert Thread.holdsLock(tables);
        var values = new UnchangedValues(tables);
        while (!unverifiedResults.isEmpty()) {
            var stepResult = unverifiedResults.removeLast();
            if (!values.of(stepResult)) {
                throw StepMistakes.modifiedInput(site(stepResult));
            }
            var repeatedOutcome =
                    invoker.invoke(
                            stepResult.action().action(),
                            stepResult.state(),
                            stepResult.read(),
                            local(stepResult.key()));
            if (!repeatedOutcome.equals(stepResult.answer())) {
                throw StepMistakes.unstable(site(stepResult), stepResult.answer(), repeatedOutcome);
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
            unverifiedResults.addAll(cached);
            verify();
        }
    }

    private Mistake.Site site(LocalCell stepResult) {
        return invoker.site(
                stepResult.action().action(), stepResult.state(), local(stepResult.key()));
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
        return resultsByKey.values().stream()
                .map(stepResult -> stepResult.asValue(tables.instance().hosts()))
                .toList();
    }
}
