package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.LocalCell.LocalMove;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.explorer.steps.StepErrors;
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
final class ActionResultCache {

    private static final int VERIFY_BATCH_SIZE = 256;

    private final Tables transitionTables;
    private final ModelInvoker invoker;

    /// The index in the model of each action's type.
    private final int[] actionTypeIndexes;

    private final Map<LocalCell.Key, LocalCell> resultsByKey = new HashMap<>();
    private final List<LocalCell> unverifiedResults = new ArrayList<>();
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

    /// Returns the cell for an input that occurs in a reached state.
    LocalCell getAndMarkReached(LocalCell.Key resultKey, Object state, Object actionInput) {
        assert Thread.holdsLock(transitionTables);
        var actionResult = getOrEvaluate(resultKey, state, actionInput);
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

    /// Returns the cell for a key, evaluating the action on a cache miss.
    LocalCell getOrEvaluate(LocalCell.Key resultKey, Object state, Object unfilteredInput) {
        assert Thread.holdsLock(transitionTables);
        var cachedResult = resultsByKey.get(resultKey);
        if (cachedResult != null) {
            return cachedResult;
        }
        var action = transitionTables.instance().actions().get(resultKey.action());
        var actionInput = unfilteredInput;
        if (action.type().hasSharedComponent()) {
            action =
                    new BoundAction(
                            action.type(),
                            action.type()
                                    .withShared(
                                            action.action(),
                                            transitionTables.shared(resultKey.shared())));
            actionInput = InboxActions.selectReadPackets(invoker, action.action(), unfilteredInput);
        }
        var unconstrainedOutcome =
                invoker.invoke(action.action(), state, actionInput, hostContextOf(resultKey));
        var outcome =
                invoker.applyStepConstraints(
                        action.action(),
                        state,
                        actionInput,
                        hostContextOf(resultKey),
                        unconstrainedOutcome);
        var actionResult =
                toActionResult(resultKey, action, state, actionInput, outcome)
                        .answering(unconstrainedOutcome);
        resultsByKey.put(resultKey, actionResult);
        resultCount = resultsByKey.size() + evictedCount;
        unverifiedResults.add(actionResult);
        if (transitionTables.journal().isRecording()) {
            transitionTables.journal().addActionResult(actionResult, hashOutcomes(actionResult));
        }
        if (unverifiedResults.size() >= VERIFY_BATCH_SIZE) {
            verifyDeterminism();
        }
        return actionResult;
    }

    /// Returns false if the symmetry check or the ghost variables depend on stable cells and
    /// event ids.
    boolean mayEvict() {
        return reachedResultListener == null && !transitionTables.hasGhost();
    }

    /// Evicts a cell, unless it is a packet delivery, which several rows share.
    void evict(LocalCell actionResult) {
        assert Thread.holdsLock(transitionTables);
        if (!(actionResult.action().action() instanceof Receive<?, ?>)) {
            resultsByKey.remove(actionResult.key());
            evictedCount++;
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

    /// Interns a value that an action wrote in addition to its own host's state, and returns
    /// its id. The value is the new state of the second host for a two-host action, and the
    /// new shared variables otherwise.
    private int internWrittenValue(LocalCell.Key resultKey, Object writtenValue) {
        int partnerIndex = partnerHostIndex(resultKey);
        if (partnerIndex < 0) {
            return transitionTables.sharedValues().id(writtenValue);
        }
        var role = transitionTables.instance().role(partnerIndex);
        if (!role.state().isInstance(writtenValue)) {
            throw Mistake.malformed(
                    transitionTables
                            .instance()
                            .actions()
                            .get(resultKey.action())
                            .action()
                            .getClass(),
                    "the state of %s must be a %s, but the action wrote %s"
                            .formatted(
                                    transitionTables.instance().hosts().get(partnerIndex),
                                    role.state().getSimpleName(),
                                    writtenValue),
                    "Pass the other host's next state to `write`.");
        }
        return transitionTables.states(partnerIndex).id(writtenValue);
    }

    private Local hostContextOf(LocalCell.Key resultKey) {
        return transitionTables.local(Math.max(0, resultKey.host()));
    }

    private LocalCell toActionResult(
            LocalCell.Key resultKey,
            BoundAction action,
            Object state,
            Object actionInput,
            Outcome<?> outcome) {
        try {
            return switch (outcome) {
                case Outcome.Skip<?>(var skipReason) ->
                        new LocalCell(
                                resultKey,
                                action,
                                state,
                                actionInput,
                                outcome,
                                List.of(),
                                internSkipReason(skipReason),
                                outcome);
                case Outcome.OneOf<?>(var moves) when moves.isEmpty() ->
                        new LocalCell(
                                resultKey,
                                action,
                                state,
                                actionInput,
                                outcome,
                                List.of(),
                                internSkipReason(StepErrors.NO_OUTCOMES_REASON),
                                outcome);
                case Outcome.Stay<?> _ ->
                        createEnabledResult(
                                resultKey,
                                action,
                                state,
                                actionInput,
                                outcome,
                                List.of(Outcome.to(state)));
                case Outcome.Move<?> move ->
                        createEnabledResult(
                                resultKey, action, state, actionInput, outcome, List.of(move));
                case Outcome.OneOf<?>(var moves) ->
                        createEnabledResult(resultKey, action, state, actionInput, outcome, moves);
            };
        } catch (MistakeException e) {
            throw new MistakeException(withStepSite(e.mistake(), resultKey, action, state), e);
        }
    }

    private LocalCell createEnabledResult(
            LocalCell.Key resultKey,
            BoundAction action,
            Object state,
            Object actionInput,
            Outcome<?> outcome,
            List<? extends Move<?>> moves) {
        var stateBefore = Optional.of(state);
        var receivedPacket = actionInput instanceof Packet<?> packet ? packet : null;
        var encodedMoves = new ArrayList<LocalMove>();
        for (var move : moves) {
            encodedMoves.add(encodeMove(resultKey, action, stateBefore, receivedPacket, move));
        }
        return new LocalCell(
                resultKey,
                action,
                state,
                actionInput,
                outcome,
                List.copyOf(encodedMoves),
                -1,
                outcome);
    }

    private LocalMove encodeMove(
            LocalCell.Key resultKey,
            BoundAction action,
            Optional<Object> stateBefore,
            @Nullable Packet<?> receivedPacket,
            Move<?> move) {
        int actionTypeIndex = actionTypeIndexes[resultKey.action()];
        if (resultKey.host() < 0) {
            StepErrors.checkSharedActionOutcome(action, move);
            var event =
                    new Event(
                            eventCount++,
                            actionTypeIndex,
                            new Step.Shared(action.action()),
                            stateBefore);
            return new LocalMove(
                    transitionTables.sharedValues().id(move.next()),
                    -1,
                    ImmutableIntArray.of(),
                    event);
        }
        if (move.shared().isPresent()
                && action.type().shared().isEmpty()
                && !(action.action() instanceof PairAction<?, ?>)) {
            throw Mistake.malformed(
                    action.action().getClass(),
                    "the action %s calls `write`, but has no access to the shared variables"
                            .formatted(action.type().name()),
                    "Implement HostSharedAction, whose step receives the shared variables, or give"
                            + " a receiving action a component of their type.");
        }
        var messagesByDestination = new TreeMap<Integer, List<Message>>();
        var sentPackets = new ArrayList<Packet<?>>();
        var hostId = transitionTables.instance().hosts().get(resultKey.host());
        for (var send : move.sent()) {
            int receiverIndex = transitionTables.instance().indexOf(send.to());
            if (receiverIndex < 0) {
                throw StepErrors.noSuchHostError(send, action, transitionTables.instance().hosts());
            }
            messagesByDestination
                    .computeIfAbsent(receiverIndex, _ -> new ArrayList<>())
                    .add(send.message());
            sentPackets.add(new Packet<>(hostId, send.to(), send.message()));
        }
        var encodedSends = ImmutableIntArray.builder(2 * messagesByDestination.size());
        for (var destinationMessages : messagesByDestination.entrySet()) {
            var channel = transitionTables.channel(resultKey.host(), destinationMessages.getKey());
            encodedSends.add(channel.slot());
            encodedSends.add(channel.bundle(destinationMessages.getValue()));
        }
        var step =
                new Step.Taken(
                        hostId, action.action(), Optional.ofNullable(receivedPacket), sentPackets);
        return new LocalMove(
                transitionTables.states(resultKey.host()).id(move.next()),
                move.shared()
                        .map(writtenValue -> internWrittenValue(resultKey, writtenValue))
                        .orElse(-1),
                encodedSends.build(),
                new Event(eventCount++, actionTypeIndex, step, stateBefore));
    }

    /// Returns a copy of a model error, with the action and the state added to its location.
    private Mistake withStepSite(
            Mistake error, LocalCell.Key resultKey, BoundAction action, Object state) {
        var hostName =
                resultKey.host() < 0
                        ? "shared"
                        : transitionTables.instance().hosts().get(resultKey.host()).toString();
        var stepSite = invoker.site(action.action(), state, hostName);
        var originalSite = error.site();
        var combinedSite =
                originalSite.member().isEmpty()
                        ? stepSite
                        : new Mistake.Site(
                                originalSite.type(),
                                originalSite.member(),
                                originalSite.line(),
                                stepSite.action(),
                                stepSite.state());
        return new Mistake(error.kind(), combinedSite, error.what(), error.usualCause());
    }

    /// Evaluates all unverified cells a second time, newest first.
    ///
    /// @throws MistakeException if a result differs or an action modified its input
    void verifyDeterminism() {
        assert Thread.holdsLock(transitionTables);
        var mutationCheck = new InputMutationCheck(transitionTables);
        while (!unverifiedResults.isEmpty()) {
            var actionResult = unverifiedResults.removeLast();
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
