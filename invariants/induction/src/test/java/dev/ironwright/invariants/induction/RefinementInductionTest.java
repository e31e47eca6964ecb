package dev.ironwright.invariants.induction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.Specified;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class RefinementInductionTest {
    record Total(int count) {}

    static final class CountSpec implements Specification<CountSpec.None> {
        record None() {}

        @Override
        public Setup setup(None bounds) {
            return new Setup().shared(new Total(0));
        }

        record Increase() implements SharedAction<Total> {
            @Override
            public Outcome<Total> step(Total total) {
                return to(new Total(total.count + 1));
            }
        }
    }

    /// Commits two requests at once, which the refinement allows for only one value of a flag.
    static final class Commits implements Protocol<Commits.Bounds> {
        record Bounds(
                @Default("false") boolean allowedFlag, @Default("false") boolean committingFlag) {}

        record Leader(boolean flag, boolean committed) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Leader.class, 1, _ -> Outcome.to(new Leader(false, false)));
        }

        record Toggle() implements HostAction<Leader> {
            @Override
            public Outcome<Leader> step(Leader self, Local at) {
                return to(new Leader(!self.flag, self.committed));
            }
        }

        record Commit(Bounds bounds) implements HostAction<Leader> {
            @Override
            public Outcome<Leader> step(Leader self, Local at) {
                return self.flag == bounds.committingFlag
                        ? to(new Leader(self.flag, true))
                        : skip("wrong flag");
            }
        }

        record Anything(At<Leader> leader) implements Invariant {
            @Override
            public boolean holds() {
                return true;
            }
        }

        record Counts(At<Leader> leader, Bounds bounds) implements Refinement<Total> {
            @Override
            public Specified specification() {
                return new CountSpec().within(new CountSpec.None());
            }

            @Override
            public Total abstraction() {
                return new Total(leader.state().committed ? 2 : 0);
            }

            @Override
            public int steps() {
                return leader.state().flag == bounds.allowedFlag ? 2 : 1;
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void refinementTakesAllowedNumberOfAbstractStepsFromTheStateBeforeTheStep(
            boolean allowedFlag, boolean committingFlag) {
        var report =
                Induction.decide(
                        Model.of(Commits.class)
                                .within(new Commits.Bounds(allowedFlag, committingFlag)),
                        new InductionRequest(
                                List.of("Anything"),
                                List.of(),
                                InductionLimits.DEFAULT,
                                Plan.DEFAULT.withWorkers(1)),
                        new Control(),
                        Induction.Listener.SILENT);

        var answers = List.copyOf(report.refinementOutcomes().values());
        assertEquals(1, answers.size());
        assertEquals(
                allowedFlag != committingFlag,
                answers.getFirst() instanceof ObligationOutcome.Broken,
                answers::toString);
    }
}
