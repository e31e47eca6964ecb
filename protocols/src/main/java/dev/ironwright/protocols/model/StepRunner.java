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
    static final HostId SHARED = new HostId("shared", 0);

    private final Record bounds;
    private final List<StepLimit> limits;

    public StepRunner(Instance instance) {
        this(instance, instance.model().limits());
    }

    /// A runner that applies only the given step constraints.
    public StepRunner(Instance instance, List<StepLimit> limits) {
        bounds = instance.bounds();
        this.limits = List.copyOf(limits);
    }

    /// A candidate transition to test against the step constraints.
    ///
    /// @param read the action's additional input: a packet, inbox, host or the shared variables
    private record Candidate(
            Action<?> action, Object state, Object read, HostId self, Move<?> move) {

        Optional<Object> value(Seen component, Record bounds) {
            return switch (component) {
                case Seen.TheBounds _ -> Optional.of(bounds);
                case Seen.TheAction(var type) ->
                        Optional.<Object>of(action).filter(type::isInstance);
                case Seen.ThePacket(var message) ->
                        Optional.of(read)
                                .filter(it ->
                                        it instanceof Packet<?> packet
                                                && message.isInstance(packet.message()));
                case Seen.TheChange(var type) -> change(type);
            };
        }

        private Optional<Object> change(Class<?> type) {
            if (type.isInstance(state)) {
                return Optional.of(new Change<>(self, state, move.next()));
            }
            if (read instanceof At<?>(var id, var otherState) && type.isInstance(otherState)) {
                return Optional.of(new Change<>(id, otherState, move.shared().orElse(otherState)));
            }
            return action instanceof HostSharedAction<?, ?> && type.isInstance(read)
                    ? Optional.of(new Change<>(SHARED, read, move.shared().orElse(read)))
                    : Optional.empty();
        }
    }

    /// Evaluates an action without applying step constraints.
    ///
    /// @param read the action's additional input: a packet, inbox, host or the shared variables
    @SuppressWarnings({"unchecked", "rawtypes"})
    public static Outcome<?> evaluate(Action<?> action, Object state, Object read, Local at) {
        return switch (action) {
            case HostAction a -> a.step(state, at);
            case Receive a -> a.step(state, (Packet) read, at);
            case ReadInbox a -> a.step(state, (Inbox) read, at);
            case PairAction a -> a.step(state, (At) read, at);
            case HostSharedAction a -> a.step(state, read, at);
            case SharedAction a -> a.step(state);
            case ReadHosts a -> a.step(state, (Hosts) read);
        };
    }

    /// Removes the transitions that violate a [StepConstraint] from an action's result.
    ///
    /// @throws MistakeException if a constraint throws
    public Outcome<?> applyStepConstraints(
            Action<?> action, Object state, Object read, Local at, Outcome<?> outcome) {
        if (limits.isEmpty()) {
            return outcome;
        }
        var self = ActionType.isOfNoHost(action.getClass()) ? SHARED : at.self();
        return switch (outcome) {
            case Outcome.Skip<?> skip -> skip;
            case Outcome.Stay<?> stay ->
                    firstViolated(new Candidate(action, state, read, self, Outcome.to(state)))
                            .<Outcome<?>>map(StepRunner::skip)
                            .orElse(stay);
            case Move<?> move ->
                    firstViolated(new Candidate(action, state, read, self, move))
                            .<Outcome<?>>map(StepRunner::skip)
                            .orElse(move);
            case Outcome.OneOf<?> choice -> filterMoves(action, state, read, self, choice);
        };
    }

    /// @deprecated use [#evaluate]
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public static Outcome<?> answer(Action<?> action, Object state, Object read, Local at) {
        return evaluate(action, state, read, at);
    }

    /// @deprecated use [#applyStepConstraints]
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public Outcome<?> taken(
            Action<?> action, Object state, Object read, Local at, Outcome<?> outcome) {
        return applyStepConstraints(action, state, read, at, outcome);
    }

    private <S> Outcome<?> filterMoves(
            Action<?> action, Object state, Object read, HostId self, Outcome.OneOf<S> choice) {
        var allowedMoves = new ArrayList<Move<S>>();
        var reasons = new ArrayList<StepConstraint>();
        for (var move : choice.moves()) {
            var violated = firstViolated(new Candidate(action, state, read, self, move));
            violated.ifPresentOrElse(reasons::add, () -> allowedMoves.add(move));
        }
        if (reasons.isEmpty()) {
            return choice;
        }
        return allowedMoves.isEmpty() ? skip(reasons.getFirst()) : Outcome.oneOf(allowedMoves);
    }

    private static Outcome<?> skip(StepConstraint constraint) {
        return new Outcome.Skip<>("bounds: " + constraint.reason());
    }

    /// Returns the first step constraint that the step violates, if any.
    private Optional<StepConstraint> firstViolated(Candidate step) {
        return limits.stream()
                .flatMap(limit -> instantiate(limit, step).stream())
                .filter(constraint -> !holds(constraint))
                .findFirst();
    }

    /// Instantiates a step constraint with the values of a step. Returns empty if the
    /// constraint does not apply to the step.
    private Optional<StepConstraint> instantiate(StepLimit limit, Candidate step) {
        var values = new Object[limit.components().size()];
        for (int i = 0; i < values.length; i++) {
            var value = step.value(limit.components().get(i), bounds);
            if (value.isEmpty()) {
                return Optional.empty();
            }
            values[i] = value.get();
        }
        return Optional.of(Records.construct(limit.record(), values));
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
