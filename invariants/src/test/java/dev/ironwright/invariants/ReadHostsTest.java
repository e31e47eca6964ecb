package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.partialorder.PartialOrderSupport;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Tests actions that read the states of all hosts atomically.
class ReadHostsTest {

    /// Workers rest when they have nothing to do; an observer says when all are done.
    static class Workshop implements Protocol<Workshop.Bounds> {
        record Bounds(
                @Default("3") int workers,
                @Default("2") int tasks,
                @Default("0") int crashes,
                @Default("false") boolean hasty,
                @Default("false") boolean byName) {}

        record Worker(int left) {}

        record Boss(boolean idle) {}

        record Board(boolean done, Set<HostId> resting) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .shared(new Board(false, Set.of()))
                    .hosts(Boss.class, 1, _ -> Outcome.to(new Boss(false)))
                    .hosts(Worker.class, bounds.workers, _ -> Outcome.to(new Worker(bounds.tasks)))
                    .symmetric(Worker.class)
                    .faults(
                            new Faults()
                                    .crashes(
                                            Worker.class,
                                            bounds.crashes,
                                            _ -> new Worker(bounds.tasks)));
        }

        record Work() implements HostAction<Worker> {
            @Override
            public Outcome<Worker> step(Worker self, Local at) {
                return self.left == 0 ? skip("is done") : to(new Worker(self.left - 1));
            }
        }

        record Look(Bounds bounds) implements ReadHosts<Board, Worker> {
            @Override
            public Outcome<Board> step(Board shared, Hosts<Worker> hosts) {
                var resting = new TreeSet<HostId>();
                hosts.stream()
                        .filter(each -> each.state().left == 0)
                        .filter(each -> !bounds.byName || each.id().index() > 0)
                        .forEach(each -> resting.add(each.id()));
                if (resting.equals(shared.resting)) return skip("nothing is new");
                int required = bounds.hasty ? 1 : hosts.size();
                return to(new Board(resting.size() >= required, Set.copyOf(resting)));
            }
        }

        record DoneIsDone(At<Worker> worker, Board board, Bounds bounds) implements Invariant {
            @Override
            public boolean holds() {
                return !board.done || worker.state().left == 0 || bounds.crashes > 0;
            }
        }

        record AllDone(Board board) implements Reachable {
            @Override
            public boolean holds() {
                return board.done;
            }
        }

        record MayRest() implements Final {
            @Override
            public boolean holds() {
                return true;
            }
        }
    }

    private static Instance workshop(Map<String, String> bounds) {
        return Model.of(Workshop.class).within(bounds, Optional.empty());
    }

    @Test
    void actionReadsAllHostStatesAtomically() {
        assertEquals("holds", Agreement.on(workshop(Map.of()), Plan.DEFAULT).verdict());
        var hasty = Agreement.on(workshop(Map.of("hasty", "true")), Plan.DEFAULT);
        assertEquals(Optional.of("DoneIsDone"), hasty.property());
    }

    @Test
    void checkerMatchesReferenceExplorerWhenActionsReadHostsThatCanCrash() {
        var bounds = Map.of("workers", "2", "crashes", "1");
        assertEquals("holds", Agreement.on(workshop(bounds), Plan.DEFAULT).verdict());
    }

    @ParameterizedTest
    @EnumSource(
            value = Plan.Symmetry.class,
            names = {"ON", "OFF"})
    void symmetryReductionAppliesToActionsThatReadAllHosts(Plan.Symmetry symmetry) {
        var report = Agreement.check(workshop(Map.of()), Plan.DEFAULT.withSymmetry(symmetry));
        assertEquals(new Verdict.Holds(), report.verdict());
        assertEquals(symmetry == Plan.Symmetry.ON ? 20 : 64, report.census().distinct());
    }

    @Test
    void actionThatReadsHostIndexIsRejectedAsAsymmetric() {
        var report =
                Agreement.check(
                        workshop(Map.of("byName", "true")),
                        Plan.DEFAULT.withSymmetry(Plan.Symmetry.ON));
        var failed = (Verdict.Failed) report.verdict();
        assertEquals(Mistake.Kind.NOT_SYMMETRIC, failed.mistake().kind());
        assertTrue(failed.mistake().what().contains("Look"), failed.mistake().what());
    }

    @Test
    void disabledGlobalActionIsReportedWithReasonAndWithoutHost() {
        var stepper = new SuccessorGenerator(workshop(Map.of()));
        var disabled = stepper.disabledActions(stepper.initialStates().getFirst());
        assertEquals("nothing is new", disabled.getFirst().reason());
        assertEquals(Optional.empty(), disabled.getFirst().host());
    }

    @Test
    void readingAllHostsDisablesPartialOrderReduction() {
        assertEquals(
                Optional.of("hosts share variables"),
                PartialOrderSupport.whyUnsupported(workshop(Map.of())));
    }
}
