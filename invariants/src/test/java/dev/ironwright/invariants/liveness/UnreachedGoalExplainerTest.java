package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tests the explanation of an unreachable goal for each kind of blocked action.
class UnreachedGoalExplainerTest {

    /// What is wrong with the petition.
    public enum Fault {
        NOBODY_SIGNS,
        CLERK_WANTS_MORE,
        CLERK_FORGETS,
        CLERK_MAY_NOT,
        GOAL_IS_ABSURD
    }

    /// A crier calls, citizens sign, and a clerk grants what two have signed. A dog barks.
    public static final class Petition implements Protocol<Petition.Bounds> {

        public record Bounds(@Default("NOBODY_SIGNS") Fault fault) {
            boolean walled() {
                return fault == Fault.CLERK_MAY_NOT;
            }
        }

        public record Crier(boolean called) {}

        public record Citizen(boolean signed) {}

        public record Clerk(Set<HostId> names, boolean granted) {}

        public record Dog(boolean barks) {}

        public record Call() implements Message {}

        public record Signature() implements Message {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Crier.class, 1, _ -> Outcome.to(new Crier(false)))
                    .hosts(Citizen.class, 2, _ -> Outcome.to(new Citizen(false)))
                    .hosts(Clerk.class, 1, _ -> Outcome.to(new Clerk(Set.of(), false)))
                    .hosts(Dog.class, 1, _ -> Outcome.to(new Dog(false)));
        }

        record Bark() implements HostAction<Dog> {
            @Override
            public Outcome<Dog> step(Dog self, Local at) {
                return self.barks ? skip("has barked") : to(new Dog(true));
            }
        }

        record CallOut() implements HostAction<Crier> {
            @Override
            public Outcome<Crier> step(Crier self, Local at) {
                if (self.called) return skip("has called");
                return to(new Crier(true)).broadcast(at.hosts(Citizen.class), new Call());
            }
        }

        record Sign(Bounds bounds) implements Receive<Citizen, Call> {
            @Override
            public Outcome<Citizen> step(Citizen self, Packet<Call> in, Local at) {
                if (self.signed) return skip("has signed");
                if (bounds.fault == Fault.NOBODY_SIGNS) return skip("cannot write");
                return to(new Citizen(true)).send(at.host(Clerk.class), new Signature());
            }
        }

        record Count(Bounds bounds) implements Receive<Clerk, Signature> {
            @Override
            public Outcome<Clerk> step(Clerk self, Packet<Signature> in, Local at) {
                if (self.names.contains(in.source())) return skip("knows the name");
                if (bounds.fault == Fault.CLERK_FORGETS) return to(self);
                var names =
                        Stream.concat(self.names.stream(), Stream.of(in.source()))
                                .collect(Collectors.toUnmodifiableSet());
                return to(new Clerk(names, false));
            }
        }

        record Grant(Bounds bounds) implements HostAction<Clerk> {
            @Override
            public Outcome<Clerk> step(Clerk self, Local at) {
                if (self.granted) return skip("has granted it");
                int required = bounds.fault == Fault.CLERK_WANTS_MORE ? 3 : 2;
                if (self.names.size() < required) return skip("too few names");
                return to(new Clerk(self.names, true));
            }
        }

        record Granted(At<Clerk> clerk, Bounds bounds) implements Reachable {
            @Override
            public boolean holds() {
                return clerk.state().granted && bounds.fault != Fault.GOAL_IS_ABSURD;
            }
        }

        @When("walled")
        record NothingIsGranted(At<Clerk> clerk) implements Constraint {
            @Override
            public boolean holds() {
                return !clerk.state().granted;
            }
        }
    }

    private static GoalObstacle obstacle(Fault fault) {
        var petition = Model.of(Petition.class).within(new Petition.Bounds(fault));
        var plan = Plan.DEFAULT.withWorkers(1).withDeadlock(false);
        var found = LivenessChecker.check(petition, plan, new Control(), Progress.Listener.SILENT);
        assertEquals("unreached", found.report().verdict().label());
        assertEquals(1, found.goalObstacles().size());
        return found.goalObstacles().getFirst();
    }

    private static Set<String> blockedActions(GoalObstacle obstacle) {
        return obstacle.blockedActions().stream()
                .map(UnreachedGoalExplainerTest::words)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static String words(Disabled disabled) {
        return disabled.action().getClass().getSimpleName() + ": " + disabled.reason();
    }

    /// Returns the action names of the steps that the report lists as progress towards the
    /// unreached goal.
    private static List<String> steps(GoalObstacle obstacle) {
        return obstacle.progressStepIndices().stream()
                .map(index -> obstacle.trace().transitions().get(index).step())
                .map(step -> ((Step.Taken) step).action())
                .map(action -> action.getClass().getSimpleName())
                .toList();
    }

    @Test
    void reportListsNeverEnabledActionAndTheActionsItBlocks() {
        var obstacle = obstacle(Fault.NOBODY_SIGNS);
        assertEquals(List.of("CallOut"), steps(obstacle));
        assertEquals(
                Set.of(
                        "Sign: cannot write",
                        "Count: there is no Signature to receive",
                        "Grant: too few names"),
                blockedActions(obstacle));
    }

    @Test
    void unreachedGoalReportShowsTheBlockingGuardInTheStateClosestToTheGoal() {
        var obstacle = obstacle(Fault.CLERK_WANTS_MORE);
        assertEquals(Set.of("Grant: too few names"), blockedActions(obstacle));
        assertEquals("Count", steps(obstacle).getLast());
        var clerk = obstacle.trace().last().hosts().get(3).state();
        assertEquals(2, ((Petition.Clerk) clerk).names().size());
    }

    @Test
    void stutteringActionIsReportedAsEnabledWithoutEffect() {
        assertEquals(
                Set.of("Count: is enabled, but changes nothing", "Grant: too few names"),
                blockedActions(obstacle(Fault.CLERK_FORGETS)));
    }

    @Test
    void constraintThatPrunesGoalStateIsReported() {
        assertEquals(
                Set.of("Grant: is enabled, but a constraint prunes the next state"),
                blockedActions(obstacle(Fault.CLERK_MAY_NOT)));
    }

    @Test
    void reportForImpossibleGoalEndsWithTheLastActionThatAffectsTheGoal() {
        var obstacle = obstacle(Fault.GOAL_IS_ABSURD);
        assertEquals("Grant", steps(obstacle).getLast());
        assertEquals(Set.of("Grant: has granted it"), blockedActions(obstacle));
    }
}
