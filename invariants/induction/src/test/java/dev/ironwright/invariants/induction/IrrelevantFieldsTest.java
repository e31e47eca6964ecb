package dev.ironwright.invariants.induction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.counterexample.RelevantStatePart;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

/// Tests which fields a counterexample to induction reports as irrelevant.
@Tag("integration")
class IrrelevantFieldsTest {

    /// A host may take the lock although another owns it.
    static final class StolenLock implements Protocol<StolenLock.LockBounds> {
        record LockBounds() {}

        record Contender(boolean isInside, boolean isIdle) {}

        record Lock(boolean isTaken, boolean isIdle) {}

        @Override
        public Setup setup(LockBounds bounds) {
            return new Setup()
                    .shared(new Lock(false, false))
                    .hosts(Contender.class, 2, _ -> Outcome.to(new Contender(false, false)));
        }

        record Steal() implements HostSharedAction<Contender, Lock> {
            @Override
            public Outcome<Contender> step(Contender self, Lock lock, Local at) {
                if (!lock.isTaken) return skip("is free");
                return to(new Contender(true, self.isIdle)).write(lock);
            }
        }

        record Exclusive(At<Contender> one, At<Contender> other, Lock lock) implements Invariant {
            @Override
            public boolean holds() {
                return one.id().equals(other.id())
                        || !one.state().isInside
                        || lock.isTaken && !other.state().isInside;
            }
        }
    }

    @Test
    void fieldWhoseValueTheInvariantsDetermineIsNotMarkedIrrelevant() {
        var report =
                Induction.decide(
                        Model.of(StolenLock.class).within(new StolenLock.LockBounds()),
                        new InductionRequest(
                                List.of("Exclusive"),
                                List.of(),
                                InductionLimits.DEFAULT,
                                Plan.DEFAULT.withWorkers(1)),
                        new Control(),
                        Induction.Listener.SILENT);
        var counterexample =
                report.outcomes()
                        .filter(ObligationOutcome.Broken.class::isInstance)
                        .map(ObligationOutcome.Broken.class::cast)
                        .findFirst()
                        .orElseThrow()
                        .counterexample();

        assertEquals(3, counterexample.relevantParts().size(), counterexample::toString);
        for (var part : counterexample.relevantParts()) {
            assertEquals(
                    Set.of("isIdle"),
                    assertInstanceOf(RelevantStatePart.RequiredValue.class, part)
                            .irrelevantFields(),
                    part::toString);
        }
    }
}
