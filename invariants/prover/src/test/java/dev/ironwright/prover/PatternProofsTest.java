package dev.ironwright.prover;

import static dev.ironwright.prover.JavaSubsetTest.assertResults;
import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests patterns, switches and sealed types.
@Tag("integration")
class PatternProofsTest {
    private static final String JOBS =
            """
            import dev.ironwright.protocols.*;

            public class Jobs implements Protocol<Jobs.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int workers) {}
                sealed interface Phase {}
                enum Resting implements Phase { IDLE, FAILED }
                record Working(int done, int total) implements Phase {}
                record Finished(int total) implements Phase {}
                record Worker(Phase phase) {}
                sealed interface Order extends Message {}
                record Start(int total) implements Order {}
                record Abort() implements Order {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Worker.class, bounds.workers, _ -> Outcome.to(new Worker(Resting.IDLE)));
                }
                record Command(boolean aborts) implements HostAction<Worker> {
                    public Outcome<Worker> step(Worker self, Local at) {
                        return to(self).send(at.next(), aborts ? new Abort() : new Start(2));
                    }
                }
                record Obey() implements Receive<Worker, Order> {
                    public Outcome<Worker> step(Worker self, Packet<Order> in, Local at) {
                        return switch (in.message()) {
                            case Start(int total) when total > 0 && self.phase.equals(Resting.IDLE) ->
                                to(new Worker(new Working(0, total)));
                            case Start _ -> skip("is busy");
                            case Abort _ -> to(new Worker(Resting.FAILED));
                        };
                    }
                }
                record Work() implements HostAction<Worker> {
                    public Outcome<Worker> step(Worker self, Local at) {
                        if (!(self.phase instanceof Working(var done, var total))) return skip("has no job");
                        return to(new Worker(done + 1 < total ? new Working(done + 1, total) : new Finished(total)));
                    }
                }
                record ProgressIsInRange(At<Worker> worker) implements Invariant {
                    public boolean holds() {
                        return switch (worker.state().phase) {
                            case Working working -> 0 <= working.done && working.done < working.total;
                            case Finished(int total) -> total > 0;
                            case Resting _ -> true;
                        };
                    }
                }
            }
            """;

    @Test
    void sealedTypesInStatesAndPacketsAreProved() {
        assertProved(prove(JOBS));
    }

    @Test
    void validationDetectsWrongVariant() {
        ValidationTest.assertMistranslationIsDetected(
                JOBS, "new Finished(total)", "new Working(0, total)");
    }

    @Test
    @Tag("long")
    void wrongVariantIsViolation() {
        assertInstanceOf(
                ProofOutcome.Violated.class,
                prove(edited(JOBS, "done + 1 < total ?", "done < total ?")).outcome());
    }

    @Test
    void theoremsAboutPatternsAreProved() {
        assertResults(
                "proved",
                """
                Figure f = a < b ? new Square(a) : new Circle(b); return (f instanceof Square s && s.side() == a) == (a < b);
                Figure f = a < b ? new Square(a) : new Circle(b); return !(f instanceof Circle c) || c.radius() <= a;
                Figure f = a < b ? new Square(a) : new Circle(b); if (!(f instanceof Square(int side))) return a >= b; return side < b;
                Figure f = a < b ? new Square(a) : new Circle(b); return (f instanceof Square s ? s.side() : b) == Math.min(a, b);
                Figure f = a < b ? new Square(a) : new Circle(b); return new Framed(f, Optional.of(a)) instanceof Framed(Circle(var radius), var margin) == a >= b;
                Figure f = a < b ? new Square(a) : new Circle(b); return switch (f) { case Square s when s.side() > 3 -> a > 3; case Square _ -> a <= 3; case Circle _ -> a >= b; };
                Figure f = a < b ? new Square(a) : new Circle(b); switch (f) { case Square _, Circle _ -> a++; } return a > bounds.a();
                new Doubled(a) instanceof Doubled(int value) && value == a + a
                (Map.of(a, new Square(1)).get(b) instanceof Square s) == (a == b)
                switch (a) { default -> a != 3; case 3 -> { int next = a + 1; yield next == 4; } }
                int n = 0; switch (a) { case 3: n++; case 4: n += 2; break; default: n--; case 21: n--; } return n == (a == 3 ? 3 : a == 4 ? 2 : a == 21 ? -1 : -2);
                int n = 0; switch (a) { case 3 -> n = 1; case 4 -> n = 2; } return (n == 0) == (a != 3 && a != 4);
                """);
    }

    /// These hold in every sampled state, so that only the solver can reject them.
    @Test
    void statementsThatFailOnlyForUnsampledVariantsAreNotProved() {
        assertResults(
                "not proved",
                """
                Figure f = a < 1000 ? new Square(a) : new Circle(b); return f instanceof Square s && s.side() == a;
                Figure f = a < 1000 ? new Square(a) : new Circle(b); return new Framed(f, Optional.empty()) instanceof Framed(Square _, _);
                Figure f = a < 1000 ? new Square(a) : new Circle(b); return switch (f) { case Square s when s.side() < -1000 -> false; default -> true; };
                Figure f = a < 1000 ? new Square(a) : new Circle(b); return switch (f) { case Circle c when xs.get(c.radius()) > 0 -> true; default -> true; };
                boolean isSafe = true; switch (a) { case 1000: a++; case 1000 + 1: isSafe = a == 1001 && bounds.a() == a; } return isSafe;
                switch (restrict(Map.of(a, Colour.RED), x -> x != 1000).get(a)) { case RED -> true; default -> true; }
                """);
    }

    @Test
    void switchesThatAreNotModelledAreUnsupported() {
        assertResults(
                "not supported",
                """
                int n = 0; boolean isSet = switch (a) { default -> { n = 1; yield true; } }; return n == 1;
                switch (Map.of(a, Colour.RED).get(b)) { case RED, GREEN -> a == b; case null -> a != b; }
                """);
    }
}
