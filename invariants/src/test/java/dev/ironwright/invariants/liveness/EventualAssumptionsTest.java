package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.Workshops.Bounds;
import dev.ironwright.invariants.liveness.Workshops.Job;
import dev.ironwright.invariants.liveness.Workshops.Office;
import dev.ironwright.invariants.liveness.Workshops.RefinesSwitch;
import dev.ironwright.invariants.liveness.Workshops.Switch;
import dev.ironwright.invariants.liveness.Workshops.Worker;
import dev.ironwright.invariants.liveness.Workshops.Workshop;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

/// Tests each rule for liveness claims that rest on assumptions.
class EventualAssumptionsTest {
    private static final Bounds PLAIN = new Bounds(false, false);

    @Assumed("the noise ends")
    record Quiet(At<Worker> worker) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return !worker.state().isNoisy();
        }
    }

    @Assumed("the noise stays")
    record Noisy(At<Worker> worker) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return worker.state().isNoisy();
        }
    }

    record Unassuming(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.state().isDone();
        }
    }

    @Proof(uses = Quiet.class)
    record Done(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.state().isDone();
        }
    }

    @Proof(uses = {Done.class, Unassuming.class})
    record DoneByLemma(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.state().isDone();
        }
    }

    @Proof(uses = Unassuming.class)
    record DoneByFalseLemma(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.state().isDone();
        }
    }

    @Test
    void assumptionExcludesTheCyclesInWhichATupleIsFalse() {
        assertEquals("liveness NOT_NEEDED", outcome(Unassuming.class));
        assertEquals("holds FOUND", outcome(Done.class));
        assertEquals(List.of(), result(Done.class).warnings());
    }

    @Test
    void lemmaContributesItsAssumptionsButIsNotAssumed() {
        assertEquals("holds FOUND", outcome(DoneByLemma.class));
        assertEquals("liveness NOT_NEEDED", outcome(DoneByFalseLemma.class));
    }

    @Proof(uses = Quiet.class)
    record NoiseLeadsNowhere(At<Worker> worker) implements LeadsTo {
        @Override
        public boolean from() {
            return worker.state().isNoisy();
        }

        @Override
        public boolean to() {
            return false;
        }
    }

    @Test
    void stemAndTriggerMayViolateTheAssumption() {
        var lasso = lasso(NoiseLeadsNowhere.class);
        assertTrue(lasso.stutters());
        assertTrue(
                lasso.trace().last().hosts().stream()
                        .allMatch(it -> it.state().equals(new Worker(false, true))));
    }

    @Assumed("the first worker runs")
    record FirstRuns() implements FairOnly {
        @Override
        public boolean holds() {
            return true;
        }

        @Override
        public boolean runs(HostId host) {
            return host.index() == 0;
        }
    }

    @Assumed("the jobs of the first worker arrive")
    record FirstIsHeard() implements FairOnly {
        @Override
        public boolean holds() {
            return true;
        }

        @Override
        public boolean runs(HostId host) {
            return true;
        }

        @Override
        public boolean delivers(Packet<?> packet) {
            return packet.source().index() == 0;
        }
    }

    @Proof(uses = {Quiet.class, FirstRuns.class})
    record FirstIsDone(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.id().index() != 0 || worker.state().isDone();
        }
    }

    @Proof(uses = {Quiet.class, FirstRuns.class})
    record DoneIfFirstRuns(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.state().isDone();
        }
    }

    @Proof(uses = {Quiet.class, FirstIsHeard.class})
    record SecondIsDone(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.id().index() != 1 || worker.state().isDone();
        }
    }

    @Proof(uses = {FirstIsDone.class, SecondIsDone.class})
    record SomeoneIsDone(Hosts<Worker> workers) implements Eventually {
        @Override
        public boolean holds() {
            return workers.states().anyMatch(Worker::isDone);
        }
    }

    @Test
    void hostThatDoesNotRunMayStop() {
        assertEquals("holds FOUND", outcome(FirstIsDone.class));
        var lasso = lasso(DoneIfFirstRuns.class);
        var duty = new Lasso.Duty("weakly fair Finish of worker1", Lasso.Met.EXEMPT, lasso.loop());
        assertTrue(lasso.duties().contains(duty), lasso.duties()::toString);
    }

    @Test
    void limitsOnFairnessIntersect() {
        assertEquals("holds FOUND", outcome(SecondIsDone.class));
        assertEquals("liveness FOUND", outcome(SomeoneIsDone.class));
    }

    @Proof(uses = FirstIsHeard.class)
    record DoneIfHeard(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.state().isDone();
        }
    }

    @Test
    void exemptStepStillCountsAsTaken() {
        var instance = Model.of(Office.class, List.of(DoneIfHeard.class)).within(PLAIN);
        var verdict =
                assertInstanceOf(
                        Verdict.NotLive.class, Workshops.check(instance).report().verdict());
        assertFalse(verdict.lasso().stutters());
        var claim = instance.model().claim("DoneIfHeard").orElseThrow();
        assertEquals(
                Optional.empty(),
                new ExecutionChecker(instance).violatedFairness(verdict.lasso(), claim));
    }

    @Test
    void limitOnFairnessAppliesOnlyToItsClaim() {
        var found = check(PLAIN, Done.class, DoneIfFirstRuns.class, SecondIsDone.class);
        assertEquals(
                List.of("holds", "liveness", "holds"),
                Values.map(found.claimResults(), it -> it.verdict().label()));
    }

    @Test
    void replayedLassoIsJudgedByTheAssumptionsOfTheClaim() {
        var model = Model.of(Workshop.class, List.of(Done.class, DoneIfFirstRuns.class));
        var checker = new ExecutionChecker(model.within(PLAIN));
        var done = model.claim("Done").orElseThrow();
        var stopped = lasso(DoneIfFirstRuns.class);
        assertEquals(
                Optional.of("weakly fair Finish of worker1"),
                checker.violatedFairness(stopped, done));
        assertEquals(
                Optional.empty(),
                checker.violatedFairness(stopped, model.claim("DoneIfFirstRuns").orElseThrow()));
        assertEquals(Optional.empty(), checker.violatedAssumption(stopped, done));
        assertEquals(
                Optional.of("Quiet"), checker.violatedAssumption(lasso(Unassuming.class), done));
    }

    @Assumed("no worker finishes")
    record Idle(At<Worker> worker) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return !worker.state().isDone();
        }
    }

    @Proof(uses = {Quiet.class, Noisy.class})
    record Contradictory(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.state().isDone();
        }
    }

    @Proof(uses = Idle.class)
    record DoneLeadsNowhere(At<Worker> worker) implements LeadsTo {
        @Override
        public boolean from() {
            return worker.state().isDone();
        }

        @Override
        public boolean to() {
            return false;
        }
    }

    @Test
    void vacuityWarningNamesTheCause() {
        assertEquals("holds NONE", outcome(Contradictory.class));
        assertEquals(
                List.of(
                        "holds vacuously: it assumes Noisy and Quiet, but no fair behaviour"
                                + " satisfies all of them from some point on"),
                result(Contradictory.class).warnings());
        assertEquals(
                List.of("holds vacuously: no fair behaviour that satisfies Idle triggers it"),
                result(DoneLeadsNowhere.class).warnings());
        assertEquals(
                List.of(
                        "holds vacuously: it assumes Quiet, but no fair behaviour satisfies Quiet"
                                + " from some point on"),
                check(new Bounds(false, true), Done.class).claimResults().getFirst().warnings());
    }

    @Assumed("time passes")
    record Late(At<Worker> worker, Environment now) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return now.clock(worker.id()).tick() > 5;
        }
    }

    @Proof(uses = Late.class)
    record DoneLate(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.state().isDone();
        }
    }

    @Test
    void assumptionThatComesTrueAfterTheLastTickIsInconclusive() {
        var result = check(new Bounds(true, false), DoneLate.class).claimResults().getFirst();
        assertEquals(new LivenessVerdict.Undecided(Verdict.Limit.CONSTRAINT), result.verdict());
        assertEquals(AssumptionWitness.UNKNOWN, result.assumptionWitness());
        assertEquals(List.of(), result.warnings());
    }

    @Assumed("the switch is on")
    record On(Switch.Position position) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return position.isOn();
        }
    }

    @Proof(uses = On.class)
    record DoneIfOn(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.state().isDone();
        }
    }

    @Test
    void assumptionReadsTheStateOfARefinementThatIsNotChecked() {
        var model = Model.of(Workshop.class, List.of(RefinesSwitch.class, DoneIfOn.class));
        var found = Workshops.check(model.claiming(List.of("DoneIfOn")).within(PLAIN));
        assertInstanceOf(Verdict.NotLive.class, found.report().verdict());
    }

    @Assumed("a job is a job")
    record OfPacket(Packet<Job> job) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return true;
        }
    }

    @Proof(uses = OfPacket.class)
    record UsesPacket(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.state().isDone();
        }
    }

    @Proof(uses = Quiet.class)
    record QuietChain() implements Chain {
        @Override
        public List<Link> links() {
            return List.of();
        }

        @Override
        public boolean reached() {
            return true;
        }
    }

    @Test
    void unsupportedAssumptionsAreRejected() {
        assertEquals("the assumption OfPacket has a Packet component", error(UsesPacket.class));
        assertEquals(
                "the chain QuietChain cannot rest on the assumption Quiet",
                error(QuietChain.class));
    }

    @Assumed("there is no such role")
    record OfNoRole(At<Job> host) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return false;
        }
    }

    @Proof(uses = OfNoRole.class)
    record UsesNoRole(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.state().isDone();
        }
    }

    @Test
    void assumptionAboutAnUndeclaredRoleIsRejected() {
        var error = assertThrows(MistakeException.class, () -> outcome(UsesNoRole.class));
        assertTrue(error.mistake().what().contains("OfNoRole refers to Job"), error::getMessage);
    }

    @Assumed("fails for the second worker")
    record Throwing(At<Worker> worker) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return List.of(false).get(worker.id().index());
        }
    }

    @Proof(uses = Throwing.class)
    record UsesThrowing(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.state().isDone();
        }
    }

    @Assumed("fails for the second worker")
    record ThrowingLimit() implements FairOnly {
        @Override
        public boolean holds() {
            return true;
        }

        @Override
        public boolean runs(HostId host) {
            return List.of(true).get(host.index());
        }
    }

    @Proof(uses = ThrowingLimit.class)
    record UsesThrowingLimit(At<Worker> worker) implements Eventually {
        @Override
        public boolean holds() {
            return worker.state().isDone();
        }
    }

    @Test
    void assumptionThatThrowsIsAModelError() {
        assertTrue(error(UsesThrowing.class).contains("Throwing"));
        assertTrue(error(UsesThrowingLimit.class).contains("ThrowingLimit"));
    }

    private static String error(Class<?>... types) {
        var verdict = check(PLAIN, types).report().verdict();
        return assertInstanceOf(Verdict.Failed.class, verdict).mistake().what();
    }

    private static Lasso lasso(Class<?> claim) {
        return assertInstanceOf(LivenessVerdict.Violated.class, result(claim).verdict()).lasso();
    }

    private static String outcome(Class<?>... types) {
        var result = result(types);
        return result.verdict().label() + " " + result.assumptionWitness();
    }

    private static LivenessClaimResult result(Class<?>... types) {
        return check(PLAIN, types).claimResults().getFirst();
    }

    private static LivenessReport check(Bounds bounds, Class<?>... types) {
        return Workshops.check(Model.of(Workshop.class, List.of(types)).within(bounds));
    }
}
