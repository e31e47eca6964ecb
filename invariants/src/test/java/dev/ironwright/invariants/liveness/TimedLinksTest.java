package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.liveness.ProofLinkReport.FlawKind;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;

/// Compares the tick bounds of proof chain links with exhaustive traversal, on random
/// protocols.
@Tag("integration")
class TimedLinksTest {

    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1).withDeadlock(false);

    /// Two hosts whose steps depend pseudo-randomly on their clocks.
    public static final class Changing implements Protocol<Changing.Bounds> {

        public record Bounds(@Default("0") long seed) {

            int pick(int choices, Object... key) {
                return new SplittableRandom(31 * seed + Arrays.toString(key).hashCode())
                        .nextInt(choices);
            }

            int maxTicks() {
                return pick(4, "most");
            }
        }

        public record Host(int n) {}

        @Override
        public Setup setup(Bounds bounds) {
            var setup =
                    new Setup()
                            .hosts(Host.class, 2, _ -> Outcome.to(new Host(0)))
                            .clocks(3, 2)
                            .assumeLastTick("time ends");
            return bounds.pick(4, "fair") == 0 ? setup : setup.fairClocks();
        }

        record Move(Clock now, Bounds bounds) implements HostAction<Host> {
            @Override
            public Outcome<Host> step(Host self, Local at) {
                if (bounds.pick(3, now, self, at.self()) == 0) return skip("thrown");
                return to(new Host(bounds.pick(3, now, self)));
            }
        }

        record Passes(At<Host> host, Hosts<Host> hosts, Environment now, Bounds bounds)
                implements Chain {
            @Override
            public List<Link> links() {
                var clock = hosts.all().get(1 - host.id().index()).id();
                return List.of(link("passing", in()).within(bounds.maxTicks(), clock));
            }

            boolean in() {
                return !reached() && bounds.pick(3, "in", hosts.all(), now.clocks()) > 0;
            }

            @Override
            public boolean reached() {
                return bounds.pick(5, "reached", hosts.all()) == 0;
            }
        }
    }

    private record Stay(GlobalState state, int entryTick) {}

    @Test
    void maximumClockTicksInEachStepOfALivenessProofMatchBruteForce() {
        var seen = new TreeSet<FlawKind>();
        Sweeps.forEach(
                Sweeps.anchoredRange(0, 60),
                seed -> {
                    var bounds = new Changing.Bounds(seed);
                    var instance = Model.of(Changing.class).within(bounds);
                    var found =
                            LivenessChecker.check(
                                    instance, PLAN, new Control(), Progress.Listener.SILENT);
                    for (var chain : found.claimResults().getFirst().chainReports()) {
                        int host = ((Changing.Passes) chain.chainInstance()).host().id().index();
                        var link = chain.linkReports().getFirst();
                        link.flaws().forEach(flaw -> seen.add(flaw.kind()));
                        compare(bounds, link, maxTicksInLink(instance, bounds, host));
                    }
                });
        assertTrue(seen.contains(FlawKind.LATE), seen::toString);
        assertTrue(seen.contains(FlawKind.UNFAIR), seen::toString);
        assertTrue(seen.contains(FlawKind.STARVED), seen::toString);
    }

    private static void compare(
            Changing.Bounds bounds, ProofLinkReport link, Optional<Integer> ticks) {
        var expected =
                ticks.map(n -> n == 1 ? "1 tick" : n + " ticks")
                        .map(" (at most %s)"::formatted)
                        .orElse("");
        assertEquals(
                Optional.of("it waits for clock ticks" + expected),
                link.timeDependence(),
                bounds::toString);
        boolean late = link.flaws().stream().anyMatch(flaw -> flaw.kind() == FlawKind.LATE);
        assertEquals(ticks.orElse(0) > bounds.maxTicks(), late, bounds::toString);
    }

    /// Returns the maximum number of ticks of the host's clock for which the condition of one
    /// liveness-proof step can remain true. Computes this reference value by brute force,
    /// pairing each state with the tick at which the condition became true.
    private static Optional<Integer> maxTicksInLink(
            Instance instance, Changing.Bounds bounds, int host) {
        var stepper = new SuccessorGenerator(instance);
        var states = new ArrayList<>(stepper.initialStates());
        var stays = new HashSet<Stay>();
        states.stream()
                .filter(state -> claim(state, bounds, host).in())
                .forEach(state -> stays.add(new Stay(state, tick(state, host))));
        for (int at = 0; at < states.size(); at++) {
            var state = states.get(at);
            for (var step : stepper.successors(state)) {
                if (!states.contains(step.after())) states.add(step.after());
                boolean enters =
                        !claim(state, bounds, host).in() && claim(step.after(), bounds, host).in();
                if (enters) stays.add(new Stay(step.after(), tick(step.after(), host)));
            }
        }
        Optional<Integer> maxTicksInLink = Optional.empty();
        var stack = new ArrayList<>(stays);
        while (!stack.isEmpty()) {
            var stay = stack.removeLast();
            for (var step : stepper.successors(stay.state)) {
                if (!step.after().equals(stay.state)) {
                    int span = tick(step.after(), host) - stay.entryTick;
                    maxTicksInLink = Optional.of(Math.max(span, maxTicksInLink.orElse(0)));
                    var next = new Stay(step.after(), stay.entryTick);
                    if (claim(step.after(), bounds, host).in() && stays.add(next)) stack.add(next);
                }
            }
        }
        return maxTicksInLink;
    }

    private static int tick(GlobalState state, int host) {
        var clock = state.hosts().get(1 - host).id();
        return state.environment().orElseThrow().clock(clock).tick();
    }

    @SuppressWarnings("unchecked")
    private static Changing.Passes claim(GlobalState state, Changing.Bounds bounds, int host) {
        var all = (List<At<Changing.Host>>) (List<?>) state.hosts();
        var now = state.environment().orElseThrow();
        return new Changing.Passes(all.get(host), new Hosts<>(all), now, bounds);
    }
}
