package dev.ironwright.junit.dial;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;

/// A counter whose proof needs a tested contract.
public final class Dial implements Specification<Dial.Bounds> {
    record Bounds() {}

    record State(int position) {}

    @Opaque
    static int wrap(int position) {
        return position & 3;
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().shared(new State(0));
    }

    record Turn() implements SharedAction<State> {
        @Override
        public Outcome<State> step(State state) {
            return to(new State(wrap(state.position + 1)));
        }
    }

    record InRange(State state) implements Invariant {
        @Override
        public boolean holds() {
            return state.position < 4;
        }
    }

    record Wraps(int position) implements Contract {
        @Override
        public boolean holds() {
            return wrap(position) < 4;
        }
    }
}
