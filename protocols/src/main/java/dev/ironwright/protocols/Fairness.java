package dev.ironwright.protocols;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/// A fairness assumption for liveness checking. Without one, a behaviour may stutter forever.
///
/// A step that changes nothing counts neither as taken nor as enabled. As in IronFleet's
/// schedulers, fairness of an action applies to each host separately, but not to each parameter
/// value.
public sealed interface Fairness extends Assumption {

    /// The declaration of [Setup#fairLoss]. Compare with `equals`: it is a [OneOf] that covers
    /// no action, because a new case would break the exhaustive switches of existing programs.
    Fairness LOSS = new OneOf(List.of(), true, Optional.of((_, _) -> false));

    /// Weak fairness: an action that stays enabled is eventually taken.
    record Weak(Class<? extends Action<?>> action) implements Fairness {}

    /// Strong fairness: an action that is enabled infinitely often is taken infinitely often.
    record Strong(Class<? extends Action<?>> action) implements Fairness {}

    /// Weak or strong fairness of a disjunction of actions, optionally restricted by a
    /// condition.
    ///
    /// @param when a predicate over the action and the state that it changes
    record OneOf(
            List<Class<? extends Action<?>>> actions,
            boolean strong,
            Optional<BiPredicate<Action<?>, Object>> when)
            implements Fairness {

        public OneOf {
            actions = List.copyOf(actions);
        }

        /// Returns fairness for the steps of `action` that satisfy `condition`.
        @SuppressWarnings("unchecked") // evaluated only for this action, whose state type is S
        static <S, A extends Action<S>> OneOf conditional(
                Class<A> action, BiPredicate<A, S> condition, boolean isStrong) {
            BiPredicate<Action<?>, Object> untypedCondition =
                    (takenAction, state) -> condition.test(action.cast(takenAction), (S) state);
            return new OneOf(List.of(action), isStrong, Optional.of(untypedCondition));
        }

        /// Returns true if this assumption covers the action in the state `hostState`.
        public boolean includes(Action<?> action, Object hostState) {
            return actions.contains(action.getClass())
                    && when.map(it -> it.test(action, hostState)).orElse(true);
        }
    }

    /// Fair delivery: a packet that can be received infinitely often is received infinitely
    /// often.
    record Delivery() implements Fairness {}

    /// Fair clocks: a clock that can tick infinitely often does so.
    record Clocks() implements Fairness {}

    /// Every crashed host eventually restarts.
    record Restart() implements Fairness {}

    /// Every partition eventually heals.
    record Healing() implements Fairness {}

    /// Round-robin scheduling, which makes every action of every host weakly fair.
    record RoundRobin() implements Fairness {}
}
