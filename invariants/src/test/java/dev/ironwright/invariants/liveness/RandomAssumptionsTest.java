package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.liveness.RandomTokenProtocol.Bounds;
import dev.ironwright.invariants.liveness.RandomTokenProtocol.Host;
import dev.ironwright.invariants.liveness.RandomTokenProtocol.Resending;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.AlwaysEventually;
import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.FairOnly;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.Running;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Compares the liveness checker with the reference on random protocols whose claims rest on
/// random assumptions.
class RandomAssumptionsTest {
    private static final List<Class<?>> CLAIMS =
            List.of(Answers.class, Begins.class, Repeats.class, Rests.class);
    static final Model MODEL =
            Model.of(RandomTokenProtocol.class, CLAIMS)
                    .claiming(Values.map(CLAIMS, Class::getSimpleName));
    private static final List<Optimizations> MODES =
            List.of(Optimizations.ON, Optimizations.DIRECT, Optimizations.OFF, Optimizations.EAGER);

    @Assumed("each host avoids some states")
    record Calm(At<Host> host, Bounds bounds) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return bounds.oneIn(3, "always calm") || !bounds.oneIn(4, "restless", host);
        }
    }

    @Assumed("some hosts run")
    record Running(Bounds bounds) implements FairOnly {
        @Override
        public boolean holds() {
            return true;
        }

        @Override
        public boolean runs(HostId host) {
            return !bounds.oneIn(4, "stops", host);
        }
    }

    @Assumed("some packets arrive")
    record Delivering(Bounds bounds) implements FairOnly {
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
            return !bounds.oneIn(2, "lost", packet);
        }
    }

    private static boolean isTrigger(At<Host> host, Bounds bounds) {
        return bounds.oneIn(2, "from", host);
    }

    private static boolean isGoal(At<Host> host, Bounds bounds) {
        return bounds.oneIn(2, "goal", host);
    }

    @Proof(uses = {Calm.class, Running.class, Delivering.class})
    record Answers(At<Host> host, Bounds bounds) implements LeadsTo {
        @Override
        public boolean from() {
            return isTrigger(host, bounds);
        }

        @Override
        public boolean to() {
            return isGoal(host, bounds);
        }
    }

    @Proof(uses = Answers.class)
    record Begins(At<Host> host, Bounds bounds) implements Eventually {
        @Override
        public boolean holds() {
            return isGoal(host, bounds);
        }
    }

    @Proof(uses = Answers.class)
    record Repeats(At<Host> host, Bounds bounds) implements AlwaysEventually {
        @Override
        public boolean holds() {
            return isGoal(host, bounds);
        }
    }

    @Proof(uses = Answers.class)
    record Rests(At<Host> host, Bounds bounds) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return isGoal(host, bounds);
        }
    }

    @Test
    void verdictMatchesReference() {
        Sweeps.forEach(Sweeps.range(0, 8), seed -> new Comparison(new Bounds(seed)).compare());
    }

    @Test
    void verdictMatchesReferenceUnderFairLoss() {
        compareUnderFairLoss(Sweeps.range(0, 4));
    }

    @Tag("extended")
    @Test
    void verdictMatchesReferenceUnderFairLossOnMoreProtocols() {
        compareUnderFairLoss(Sweeps.range(4, 60));
    }

    private static void compareUnderFairLoss(LongStream seeds) {
        Sweeps.forEach(
                seeds, seed -> new Comparison(new Bounds(seed, Resending.FAIR_LOSS)).compare());
    }

    @Tag("extended")
    @Test
    void verdictMatchesReferenceWhereAssumptionsMatter() {
        var seen = new TreeSet<String>();
        Sweeps.forEach(
                Sweeps.anchoredRange(0, 200),
                seed -> seen.addAll(new Comparison(new Bounds(seed)).compare()));
        assertEquals(
                List.of(
                        "holds FOUND",
                        "holds NONE",
                        "holds only if calm",
                        "liveness FOUND",
                        "undecided FOUND",
                        "undecided UNKNOWN",
                        "violated by a lost packet",
                        "violated by a stopped host"),
                List.copyOf(seen));
    }

    /// The comparison for one random protocol.
    private static final class Comparison {
        private final Bounds bounds;
        private final Instance instance;
        private final ReferenceLivenessGraph graph;
        private final ReferenceLivenessGraph withoutLosses;
        private final ReferenceLivenessGraph withoutStops;
        private final Set<String> seen = new TreeSet<>();

        Comparison(Bounds bounds) {
            this.bounds = bounds;
            instance = MODEL.within(bounds);
            graph =
                    new ReferenceLivenessGraph(
                            instance, this::isAdmitted, it -> isStopped(it) || isLost(it));
            withoutLosses = new ReferenceLivenessGraph(instance, this::isAdmitted, this::isStopped);
            withoutStops = new ReferenceLivenessGraph(instance, this::isAdmitted, this::isLost);
        }

        /// Returns the kinds of outcome that occurred.
        Set<String> compare() {
            var plan =
                    Plan.DEFAULT
                            .withWorkers(2)
                            .withDeadlock(false)
                            .withOptimizations(
                                    MODES.get(Math.floorMod(bounds.seed(), MODES.size())));
            var found =
                    LivenessChecker.check(instance, plan, new Control(), Progress.Listener.SILENT);
            assertEquals(graph.states().isEmpty() ? 0 : CLAIMS.size(), found.claimResults().size());
            found.claimResults().forEach(this::compare);
            return seen;
        }

        private void compare(LivenessClaimResult result) {
            var name = result.claimName();
            boolean isViolated = isViolated(name, graph, this::isCalm);
            boolean isTruncated =
                    IntStream.range(0, graph.states().size())
                            .anyMatch(s -> graph.edges(s).stream().anyMatch(it -> it.to() < 0));
            var label = isTruncated ? "undecided" : "holds";
            assertEquals(isViolated ? "liveness" : label, result.verdict().label(), name);
            boolean hasWitness =
                    graph.hasFairBehaviour(
                            s -> isPending(name, s, 0) || isPending(name, s, 1),
                            _ -> true,
                            _ -> true,
                            this::isCalm);
            var absence = isTruncated ? AssumptionWitness.UNKNOWN : AssumptionWitness.NONE;
            assertEquals(
                    hasWitness ? AssumptionWitness.FOUND : absence,
                    result.assumptionWitness(),
                    name);
            assertEquals(
                    !hasWitness && !isTruncated,
                    result.warnings().stream().anyMatch(it -> it.startsWith("holds vacuously: ")));
            seen.add(result.verdict().label() + " " + result.assumptionWitness());
            if (result.verdict() instanceof LivenessVerdict.Violated(var _, var lasso)) {
                assertCounterexample(name, lasso);
                note(!isViolated(name, withoutLosses, this::isCalm), "violated by a lost packet");
                note(!isViolated(name, withoutStops, this::isCalm), "violated by a stopped host");
            } else {
                note(hasWitness && isViolated(name, graph, _ -> true), "holds only if calm");
            }
        }

        private void note(boolean occurred, String outcome) {
            if (occurred) {
                seen.add(outcome);
            }
        }

        private void assertCounterexample(String name, Lasso lasso) {
            var states = lasso.trace().states();
            assertTrue(graph.isFairLasso(lasso), name);
            assertTrue(
                    states.subList(lasso.loop(), states.size()).stream()
                            .allMatch(it -> isCalm(graph.states().indexOf(it))));
            var claim = MODEL.claim(name).orElseThrow();
            var checker = new ExecutionChecker(instance);
            assertTrue(checker.refutes(lasso, claim), name);
            assertEquals(Optional.empty(), checker.violatedFairness(lasso, claim));
            assertEquals(Optional.empty(), checker.violatedAssumption(lasso, claim));
        }

        private boolean isViolated(String name, ReferenceLivenessGraph in, IntPredicate assumed) {
            return IntStream.range(0, 2)
                    .anyMatch(host -> {
                        IntPredicate misses = s -> !isGoal(at(s, host), bounds);
                        return in.hasFairBehaviour(
                                s -> isPending(name, s, host),
                                name.equals("Rests") ? _ -> true : misses,
                                misses,
                                assumed);
                    });
        }

        private boolean isPending(String name, int state, int host) {
            return !isGoal(at(state, host), bounds)
                    && switch (name) {
                        case "Answers" -> isTrigger(at(state, host), bounds);
                        case "Begins" -> graph.isInitial(state);
                        default -> true;
                    };
        }

        private boolean isCalm(int state) {
            return new Calm(at(state, 0), bounds).holds() && new Calm(at(state, 1), bounds).holds();
        }

        private boolean isStopped(Step step) {
            if (step instanceof Step.Drop it) {
                return !new Running(bounds).runs(it.packet().destination());
            }
            return step instanceof Step.Taken it && !new Running(bounds).runs(it.host());
        }

        private boolean isLost(Step step) {
            if (step instanceof Step.Drop it) {
                return !new Delivering(bounds).delivers(it.packet());
            }
            return step instanceof Step.Taken it
                    && !it.received().stream().allMatch(new Delivering(bounds)::delivers);
        }

        private boolean isAdmitted(GlobalState state) {
            return new RandomTokenProtocol.Walled(new Hosts<>(hostsIn(state)), bounds).holds();
        }

        private At<Host> at(int state, int host) {
            return hostsIn(graph.states().get(state)).get(host);
        }

        private static List<At<Host>> hostsIn(GlobalState state) {
            return Values.map(state.hosts(), it -> new At<>(it.id(), (Host) it.state()));
        }
    }
}
