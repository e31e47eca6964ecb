package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.validation.ModelSizes;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests that the prover's search for violations includes walks that restart.
class ShortSearchTest {

    /// A combination lock, which a wrong digit jams. Its noise defeats breadth-first search.
    public static final class Safe implements Protocol<Safe.Bounds> {
        record Bounds(@Default("0,1,2,3") List<Integer> digits) {}

        record Dial(int correct, boolean isJammed, long noise) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().shared(new Dial(0, false, 100)).mayStop();
        }

        record Enter(int digit) implements SharedAction<Dial> {
            @Override
            public Outcome<Dial> step(Dial dial) {
                if (dial.isJammed) {
                    return skip("is jammed");
                }
                return digit % 2 == dial.correct % 2
                        ? to(new Dial(dial.correct + 1, false, 4 * dial.noise + digit))
                        : to(new Dial(0, true, 100));
            }
        }

        record StaysClosed(Dial dial) implements Invariant {
            @Override
            public boolean holds() {
                return dial.correct < 24;
            }
        }
    }

    @Test
    void violationBeyondPlainWalksIsFoundAndNotCalledShortest() {
        var instance = Model.of(Safe.class).within(Map.of(), Optional.empty());
        var search =
                new ShortSearch(20_000, new TimeBudget(InductionLimits.DEFAULT, new Control()));
        var report =
                search.run(
                        new ModelSizes.SizedInstance(instance, Map.of()),
                        instance.model().claims());
        assertEquals("violated", report.verdict().label());
        assertFalse(report.findsShortest());
    }
}
