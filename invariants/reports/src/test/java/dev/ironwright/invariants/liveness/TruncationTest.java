package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.protocols.AlwaysEventually;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.When;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.VerdictSentence;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Liveness at the bounds of a search, and fair recovery from faults.
class TruncationTest {

    record Round(int ballot, boolean decided) {}

    /// @param steps true for a step constraint, false for the equivalent state constraint
    /// @param decidesFrom the first ballot that can be decided
    record Ballots(
            @Default("true") boolean steps,
            @Default("3") int most,
            @Default("0") int decidesFrom,
            @Default("false") boolean assumed) {
        boolean states() {
            return !steps;
        }
    }

    /// A proposer that can be overtaken up to ballot 9.
    static final class Duel implements Protocol<Ballots> {
        @Override
        public Setup setup(Ballots bounds) {
            var setup = new Setup().shared(new Round(0, false)).roundRobin();
            return bounds.assumed
                    ? setup.assume("rivals give up", FewSteps.class, FewStates.class)
                    : setup;
        }

        record Overtake() implements SharedAction<Round> {
            @Override
            public Outcome<Round> step(Round r) {
                return r.decided || r.ballot == 9
                        ? skip("is over")
                        : oneOf(to(r), to(new Round(r.ballot + 1, false)));
            }
        }

        record Decide(Ballots bounds) implements SharedAction<Round> {
            @Override
            public Outcome<Round> step(Round r) {
                return to(new Round(r.ballot, r.ballot >= bounds.decidesFrom));
            }
        }

        @When("steps")
        record FewSteps(Change<Round> round, Ballots bounds) implements StepConstraint {
            @Override
            public boolean holds() {
                return round.after().ballot <= bounds.most;
            }
        }

        @When("states")
        record FewStates(Round round, Ballots bounds) implements Constraint {
            @Override
            public boolean holds() {
                return round.ballot <= bounds.most;
            }
        }

        record Decides(Round round) implements EventuallyAlways {
            @Override
            public boolean holds() {
                return round.decided;
            }
        }
    }

    record Node(boolean busy, int until) {}

    enum Timer {
        RENEWED,
        ONCE,
        LATE,
        NEVER
    }

    record Time(
            @Default("ONCE") Timer timer,
            @Default("true") boolean fair,
            @Default("false") boolean assumed) {}

    /// A lease that expires by a timer.
    static final class Lease implements Protocol<Time> {
        @Override
        public Setup setup(Time time) {
            var first = new Node(true, time.timer == Timer.LATE ? 5000 : 2);
            var setup =
                    new Setup()
                            .hosts(Node.class, 2, _ -> Outcome.to(first))
                            .clocks(4, 1)
                            .roundRobin();
            var fair = time.fair ? setup.fairClocks() : setup;
            return time.assumed ? fair.assumeLastTick("time ends") : fair;
        }

        record Take(Clock now, Time time) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return self.busy || time.timer != Timer.RENEWED
                        ? skip("does not renew")
                        : to(new Node(true, now.tick() + 2));
            }
        }

        record Expire(Clock now, Time time) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return now.tick() >= self.until && time.timer != Timer.NEVER
                        ? to(new Node(false, 0))
                        : skip("not at " + now);
            }
        }

        record RunsOut(At<Node> node) implements AlwaysEventually {
            @Override
            public boolean holds() {
                return !node.state().busy;
            }
        }
    }

    record Recovery(@Default("true") boolean restart, @Default("true") boolean healing) {}

    /// Claims about the environment alone.
    static final class Weather implements Protocol<Recovery> {
        @Override
        public Setup setup(Recovery fair) {
            var setup =
                    new Setup()
                            .hosts(Node.class, 2, _ -> Outcome.to(new Node(false, 0)))
                            .faults(new Faults().crashes(Node.class, 2, it -> it).partitions(2))
                            .clocks(1)
                            .fairClocks();
            var restarting = fair.restart ? setup.fairRestart() : setup;
            return fair.healing ? restarting.fairHealing() : restarting;
        }

        record AllUp(Environment now) implements EventuallyAlways {
            @Override
            public boolean holds() {
                return now.down().isEmpty();
            }
        }

        record Connected(Environment now) implements EventuallyAlways {
            @Override
            public boolean holds() {
                return now.groups().isEmpty();
            }
        }

        record Early(At<Node> node, Environment now) implements EventuallyAlways {
            @Override
            public boolean holds() {
                return now.clock(node.id()).tick() < 7;
            }
        }

        record Late(At<Node> node, Environment now) implements EventuallyAlways {
            @Override
            public boolean holds() {
                return now.clock(node.id()).tick() >= 7;
            }
        }
    }

    private static LivenessReport check(Class<?> protocol, Record bounds) {
        return LivenessChecker.check(
                Model.of(protocol).within(bounds),
                Plan.DEFAULT.withDeadlock(false).withWorkers(2),
                new Control(),
                Progress.Listener.SILENT);
    }

    private static void assertResult(String verdict, String bound, LivenessReport found) {
        assertEquals(verdict, found.report().verdict().label());
        assertEquals(
                verdict.equals("holds-within") ? List.of(bound) : List.of(),
                found.claimResults().getFirst().truncatingBounds());
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource({
        "3, 0, false, holds-within",
        "3, 5, false, holds-within",
        "9, 5, false, holds",
        "9, 10, false, liveness",
        "3, 0, true, holds",
        "3, 5, true, liveness"
    })
    void stateAndStepConstraintsGiveSameLivenessVerdict(
            int most, int from, boolean assumed, String verdict) {
        assertResult(
                verdict, "FewSteps", check(Duel.class, new Ballots(true, most, from, assumed)));
        assertResult(
                verdict, "FewStates", check(Duel.class, new Ballots(false, most, from, assumed)));
    }

    @ParameterizedTest
    @CsvSource({
        "RENEWED, true, false, holds-within",
        "LATE, true, false, holds-within",
        "ONCE, true, false, holds",
        "NEVER, true, false, liveness",
        "RENEWED, false, false, liveness",
        "RENEWED, true, true, liveness"
    })
    void clockLimitMakesLivenessInconclusiveOnlyIfLaterTicksWouldMatter(
            Timer timer, boolean fair, boolean assumed, String verdict) {
        assertResult(verdict, "the last tick", check(Lease.class, new Time(timer, fair, assumed)));
    }

    @ParameterizedTest
    @CsvSource({"true, false, holds, liveness", "false, true, liveness, holds"})
    void crashRecoveryIsAssumedFairOnlyIfModelDeclaresIt(
            boolean restart, boolean healing, String up, String connected) {
        var claims = check(Weather.class, new Recovery(restart, healing)).claimResults();
        assertEquals(
                List.of(up, connected, "undecided", "undecided"),
                claims.stream().map(claim -> claim.verdict().label()).toList());
    }

    @Test
    void livenessVerdictTextMentionsTheBoundOrAssumptionItDependsOn() {
        assertPrints(
                "Bounded by the step constraint FewSteps.",
                check(Duel.class, new Ballots(true, 3, 0, false)));
        assertPrints(
                "Assumed: rivals give up (FewSteps).",
                check(Duel.class, new Ballots(true, 3, 0, true)));
        assertPrints(
                "Bounded by the last tick of the clocks (4).",
                check(Lease.class, new Time(Timer.ONCE, true, false)));
        assertPrints(
                "Assumed: time ends (the last tick).",
                check(Lease.class, new Time(Timer.RENEWED, true, true)));
    }

    private static void assertPrints(String expected, LivenessReport found) {
        var sentence = new VerdictSentence(found.report()).fullSentence().toString();

        assertTrue(sentence.contains(expected), sentence);
    }

    @Test
    void declaringAClaimAsAnAssumptionFailsUnlessItIsAConstraint() {
        assertThrows(
                IllegalArgumentException.class,
                () -> new Setup().assume("it decides", Duel.Decides.class));
    }
}
