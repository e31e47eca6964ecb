package dev.ironwright.junit.cascade;

import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;

/// Three switches that close in order, whose claim needs a lemma about the middle one.
public final class Cascade implements Specification<Cascade.Bounds> {
    record Bounds() {}

    record State(boolean first, boolean second, boolean third) {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().shared(new State(false, false, false));
    }

    record Start() implements SharedAction<State> {
        @Override
        public Outcome<State> step(State state) {
            return to(new State(true, state.second, state.third));
        }
    }

    record Pass() implements SharedAction<State> {
        @Override
        public Outcome<State> step(State state) {
            return to(new State(state.first, state.first, state.second));
        }
    }

    record InOrder(State state) implements Invariant {
        @Override
        public boolean holds() {
            return state.first || !state.third;
        }
    }
}
