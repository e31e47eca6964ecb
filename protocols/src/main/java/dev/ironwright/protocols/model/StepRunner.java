package dev.ironwright.protocols.model;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Outcome.Move;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.model.StepLimit.Seen;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Evaluates a model's actions and applies its step constraints to the results.
public final class StepRunner {

    /// The placeholder host id of the shared variables.
    static final HostId SHARED_VARIABLES_ID = new HostId("shared", 0);

    private final Record bounds;
    private final List<StepLimit> stepConstraints;
    private final List<ActionType> sharedComponentActions;

    public StepRunner(Instance instance) {
        this(instance, instance.model().limits());
    }

    /// A runner that applies only the given step constraints.
    public StepRunner(Instance instance, List<StepLimit> stepConstraints) {
        bounds = instance.bounds();
        sharedComponentActions =
                instance.model().actions().stream().filter(ActionType::hasSharedComponent).toList();
        this.stepConstraints = List.copyOf(stepConstraints);
    }

    /// A candidate transition to test against the step constraints.
    ///
    /// @param extraInput the action's additional input: a packet, inbox, host or the shared
    ///     variables
    private record CandidateStep(
            Action<?> action, Object state, Object extraInput, HostId actingHost, Move<?> move) {

        /// @param sharedValue the shared variables that the action read, if any
        Optional<Object> valueFor(Seen binding, Record bounds, Optional<Object> sharedValue) {
            return switch (binding) {
                case Seen.BoundsBinding _ -> Optional.of(bounds);
                case Seen.ActionBinding(var type) ->
                        Optional.<Object>of(action).filter(type::isInstance);
                case Seen.PacketBinding(var messageClass) ->
                        Optional.of(extraInput)
                                .filter(it ->
                                        it instanceof Packet<?> packet
                                                && messageClass.isInstance(packet.message()));
                case Seen.ChangeBinding(var type) -> changeOf(type, sharedValue);
            };
        }

        private Optional<Object> changeOf(Class<?> stateClass, Optional<Object> sharedValue) {
            if (stateClass.isInstance(state)) {
                return Optional.of(new Change<>(actingHost, state, move.next()));
            }
            if (extraInput instanceof At<?>(var otherHostId, var otherState)
                    && stateClass.isInstance(otherState)) {
                return Optional.of(
                        new Change<>(otherHostId, otherState, move.shared().orElse(otherState)));
            }
            return sharedValue
                    .filter(stateClass::isInstance)
                    .map(before ->
                            new Change<>(
                                    SHARED_VARIABLES_ID, before, move.shared().orElse(before)));
        }
    }

    /// Evaluates an action without applying step constraints.
    ///
    /// @param extraInput the action's additional input: a packet, inbox, host or the shared
    ///     variables
    @SuppressWarnings({"unchecked", "rawtypes"})
    public static Outcome<?> evaluate(
            Action<?> action, Object state, Object extraInput, Local local) {
        // A pattern switch is slower here, because the JIT compiler does not inline its dispatch.
        if (action instanceof HostAction it) {
            return it.step(state, local);
        }
        if (action instanceof Receive it) {
            return it.step(state, (Packet) extraInput, local);
        }
        if (action instanceof ReadInbox it) {
            return it.step(state, (Inbox) extraInput, local);
        }
        if (action instanceof PairAction it) {
            return it.step(state, (At) extraInput, local);
        }
        if (action instanceof HostSharedAction it) {
            return it.step(state, extraInput, local);
        }
        return action instanceof SharedAction it
                ? it.step(state)
                : ((ReadHosts) action).step(state, (Hosts) extraInput);
    }

    /// Returns the moves of an outcome. Staying is a move, because it may consume a packet, and
    /// ghost variables may observe it.
    public static List<? extends Move<?>> movesOf(Outcome<?> outcome, Object state) {
        return switch (outcome) {
            case Outcome.Skip<?> _ -> List.of();
            case Outcome.Stay<?> _ -> List.of(Outcome.to(state));
            case Move<?> move -> List.of(move);
            case Outcome.OneOf<?>(var moves) -> moves;
        };
    }

    /// Removes the transitions that violate a [StepConstraint] from an action's result.
    ///
    /// @throws MistakeException if a constraint throws
    public Outcome<?> applyStepConstraints(
            Action<?> action, Object state, Object extraInput, Local local, Outcome<?> outcome) {
        if (stepConstraints.isEmpty()) {
            return outcome;
        }
        var actingHost =
                ActionType.isOfNoHost(action.getClass()) ? SHARED_VARIABLES_ID : local.self();
        return switch (outcome) {
            case Outcome.Skip<?> skip -> skip;
            case Outcome.Stay<?> stay ->
                    firstViolatedConstraint(
                                    new CandidateStep(
                                            action,
                                            state,
                                            extraInput,
                                            actingHost,
                                            Outcome.to(state)))
                            .<Outcome<?>>map(StepRunner::skipOutcomeFor)
                            .orElse(stay);
            case Move<?> move ->
                    firstViolatedConstraint(
                                    new CandidateStep(action, state, extraInput, actingHost, move))
                            .<Outcome<?>>map(StepRunner::skipOutcomeFor)
                            .orElse(move);
            case Outcome.OneOf<?> choice ->
                    removeViolatingMoves(action, state, extraInput, actingHost, choice);
        };
    }

    private <S> Outcome<?> removeViolatingMoves(
            Action<?> action,
            Object state,
            Object extraInput,
            HostId actingHost,
            Outcome.OneOf<S> choice) {
        var allowedMoves = new ArrayList<Move<S>>();
        var violatedConstraints = new ArrayList<StepConstraint>();
        for (var move : choice.moves()) {
            var violatedConstraint =
                    firstViolatedConstraint(
                            new CandidateStep(action, state, extraInput, actingHost, move));
            violatedConstraint.ifPresentOrElse(
                    violatedConstraints::add, () -> allowedMoves.add(move));
        }
        if (violatedConstraints.isEmpty()) {
            return choice;
        }
        return allowedMoves.isEmpty()
                ? skipOutcomeFor(violatedConstraints.getFirst())
                : Outcome.oneOf(allowedMoves);
    }

    private static Outcome<?> skipOutcomeFor(StepConstraint constraint) {
        return new Outcome.Skip<>(StepLimit.SKIP_PREFIX + constraint.reason());
    }

    /// Returns the first step constraint that the step violates, if any.
    private Optional<StepConstraint> firstViolatedConstraint(CandidateStep step) {
        return stepConstraints.stream()
                .flatMap(constraintType -> instantiateConstraint(constraintType, step).stream())
                .filter(constraint -> !holds(constraint))
                .findFirst();
    }

    /// Creates an instance of a constraint record, taking its component values from the given
    /// step. Returns empty if the step has no value for some component, in which case the
    /// constraint does not apply.
    private Optional<StepConstraint> instantiateConstraint(
            StepLimit constraintType, CandidateStep step) {
        var componentValues = new Object[constraintType.components().size()];
        var sharedValue = sharedValueReadBy(step);
        for (int i = 0; i < componentValues.length; i++) {
            var value = step.valueFor(constraintType.components().get(i), bounds, sharedValue);
            if (value.isEmpty()) {
                return Optional.empty();
            }
            componentValues[i] = value.get();
        }
        return Optional.of(Records.construct(constraintType.record(), componentValues));
    }

    private Optional<Object> sharedValueReadBy(CandidateStep step) {
        for (var actionType : sharedComponentActions) {
            if (actionType.record() == step.action.getClass()) {
                return actionType.sharedValueIn(step.action);
            }
        }
        return step.action instanceof HostSharedAction<?, ?>
                ? Optional.of(step.extraInput)
                : Optional.empty();
    }

    private boolean holds(StepConstraint constraint) {
        try {
            return constraint.holds();
        } catch (MistakeException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            throw new MistakeException(constraintError(constraint, e), e);
        }
    }

    private Mistake constraintError(StepConstraint constraint, Throwable exception) {
        return new Mistake(
                Mistake.Kind.CLAIM_THREW,
                Mistake.Site.of(constraint.getClass(), "holds"),
                "the step constraint %s threw %s%s"
                        .formatted(
                                new Labels(bounds.getClass()).of(constraint),
                                exception.getClass().getSimpleName(),
                                exception.getMessage() == null
                                        ? ""
                                        : ": " + exception.getMessage()),
                UsualCause.of(
                        exception,
                        "The constraint does not handle this step. Make holds() return a"
                                + " result for every step."));
    }
}
