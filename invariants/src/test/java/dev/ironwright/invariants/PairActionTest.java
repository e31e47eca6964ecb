package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.partialorder.PartialOrderSupport;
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

/// Tests actions that update two hosts atomically.
class PairActionTest {

    /// Replicas that count what they have seen, and meet to take the greater count.
    static class Counters implements Protocol<Counters.Bounds> {
        record Bounds(
                @Default("3") int replicas,
                @Default("2") int most,
                @Default("0") int crashes,
                @Default("false") boolean careless) {}

        record Replica(int seen) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Replica.class, bounds.replicas, _ -> Outcome.to(new Replica(0)))
                    .symmetric(Replica.class)
                    .faults(new Faults().crashes(Replica.class, bounds.crashes, it -> it));
        }

        record Count(Bounds bounds) implements HostAction<Replica> {
            @Override
            public Outcome<Replica> step(Replica self, Local at) {
                return self.seen == bounds.most ? skip("is full") : to(new Replica(self.seen + 1));
            }
        }

        record Merge(Bounds bounds) implements PairAction<Replica, Replica> {
            @Override
            public Outcome<Replica> step(Replica self, At<Replica> other, Local at) {
                if (self.seen == other.state().seen) return skip("both have seen the same");
                if (bounds.careless) return to(self).write("greater");
                var greater = new Replica(Math.max(self.seen, other.state().seen));
                return to(greater).write(greater);
            }
        }

        record NeverLess(Change<Replica> replica) implements StepInvariant {
            @Override
            public boolean holds() {
                return replica.after().seen >= replica.before().seen;
            }
        }

        record Apart(At<Replica> one, At<Replica> other, Bounds bounds) implements Reachable {
            @Override
            public boolean holds() {
                return other.state().seen - one.state().seen == bounds.most;
            }
        }

        record MayRest() implements Final {
            @Override
            public boolean holds() {
                return true;
            }
        }
    }

    private static Instance counters(Map<String, String> bounds) {
        return Model.of(Counters.class).within(bounds, Optional.empty());
    }

    @Test
    void twoHostActionUpdatesBothHosts() {
        var found = Agreement.on(counters(Map.of("replicas", "2", "most", "1")), Plan.DEFAULT);
        assertEquals(4, found.distinct());
        // 0 0: two may count. 0 1 and 1 0: one may count, and each may begin to merge. 1 1: none.
        assertEquals(1 + 2 + 2 * 3, found.generated());
    }

    @Test
    void checkerMatchesReferenceExplorerOnTwoHostActionsWithCrashes() {
        var found =
                Agreement.on(
                        counters(Map.of("replicas", "2", "most", "1", "crashes", "1")),
                        Plan.DEFAULT);
        assertEquals("holds", found.verdict());
    }

    @Test
    void symmetryReductionAppliesToPairActions() {
        var all = Agreement.check(counters(Map.of()), Plan.DEFAULT.withSymmetry(Plan.Symmetry.OFF));
        var reduced =
                Agreement.check(counters(Map.of()), Plan.DEFAULT.withSymmetry(Plan.Symmetry.ON));
        assertEquals(27, all.census().distinct());
        assertEquals(10, reduced.census().distinct());
        assertTrue(reduced.verdict() instanceof Verdict.Holds);
    }

    @Test
    void reasonForDisabledTwoHostActionNamesTheSecondHost() {
        var stepper = new SuccessorGenerator(counters(Map.of("replicas", "2")));
        var reasons =
                stepper.disabledActions(stepper.initialStates().getFirst()).stream()
                        .map(Disabled::reason)
                        .toList();
        assertEquals(
                "[with replica1: both have seen the same, with replica0: both have seen the same]",
                reasons.toString());
    }

    @Test
    void twoHostActionThatGivesTheOtherHostAStateOfTheWrongTypeIsAnError() {
        var failed =
                Failures.of(() -> counters(Map.of("careless", "true")), Plan.DEFAULT).mistake();
        assertEquals(Mistake.Kind.MALFORMED, failed.kind());
        assertTrue(failed.what().contains("wrote greater"), failed.what());
    }

    @Test
    void twoHostActionDisablesPartialOrderReductionAndReportSaysWhy() {
        assertEquals(
                Optional.of("two hosts act together: Merge"),
                PartialOrderSupport.whyUnsupported(counters(Map.of())));
    }

    /// Has a pair action whose second role is not declared.
    static class Alone implements Protocol<Counters.Bounds> {
        record One(int n) {}

        record Nobody(int n) {}

        @Override
        public Setup setup(Counters.Bounds bounds) {
            return new Setup().hosts(One.class, 1, _ -> Outcome.to(new One(0)));
        }

        record Meet() implements PairAction<One, Nobody> {
            @Override
            public Outcome<One> step(One self, At<Nobody> other, Local at) {
                return stay();
            }
        }
    }

    @Test
    void twoHostActionOnAnUndeclaredHostTypeIsRejected() {
        var thrown =
                assertThrows(
                        MistakeException.class,
                        () -> Model.of(Alone.class).within(Map.of(), Optional.empty()));
        assertTrue(thrown.mistake().what().contains("state Nobody"), thrown.mistake().what());
    }
}
