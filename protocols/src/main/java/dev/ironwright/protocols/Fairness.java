package dev.ironwright.protocols;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/// What is taken for granted about steps being taken, without which nothing has to happen at
/// all.
///
/// A step that changes nothing is none: it neither counts as taken nor makes an action
/// enabled. An action is fair in each host by itself, as IronFleet's schedulers are, whatever
/// its parameters.
public sealed interface Fairness extends Assumption {

    /// An action that is enabled from some moment on is taken.
    record Weak(Class<? extends Action<?>> action) implements Fairness {}

    /// An action that is enabled again and again is taken again and again.
    record Strong(Class<? extends Action<?>> action) implements Fairness {}

    /// One or the other of these actions is taken when they are enabled from some moment on, or, when
    /// strong, again and again; in some states only, if it says in which.
    ///
    /// @param when asked of an action and of the state that it moves
    record OneOf(
            List<Class<? extends Action<?>>> actions,
            boolean strong,
            Optional<BiPredicate<Action<?>, Object>> when)
            implements Fairness {

        public OneOf {
            actions = List.copyOf(actions);
        }

        /// An action where this is true of it and of the state that it moves.
        @SuppressWarnings("unchecked") // it is asked of this action alone, which moves such a state
        static <S, A extends Action<S>> OneOf when(
                Class<A> action, BiPredicate<A, S> when, boolean strong) {
            BiPredicate<Action<?>, Object> asked =
                    (taken, state) -> when.test(action.cast(taken), (S) state);
            return new OneOf(List.of(action), strong, Optional.of(asked));
        }

        /// True of an action that counts, in a state in which it does.
        public boolean includes(Action<?> action, Object self) {
            return actions.contains(action.getClass())
                    && when.map(it -> it.test(action, self)).orElse(true);
        }
    }

    /// A packet that can be received again and again is received again and again.
    record Delivery() implements Fairness {}

    /// A clock that can tick again and again ticks again and again: time goes on.
    record Clocks() implements Fairness {}

    /// Every crashed host eventually restarts.
    record Restart() implements Fairness {}

    /// Every partition eventually heals.
    record Healing() implements Fairness {}

    /// Every host tries all its actions in turn, so that each of them is weakly fair.
    record RoundRobin() implements Fairness {}
}
