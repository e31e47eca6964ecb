package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.VerdictSentence;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.Optional;

/// Lassos that are fair only because an assumed bound disables a fair step.
class BoundRelianceTest {

    enum Limit {
        STATES,
        STEPS,
        TICKS,
        CAPACITY
    }

    /// @param slips whether a climber can fall, and then really never arrives
    record Bounds(@Default("STATES") Limit limit, @Default("false") boolean slips) {}

    /// @param fall the number of steps of a fall so far
    record Climber(int height, int fall) {}

    record Call() implements Message {}

    /// Each limit stops the climber at the height 1. A fall takes more steps than that.
    static final class Climb implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            var setup =
                    new Setup()
                            .hosts(Climber.class, 1, _ -> Outcome.to(new Climber(0, 0)))
                            .over(Network.UNORDERED)
                            .capacity(bounds.limit == Limit.CAPACITY ? 1 : 9)
                            .clocks(1)
                            .fairClocks()
                            .assumeLastTick("time ends")
                            .assume("the wall is low", Low.class, SmallSteps.class)
                            .weaklyFair(Rise.class);
            return setup.mayStop();
        }

        record Rise(Clock now, Bounds bounds) implements HostAction<Climber> {
            @Override
            public Outcome<Climber> step(Climber self, Local at) {
                boolean waits = bounds.limit == Limit.TICKS && self.height == 1 && now.tick() < 9;
                return self.fall > 0 || self.height == 3 || waits
                        ? skip("rests")
                        : to(new Climber(self.height + 1, 0)).send(at.self(), new Call());
            }
        }

        record Slip(Bounds bounds) implements HostAction<Climber> {
            @Override
            public Outcome<Climber> step(Climber self, Local at) {
                return bounds.slips && self.height == 1 ? to(new Climber(0, 1)) : skip("holds on");
            }
        }

        record Low(At<Climber> climber, Bounds bounds) implements Constraint {
            @Override
            public boolean holds() {
                return bounds.limit != Limit.STATES || climber.state().height <= 1;
            }
        }

        record SmallSteps(Change<Climber> climber, Bounds bounds) implements StepConstraint {
            @Override
            public boolean holds() {
                return bounds.limit != Limit.STEPS || climber.after().height <= 1;
            }
        }

        record Arrives(At<Climber> climber) implements Eventually {
            @Override
            public boolean holds() {
                return climber.state().height == 3;
            }
        }
    }

    private static Report check(Bounds bounds) {
        return LivenessChecker.check(
                        Model.of(Climb.class).within(bounds),
                        Plan.DEFAULT.withDeadlock(false).withWorkers(1),
                        new Control(),
                        Progress.Listener.SILENT)
                .report();
    }

    private static Optional<BoundReliance> relianceOf(Report report) {
        var violation = assertInstanceOf(Verdict.NotLive.class, report.verdict());
        return BoundReliance.of(report.instance(), violation.property(), violation.lasso());
    }

    @ParameterizedTest
    @CsvSource({
        "STATES, Low, weakly fair Rise of climber0",
        "STEPS, SmallSteps, weakly fair Rise of climber0",
        "TICKS, the last tick, strongly fair clock of climber0",
        "CAPACITY, the channel capacity, weakly fair Rise of climber0"
    })
    void lassoNamesOnlyTheBoundThatDisablesAFairStep(Limit limit, String bound, String condition) {
        var report = check(new Bounds(limit, false));

        assertEquals(
                Optional.of(new BoundReliance(List.of(bound), List.of(condition))),
                relianceOf(report));
        var headline = new VerdictSentence(report).headline().toString();
        assertTrue(headline.contains("fair only because of " + bound + ","), headline);
    }

    @ParameterizedTest
    @EnumSource
    void longerLassoIsPreferredIfItIsFairWithoutTheBounds(Limit limit) {
        var report = check(new Bounds(limit, true));

        assertEquals(Optional.empty(), relianceOf(report));
        var last = report.verdict().counterexample().orElseThrow().last();
        assertTrue(last.toString().contains("fall=1"), last::toString);
        assertFalse(new VerdictSentence(report).headline().toString().contains("fair only"));
    }
}
