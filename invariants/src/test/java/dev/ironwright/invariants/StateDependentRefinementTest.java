package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.claims.refinement.BoundedSpecification;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.Specified;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.function.IntSupplier;

/// Tests refinements whose `steps()` or `specification()` reads state that the abstraction does
/// not read.
class StateDependentRefinementTest {
    private static final Plan PLAN = Plan.DEFAULT.withDeadlock(false);

    /// The method of the refinement that reads the size of the batch.
    enum Dependency {
        STEPS,
        STEPS_THAT_THROW_WITHOUT_BATCH,
        SPECIFICATION_BOUNDS
    }

    static final class CountSpec implements Specification<CountSpec.Factor> {
        record Factor(@Default("1") int value) {}

        record Total(int count, int stride) {}

        private final IntSupplier stride;

        CountSpec(IntSupplier stride) {
            this.stride = stride;
        }

        @Override
        public Setup setup(Factor factor) {
            return new Setup().shared(new Total(0, stride.getAsInt()));
        }

        record Increase(Factor factor) implements SharedAction<Total> {
            @Override
            public Outcome<Total> step(Total total) {
                return to(new Total(total.count + factor.value, total.stride));
            }
        }
    }

    /// Leaders commit batches of one or two requests. The bug commits a retried request twice,
    /// which makes the same abstract change as an earlier, correct step.
    static final class Batches implements Protocol<Batches.Bounds> {
        record Bounds(@Default("STEPS") Dependency dependency, @Default("false") boolean hasBug) {}

        record Leader(int batch, boolean retried, int committed) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Leader.class, 1, _ -> Outcome.to(new Leader(0, false, 0)));
        }

        record Collect(boolean two) implements HostAction<Leader> {
            @Override
            public Outcome<Leader> step(Leader self, Local at) {
                return self.batch > 0 || self.committed > 2
                        ? skip("busy")
                        : to(new Leader(two ? 2 : 1, false, self.committed));
            }
        }

        record Retry() implements HostAction<Leader> {
            @Override
            public Outcome<Leader> step(Leader self, Local at) {
                return self.batch != 1
                        ? skip("no single request")
                        : to(new Leader(1, true, self.committed));
            }
        }

        record Commit(Bounds bounds) implements HostAction<Leader> {
            @Override
            public Outcome<Leader> step(Leader self, Local at) {
                int duplicates = bounds.hasBug && self.retried ? 1 : 0;
                return self.batch == 0
                        ? skip("no batch")
                        : to(new Leader(0, false, self.committed + self.batch + duplicates));
            }
        }

        record Counts(At<Leader> leader, Bounds bounds) implements Refinement<CountSpec.Total> {
            @Override
            public Specified specification() {
                int factor =
                        bounds.dependency == Dependency.SPECIFICATION_BOUNDS
                                ? leader.state().batch
                                : 1;
                return new CountSpec(() -> 1).within(new CountSpec.Factor(factor));
            }

            @Override
            public CountSpec.Total abstraction() {
                return new CountSpec.Total(leader.state().committed, 1);
            }

            @Override
            public int steps() {
                return switch (bounds.dependency) {
                    case STEPS -> leader.state().batch;
                    case STEPS_THAT_THROW_WITHOUT_BATCH ->
                            List.of(1, 2).get(leader.state().batch - 1);
                    case SPECIFICATION_BOUNDS -> 1;
                };
            }
        }
    }

    private static Instance batches(Dependency dependency, boolean hasBug) {
        return Model.of(Batches.class).within(new Batches.Bounds(dependency, hasBug));
    }

    @ParameterizedTest
    @EnumSource
    void abstractStepThatIsAllowedInOneStateIsStillAViolationInAnother(Dependency dependency) {
        var instance = batches(dependency, true);
        for (var order : List.of(Order.BREADTH_FIRST, Order.DEPTH_FIRST, Order.SYMBOLIC)) {
            for (var mode :
                    List.of(
                            Optimizations.ON,
                            Optimizations.OFF,
                            Optimizations.EAGER,
                            Optimizations.DIRECT)) {
                var plan = PLAN.withWorkers(1).withOrder(order).withOptimizations(mode);
                var verdict = Agreement.check(instance, plan).verdict();
                assertEquals(
                        "Counts",
                        assertInstanceOf(Verdict.Violated.class, verdict, order + " " + mode)
                                .property());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void refinementHoldsWhenAllowedAbstractStepsDependOnTheConcreteState(Dependency dependency) {
        var instance = batches(dependency, false);
        for (var order : List.of(Order.BREADTH_FIRST, Order.SYMBOLIC)) {
            for (var mode :
                    List.of(
                            Optimizations.ON,
                            Optimizations.OFF,
                            Optimizations.EAGER,
                            Optimizations.DIRECT)) {
                var plan = PLAN.withWorkers(1).withOrder(order).withOptimizations(mode);
                assertEquals(
                        new Verdict.Holds(),
                        Agreement.check(instance, plan).verdict(),
                        order + " " + mode);
            }
        }
    }

    private static BoundedSpecification withStride(int stride) {
        return new BoundedSpecification(
                new CountSpec(() -> stride).within(new CountSpec.Factor(1)));
    }

    @Test
    void specificationsAreEqualOnlyIfTheyCaptureEqualValues() {
        assertEquals(withStride(2), withStride(2));
        assertFalse(withStride(2).equals(withStride(3)));
    }
}
