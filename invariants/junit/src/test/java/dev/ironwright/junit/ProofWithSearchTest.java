package dev.ironwright.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

/// Tests the search for lemmas, on a model whose source file also needs JUnit.
class ProofWithSearchTest {
    /// Three switches that close in order, whose claim needs a lemma about the middle one.
    public static final class Cascade implements Specification<Cascade.Bounds> {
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

    @Tag("integration")
    @Test
    void lemmasAreSearchedUnlessThatIsDisabledOrAFailureIsExpected() {
        ProtocolProof.assertProved(Cascade.class);
        ProtocolProof.of(Cascade.class).expect("not-inductive:InOrder").run();
        var failure =
                assertThrows(
                        AssertionFailedError.class,
                        ProtocolProof.of(Cascade.class).noLemmaSearch()::run);
        assertEquals("not-inductive", failure.getActual().getValue());
    }
}
