package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Failures;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.Optional;

/// Tests that step constraints skip exactly the excluded steps and report the reason.
class StepConstraintTest {

    record Bounds(@Default("3") int most, @Default("false") boolean throwing) {}

    record Counter(int n) {}

    /// Counts in steps of one or two, without end.
    static class Counting implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0)));
        }

        record Count() implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                return oneOf(to(new Counter(self.n + 1)), to(new Counter(self.n + 2)));
            }
        }

        record FewSteps(Count action, Change<Counter> counter, Bounds bounds)
                implements StepConstraint {
            @Override
            public boolean holds() {
                if (bounds.throwing) throw new IllegalStateException("does not expect this");
                return counter.after().n <= bounds.most;
            }

            @Override
            public String reason() {
                return "counts no further";
            }
        }

        record Stops() implements Final {
            @Override
            public boolean holds() {
                return true;
            }
        }
    }

    /// Has a step constraint with a state component, which is not allowed.
    static class ConstraintReadsState implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Counting().setup(bounds);
        }

        record Looks(At<Counter> counter) implements StepConstraint {
            @Override
            public boolean holds() {
                return true;
            }
        }
    }

    private static Instance counting(Map<String, String> bounds) {
        return Model.of(Counting.class).within(bounds, Optional.empty());
    }

    @Test
    void stepConstraintPrunesOnlyViolatingOutcomes() {
        var found = Agreement.on(counting(Map.of()), Plan.DEFAULT);
        assertEquals(4, found.distinct());
        assertEquals(1 + 2 + 2 + 1, found.generated());
    }

    @Test
    void prunedStepIsDisabledWithConstraintReason() {
        var stepper = new SuccessorGenerator(counting(Map.of("most", "0")));
        var start = stepper.initialStates().getFirst();
        assertTrue(stepper.successors(start).isEmpty());
        var reasons = stepper.disabledActions(start).stream().map(Disabled::reason).toList();
        assertEquals("[bounds: counts no further]", reasons.toString());
    }

    @Test
    void outcomesPrunedByAConstraintAreStillRecordedInTheSearchReport() {
        var report = Agreement.check(counting(Map.of()), Plan.DEFAULT);
        var moves = 0;
        for (var cell : report.cells()) {
            moves += ((Outcome.OneOf<?>) cell.answer()).moves().size();
        }
        assertEquals(2 * 4, moves);
    }

    @Test
    void stepConstraintThatThrowsIsAModelError() {
        var failed =
                Failures.of(() -> counting(Map.of("throwing", "true")), Plan.DEFAULT).mistake();
        assertEquals(Mistake.Kind.CLAIM_THREW, failed.kind());
        assertTrue(failed.what().contains("FewSteps"), failed.what());
    }

    @Test
    void stepConstraintThatQuantifiesOverHostStateIsRejected() {
        var thrown =
                assertThrows(MistakeException.class, () -> Model.of(ConstraintReadsState.class));
        assertTrue(thrown.mistake().what().contains("component: counter"));
    }
}
