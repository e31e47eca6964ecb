package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.steps.StepErrors;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Outcome.Move;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.StepRunner;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/// One action and its input, on the way to a [LocalCell].
///
/// [#evaluate] calls the model and hashes the values that it returns. It changes nothing in the
/// tables, so a worker calls it before it takes their lock. Not thread-safe.
final class StepEvaluation {
    final LocalCell.Key key;
    final Object state;
    private final Tables tables;
    private final Object unfilteredInput;
    private @Nullable Result result;

    /// What the model has returned.
    ///
    /// @param answer the outcome before applying step constraints
    record Result(
            BoundAction action,
            Object input,
            Outcome<?> answer,
            Outcome<?> outcome,
            List<PreparedMove> moves) {}

    /// A move, with functions that intern its values under the lock.
    ///
    /// @param writtenId returns -1 if the move writes only the actor's state
    record PreparedMove(Move<?> move, IntSupplier nextId, IntSupplier writtenId) {}

    StepEvaluation(Tables tables, LocalCell.Key key, Object state, Object unfilteredInput) {
        this.tables = tables;
        this.key = key;
        this.state = state;
        this.unfilteredInput = unfilteredInput;
    }

    /// Evaluates the action, unless that has been done.
    ///
    /// @throws MistakeException if the action fails or its outcome is malformed
    Result evaluate() {
        if (result == null) {
            result = callModel();
        }
        return result;
    }

    private Result callModel() {
        var invoker = tables.invoker();
        var action = tables.instance().actions().get(key.action());
        var input = unfilteredInput;
        if (action.type().hasSharedComponent()) {
            var completeAction =
                    action.type().withShared(action.action(), tables.shared(key.shared()));
            action = new BoundAction(action.type(), completeAction);
            input = InboxActions.selectReadPackets(invoker, completeAction, unfilteredInput);
        }
        var context = tables.local(Math.max(0, key.host()));
        var answer = invoker.invoke(action.action(), state, input, context);
        var outcome = invoker.applyStepConstraints(action.action(), state, input, context, answer);
        var moves = new ArrayList<PreparedMove>();
        try {
            for (var move : StepRunner.movesOf(outcome, state)) {
                moves.add(prepare(action, move));
            }
        } catch (MistakeException e) {
            throw withStepSite(e, action);
        }
        return new Result(action, input, answer, outcome, moves);
    }

    @SuppressWarnings("ReferenceEquality")
    private PreparedMove prepare(BoundAction action, Move<?> move) {
        if (key.host() < 0) {
            StepErrors.checkSharedActionOutcome(action, move);
        }
        var values = tables.values(key.host() < 0 ? tables.sharedSlot() : key.host());
        IntSupplier nextId =
                move.next() == values.value(key.state()) ? key::state : values.prepare(move.next());
        return new PreparedMove(
                move,
                nextId,
                move.shared().isPresent() ? prepareWrite(action, move.shared().get()) : () -> -1);
    }

    /// Prepares the new state of the second host of a pair action, or else the new shared variables.
    private IntSupplier prepareWrite(BoundAction action, Object value) {
        int partner = tables.actionResultCache().partnerHostIndex(key);
        if (partner < 0 && action.type().shared().isEmpty()) {
            throw forbiddenWriteError(action);
        }
        if (partner < 0) {
            return tables.sharedValues().prepare(value);
        }
        var stateClass = tables.instance().role(partner).state();
        if (!stateClass.isInstance(value)) {
            throw Mistake.malformed(
                    action.action().getClass(),
                    "the state of %s must be a %s, but the action wrote %s"
                            .formatted(tables.hostId(partner), stateClass.getSimpleName(), value),
                    "Pass the other host's next state to `write`.");
        }
        return tables.states(partner).prepare(value);
    }

    static MistakeException forbiddenWriteError(BoundAction action) {
        return Mistake.malformed(
                action.action().getClass(),
                "the action %s calls `write`, but has no access to the shared variables"
                        .formatted(action.type().name()),
                "Implement HostSharedAction, whose step receives the shared variables, or give"
                        + " a receiving action a component of their type.");
    }

    /// Returns a copy of a model error, with the action and the state added to its location.
    MistakeException withStepSite(MistakeException exception, BoundAction action) {
        var error = exception.mistake();
        var hostName = key.host() < 0 ? "shared" : tables.hostId(key.host()).toString();
        var stepSite = tables.invoker().site(action.action(), state, hostName);
        var site = error.site();
        var combinedSite =
                site.member().isEmpty()
                        ? stepSite
                        : new Mistake.Site(
                                site.type(),
                                site.member(),
                                site.line(),
                                stepSite.action(),
                                stepSite.state());
        return new MistakeException(
                new Mistake(error.kind(), combinedSite, error.what(), error.usualCause()),
                exception);
    }
}
