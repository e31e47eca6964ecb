package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.LocalCell.LocalMove;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.explorer.steps.SingleSteps;
import dev.ironwright.explorer.steps.StepErrors;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Evaluates actions and caches the result for each distinct input, as a [LocalCell].
///
/// Each evaluation is repeated later, in reverse order, to detect actions that are not pure
/// functions of their inputs. Unless noted, the caller must hold the lock on the tables.
final class ActionResultCache {

    private static final int VERIFY_BATCH_SIZE = 256;

    private final Tables transitionTables;
    private final ModelInvoker invoker;

    /// The index in the model of each action's type.
    private final int[] actionTypeIndexes;

    private final Map<LocalCell.Key, LocalCell> resultsByKey = new ConcurrentHashMap<>();
    private List<LocalCell> unverifiedResults = new ArrayList<>();
    private final Map<String, Integer> skipReasonIds = new HashMap<>();
    private final List<String> skipReasons = new ArrayList<>();
    private @Nullable Consumer<LocalCell> reachedResultListener;
    private int evictedCount;
    private int eventCount;
    private volatile int resultCount;

    ActionResultCache(Tables transitionTables, ModelInvoker invoker) {
        this.transitionTables = transitionTables;
        this.invoker = invoker;
        var instance = transitionTables.instance();
        actionTypeIndexes =
                instance.actions().stream()
                        .mapToInt(action -> instance.model().actions().indexOf(action.type()))
                        .toArray();
    }

    /// Evaluates an action unless its cell exists. Needs no lock.
    StepEvaluation evaluateIfAbsent(LocalCell.Key key, Object state, Object input) {
        var evaluation = new StepEvaluation(transitionTables, key, state, input);
        if (!resultsByKey.containsKey(key)) {
            var _ = evaluation.evaluate();
        }
        return evaluation;
    }

    /// Returns the cell for an input that occurs in a reached state. The caller must verify the
    /// results of [#takeFullBatch].
    LocalCell getAndMarkReached(StepEvaluation evaluation) {
        var actionResult = getOrAdd(evaluation);
        if (reachedResultListener != null) {
            reachedResultListener.accept(actionResult);
        }
        return actionResult;
    }

    /// Sets the listener for reached cells, which may see a cell more than once. It first
    /// receives the cells of an earlier search.
    void setReachedListener(Consumer<LocalCell> listener) {
        assert Thread.holdsLock(transitionTables);
        reachedResultListener = listener;
        resultsByKey.values().forEach(listener);
    }

    /// Returns the cell for a key, evaluating the action on a cache miss. Takes the lock only to
    /// add a cell.
    LocalCell getOrEvaluate(LocalCell.Key resultKey, Object state, Object unfilteredInput) {
        var actionResult = resultsByKey.get(resultKey);
        if (actionResult == null) {
            var evaluation = evaluateIfAbsent(resultKey, state, unfilteredInput);
            List<LocalCell> batch;
            synchronized (transitionTables) {
                actionResult = getOrAdd(evaluation);
                batch = takeFullBatch();
            }
            verifyDeterminism(batch);
        }
        return actionResult;
    }

    private LocalCell getOrAdd(StepEvaluation evaluation) {
        assert Thread.holdsLock(transitionTables);
        var cachedResult = resultsByKey.get(evaluation.key);
        if (cachedResult != null) {
            return cachedResult;
        }
        var actionResult = toActionResult(evaluation);
        resultsByKey.put(evaluation.key, actionResult);
        resultCount = resultsByKey.size() + evictedCount;
        unverifiedResults.add(actionResult);
        if (transitionTables.journal().isRecording()) {
            transitionTables.journal().addActionResult(actionResult, hashOutcomes(actionResult));
        }

        return actionResult;
    }

    /// Returns false if the symmetry check or the ghost variables depend on stable cells and
    /// event ids.
    boolean mayEvict() {
        return reachedResultListener == null && !transitionTables.hasGhost();
    }

    /// Like [#mayEvict], for a search whose memory is full. Ghost updates and symmetry checks
    /// can be repeated, unless a journal or the symmetry check of ghosts refers to their ids.
    boolean mayEvictAll() {
        boolean checksGhostSymmetry = reachedResultListener != null && transitionTables.hasGhost();
        return mayEvict() || !checksGhostSymmetry && !transitionTables.journal().isRecording();
    }

    /// Evicts a cell, unless it is a packet delivery, which several rows share.
    void evict(LocalCell actionResult) {
        assert Thread.holdsLock(transitionTables);
        if (!(actionResult.action().action() instanceof Receive<?, ?>)) {
            resultsByKey.remove(actionResult.key());
            evictedCount++;
        }
    }

    /// Evicts the packet deliveries, unless a journal records which row evaluates each first,
    /// or the symmetry check has added some that no row would restore.
    /// They are counted again if they are evaluated again.
    void evictDeliveries() {
        assert Thread.holdsLock(transitionTables);
        if (!transitionTables.journal().isRecording() && reachedResultListener == null) {
            int oldSize = resultsByKey.size();
            resultsByKey.values().removeIf(it -> it.action().action() instanceof Receive<?, ?>);
            evictedCount += oldSize - resultsByKey.size();
        }
    }

    /// Corrects the cell count when an evicted row is rebuilt.
    void countRestoredResult(LocalCell actionResult) {
        assert Thread.holdsLock(transitionTables);
        if (!(actionResult.action().action() instanceof Receive<?, ?>)) {
            evictedCount--;
            resultCount = resultsByKey.size() + evictedCount;
        }
    }

    /// Returns a hash of the outcomes of one action evaluation.
    private long hashOutcomes(LocalCell actionResult) {
        long outcomeHash = actionResult.moves().size();
        int hostIndex = actionResult.key().host();
        for (var move : actionResult.moves()) {
            outcomeHash =
                    StableHash.sequence(
                            outcomeHash,
                            hostIndex < 0
                                    ? transitionTables.sharedValues().word(move.next())
                                    : transitionTables.states(hostIndex).word(move.next()));
            outcomeHash =
                    StableHash.sequence(
                            outcomeHash,
                            move.shared() < 0
                                    ? 0
                                    : writtenValueHash(actionResult.key(), move.shared()));
            for (int i = 0; i < move.sends().length(); i += 2) {
                var channel = transitionTables.channelAt(move.sends().get(i));
                outcomeHash =
                        StableHash.sequence(
                                outcomeHash, channel.wordOfBundle(move.sends().get(i + 1)));
            }
        }
        return outcomeHash;
    }

    /// Returns the hash of the shared variables, or of the partner's state in a pair action.
    long writtenValueHash(LocalCell.Key resultKey, int valueId) {
        int partnerIndex = partnerHostIndex(resultKey);
        return partnerIndex < 0
                ? transitionTables.sharedValues().word(valueId)
                : transitionTables.states(partnerIndex).word(valueId);
    }

    /// Returns the index of the partner host, or -1.
    int partnerHostIndex(LocalCell.Key resultKey) {
        return transitionTables.instance().actions().get(resultKey.action()).action()
                        instanceof PairAction<?, ?>
                ? (int) (resultKey.read() >> Integer.SIZE)
                : -1;
    }

    private Local hostContextOf(LocalCell.Key resultKey) {
        return transitionTables.local(Math.max(0, resultKey.host()));
    }

    private LocalCell toActionResult(StepEvaluation evaluation) {
        var result = evaluation.evaluate();
        var stateBefore = Optional.of(evaluation.state);
        var receivedPacket = result.input() instanceof Packet<?> packet ? packet : null;
        var moves = new LocalMove[result.moves().size()];
        try {
            for (int i = 0; i < moves.length; i++) {
                moves[i] =
                        encodeMove(
                                evaluation.key,
                                result.action(),
                                stateBefore,
                                receivedPacket,
                                result.moves().get(i));
            }
        } catch (MistakeException e) {
            throw evaluation.withStepSite(e, result.action());
        }
        var reason =
                result.outcome() instanceof Outcome.Skip<?> skip
                        ? skip.reason()
                        : StepErrors.NO_OUTCOMES_REASON;
        return new LocalCell(
                evaluation.key,
                result.action(),
                evaluation.state,
                result.input(),
                result.outcome(),
                List.of(moves),
                moves.length == 0 ? internSkipReason(reason) : -1,
                result.answer());
    }

    private LocalMove encodeMove(
            LocalCell.Key resultKey,
            BoundAction action,
            Optional<Object> stateBefore,
            @Nullable Packet<?> receivedPacket,
            StepEvaluation.PreparedMove prepared) {
        int actionTypeIndex = actionTypeIndexes[resultKey.action()];
        if (resultKey.host() < 0) {
            var event =
                    new Event(
                            eventCount++,
                            actionTypeIndex,
                            new Step.Shared(action.action()),
                            stateBefore);
            return new LocalMove(prepared.nextId().getAsInt(), -1, ImmutableIntArray.of(), event);
        }
        var encodedSends = encodeSends(resultKey.host(), action, prepared.move());
        var step = stepOf(resultKey.host(), action, receivedPacket, prepared.move());
        return new LocalMove(
                prepared.nextId().getAsInt(),
                prepared.writtenId().getAsInt(),
                encodedSends,
                new Event(
                        eventCount++,
                        actionTypeIndex,
                        step,
                        stateBefore,
                        transitionTables.ghostTable().observedResult(prepared.move())));
    }

    /// Interns the messages of a move, and returns pairs of a channel's slot and a bundle.
    ImmutableIntArray encodeSends(int host, BoundAction action, Outcome.Move<?> move) {
        var messagesByDestination = new TreeMap<Integer, List<Message>>();
        for (var send : move.sent()) {
            int receiverIndex = transitionTables.instance().indexOf(send.to());
            if (receiverIndex < 0) {
                throw StepErrors.noSuchHostError(send, action, transitionTables.instance().hosts());
            }
            messagesByDestination
                    .computeIfAbsent(receiverIndex, _ -> new ArrayList<>())
                    .add(send.message());
        }
        var encodedSends = ImmutableIntArray.builder(2 * messagesByDestination.size());
        for (var destinationMessages : messagesByDestination.entrySet()) {
            var channel = transitionTables.channel(host, destinationMessages.getKey());
            encodedSends.add(channel.slot());
            encodedSends.add(channel.bundle(destinationMessages.getValue()));
        }
        return encodedSends.build();
    }

    Step stepOf(int host, BoundAction action, @Nullable Packet<?> received, Outcome.Move<?> move) {
        var hostId = transitionTables.hostId(host);
        var sentPackets = SingleSteps.packetsOf(hostId, move);
        return new Step.Taken(hostId, action.action(), Optional.ofNullable(received), sentPackets);
    }

    int typeIndexOf(int action) {
        return actionTypeIndexes[action];
    }

    /// Removes and returns the unverified cells if there are enough, and otherwise returns none.
    List<LocalCell> takeFullBatch() {
        return unverifiedResults.size() < VERIFY_BATCH_SIZE ? List.of() : takeUnverified();
    }

    private List<LocalCell> takeUnverified() {
        assert Thread.holdsLock(transitionTables);
        var batch = unverifiedResults;
        unverifiedResults = new ArrayList<>();
        return batch;
    }

    /// Verifies all cells that no worker has taken yet.
    void verifyDeterminism() {
        verifyDeterminism(takeUnverified());
    }

    /// Evaluates cells a second time, newest first. Needs no lock.
    ///
    /// @throws MistakeException if a result differs or an action modified its input
    void verifyDeterminism(List<LocalCell> cells) {
        if (cells.isEmpty()) {
            return;
        }
        var mutationCheck = new InputMutationCheck(transitionTables);
        for (var actionResult : cells.reversed()) {
            if (!mutationCheck.areInputsUnchanged(actionResult)) {
                throw StepErrors.modifiedInputError(errorSiteOf(actionResult));
            }
            var repeatedOutcome =
                    invoker.invoke(
                            actionResult.action().action(),
                            actionResult.state(),
                            actionResult.read(),
                            hostContextOf(actionResult.key()));
            if (!repeatedOutcome.equals(actionResult.answer())) {
                throw StepErrors.nondeterministicStepError(
                        errorSiteOf(actionResult), actionResult.answer(), repeatedOutcome);
            }
        }
    }

    /// Returns true if the current thread holds the lock on the tables, for assertions.
    boolean holdsLock() {
        return Thread.holdsLock(transitionTables);
    }

    boolean isCachingEnabled() {
        return transitionTables.optimizations().enabled();
    }

    /// Evaluates the steps of these cells again, and fails if a result differs. Takes the lock.
    void reverifyResults(List<LocalCell> cachedResults) {
        synchronized (transitionTables) {
            unverifiedResults.addAll(cachedResults);
            verifyDeterminism();
        }
    }

    private Mistake.Site errorSiteOf(LocalCell actionResult) {
        return invoker.site(
                actionResult.action().action(),
                actionResult.state(),
                hostContextOf(actionResult.key()));
    }

    private int internSkipReason(String skipReason) {
        var existingId = skipReasonIds.putIfAbsent(skipReason, skipReasons.size());
        if (existingId != null) {
            return existingId;
        }
        skipReasons.add(skipReason);
        return skipReasons.size() - 1;
    }

    String skipReason(int reasonId) {
        assert Thread.holdsLock(transitionTables);
        return skipReasons.get(reasonId);
    }

    int nextEventId() {
        assert Thread.holdsLock(transitionTables);
        return eventCount++;
    }

    int resultCount() {
        return resultCount;
    }

    /// Returns every cached cell as model values.
    List<Cell> allResults() {
        assert Thread.holdsLock(transitionTables);
        return resultsByKey.values().stream()
                .map(actionResult -> actionResult.asValue(transitionTables.instance().hosts()))
                .toList();
    }
}
