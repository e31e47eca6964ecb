package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.util.stream.Collectors.toMap;

import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.fixtures.QuickSeeds;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.LongStream;

/// Compares each field's estimated contribution to the state count with an exact count.
class EstimateTest {

    record Bounds(@Default("3") int cups, @Default("4") int most, @Default("7") int unused) {}

    record Cup(int drops, int shakes) {}

    record Spill(int drops) implements Message {}

    record Song(int verse) implements Message {}

    /// Hosts fill and shake cups. No claim reads the number of shakes or the `Song` packets.
    static final class Cups implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Cup.class, bounds.cups(), _ -> Outcome.to(new Cup(0, 0)));
        }

        record Fill(Bounds bounds) implements HostAction<Cup> {
            @Override
            public Outcome<Cup> step(Cup self, Local at) {
                if (self.drops == bounds.most()) return skip("is full");
                return to(new Cup(self.drops + 1, self.shakes)).send(at.next(), new Spill(1));
            }
        }

        record Shake() implements HostAction<Cup> {
            @Override
            public Outcome<Cup> step(Cup self, Local at) {
                if (self.shakes == 2) return skip("is shaken");
                return to(new Cup(self.drops, self.shakes + 1)).send(at.next(), new Song(1));
            }
        }

        record Listen() implements Receive<Cup, Song> {
            @Override
            public Outcome<Cup> step(Cup self, Packet<Song> in, Local at) {
                return skip("has no ears");
            }
        }

        record Full(At<Cup> cup, Packet<Spill> spill, Bounds bounds) implements Invariant {
            @Override
            public boolean holds() {
                return cup.state().drops() <= bounds.most();
            }
        }
    }

    private static Estimate estimate(Instance instance) {
        var plan = Plan.DEFAULT.withMaxStates(20_000).withWorkers(1);
        return Estimate.of(instance, plan, new Control(), Progress.Listener.SILENT);
    }

    private static Estimate cups(String... bounds) {
        var all = bounds.length == 0 ? Map.<String, String>of() : Map.of(bounds[0], bounds[1]);
        return estimate(Model.of(Cups.class).within(all, Optional.empty()));
    }

    @Test
    void estimateReportsHowMuchEachFieldMultipliesStateCount() {
        var factors = factors(cups());
        // 3 cups with 5 fill levels and 3 shake counts; packets reveal whether a count is 0.
        assertEquals(3375, cups().census().distinct());
        assertEquals(15.6, factors.get("Cup.drops"), 0.5);
        assertEquals(3.4, factors.get("Cup.shakes"), 0.1);
        assertEquals(1, factors.get("Spill packets"), 0.1);
    }

    @Test
    void estimateListsFieldsThatNoClaimReads() {
        assertEquals(
                List.of("Cup.shakes", "Song packets", "Bounds.cups", "Bounds.unused"),
                cups().unmentioned().orElseThrow());
    }

    @Test
    void stateCountForLargerBoundsIsExtrapolatedFromCompleteSearches() {
        var instance = Model.of(Cups.class).within(Map.of("cups", "5"), Optional.empty());
        var estimate = estimate(instance);
        assertTrue(!estimate.complete());
        var plan = Plan.DEFAULT.withMaxStates(20_000).withWorkers(1);
        var growths = Growth.all(instance, estimate, plan, new Control(), Progress.Listener.SILENT);
        assertEquals(
                List.of("cups", "most", "unused"), growths.stream().map(Growth::bound).toList());
        // The number of states is 15 to the power of the number of cups.
        assertEquals(
                new Growth("cups", 5, 3, OptionalDouble.of(15), OptionalDouble.of(759375)),
                growths.getFirst());
    }

    private static Map<String, Double> factors(Estimate estimate) {
        return estimate.contributions().stream()
                .collect(toMap(Estimate.Contribution::part, Estimate.Contribution::factor));
    }

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void estimatedEffectOfPacketsOnStateCountMatchesExactCount(Network network) {
        long compared = countCompared(Sweeps.anchoredRange(0, 20), network);
        assertTrue(compared > 3, () -> "too few were explored whole: " + compared);
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void estimatedEffectOfPacketsOnStateCountIsExactOnSelectedSeeds(Network network) {
        assertEquals(2, countCompared(QuickSeeds.finiteProtocols(network), network));
    }

    private static long countCompared(LongStream seeds, Network network) {
        return Sweeps.count(seeds, seed -> compareIfSmall(RandomProtocols.instance(seed, network)));
    }

    private static boolean compareIfSmall(Instance instance) {
        var stepper = new SuccessorGenerator(instance);
        var claims = new StateClaims(instance);
        Set<GlobalState> seen = new HashSet<>();
        var queue = new ArrayDeque<GlobalState>();
        stepper.initialStates().stream()
                .filter(claims::admits)
                .filter(seen::add)
                .forEach(queue::add);
        while (!queue.isEmpty() && seen.size() < 1_000) {
            for (var next : stepper.successors(queue.remove())) {
                if (claims.admits(next.after()) && seen.add(next.after())) {
                    queue.add(next.after());
                }
            }
        }
        if (seen.isEmpty() || seen.size() >= 1_000) {
            return false;
        }
        var factors = factors(estimate(instance));
        seen.stream()
                .flatMap(state -> state.network().stream())
                .map(packet -> packet.message().getClass())
                .distinct()
                .forEach(type -> {
                    double statesWithoutType =
                            seen.stream().map(it -> without(it, type)).distinct().count();
                    double found = factors.get(type.getSimpleName() + " packets");
                    assertEquals(1, found / (seen.size() / statesWithoutType), 0.1, type::getName);
                });
        return true;
    }

    private static GlobalState without(GlobalState state, Class<?> message) {
        return new GlobalState(
                state.hosts(),
                state.network().stream()
                        .filter(packet -> packet.message().getClass() != message)
                        .toList(),
                state.shared(),
                state.ghost(),
                state.environment());
    }

    /// Workers count without a guard, and the keeper stops at a constant that is not a bound.
    static final class Tally implements Protocol<Tally.Shift> {
        record Shift(@Default("2") int workers, @Default("true") boolean free) {}

        record Worker(int sent) {}

        record Keeper(int total) {}

        record Add() implements Message {}

        @Override
        public Setup setup(Shift bounds) {
            return new Setup()
                    .hosts(Worker.class, bounds.workers, _ -> Outcome.to(new Worker(0)))
                    .hosts(Keeper.class, 1, _ -> Outcome.to(new Keeper(0)))
                    .over(Network.UNORDERED);
        }

        record Work() implements HostAction<Worker> {
            @Override
            public Outcome<Worker> step(Worker self, Local at) {
                return to(new Worker(self.sent + 1)).send(at.host(Keeper.class), new Add());
            }
        }

        record Count() implements Receive<Keeper, Add> {
            @Override
            public Outcome<Keeper> step(Keeper self, Packet<Add> in, Local at) {
                return to(new Keeper(Math.min(20, self.total + 1)));
            }
        }

        record Few(At<Worker> worker, Shift bounds) implements Constraint {
            @Override
            public boolean holds() {
                return bounds.free || worker.state().sent < 4;
            }
        }
    }

    @Test
    void forecastListsUnboundedFieldAsGrowing() {
        var free = Model.of(Tally.class).within(Map.of(), Optional.empty());
        var plan = Plan.DEFAULT.withMaxStates(2_000);
        var report = Checker.check(free, plan, new Control(), Progress.Listener.SILENT);
        assertEquals(List.of("Worker.sent"), report.remarks().forecast().orElseThrow().growing());
        assertEquals(Double.POSITIVE_INFINITY, report.remarks().forecast().get().states());
    }

    /// Counts without a guard. One step takes a second.
    static final class SlowCounter implements Protocol<SlowCounter.NoBounds> {
        record NoBounds() {}

        record Counter(int count) {}

        @Override
        public Setup setup(NoBounds bounds) {
            return new Setup().hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0)));
        }

        record Increment() implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                if (self.count == 100) {
                    Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(1));
                }
                return to(new Counter(self.count + 1));
            }
        }
    }

    @Tag("integration")
    @Test
    void forecastListsUnboundedFieldOfASlowModel() {
        var slow = Model.of(SlowCounter.class).within(Map.of(), Optional.empty());
        var plan = Plan.DEFAULT.withMaxStates(20);
        var report = Checker.check(slow, plan, new Control(), Progress.Listener.SILENT);
        assertEquals(List.of("Counter.count"), report.remarks().forecast().orElseThrow().growing());
    }

    @Test
    void unboundedFieldIsNamedHoweverEarlyTheSearchIsStopped() {
        var free = Model.of(Tally.class).within(Map.of(), Optional.empty());
        var control = new Control();
        control.stop();
        var report = Checker.check(free, Plan.DEFAULT, control, Progress.Listener.SILENT);
        assertEquals(List.of("Worker.sent"), report.remarks().forecast().orElseThrow().growing());
    }

    @Test
    void forecastOmitsFieldThatAConstraintBounds() {
        var settings = Map.of("workers", "4", "free", "false");
        var bounded = Model.of(Tally.class).within(settings, Optional.empty());
        var plan = Plan.DEFAULT.withMaxStates(1_000);
        var report = Checker.check(bounded, plan, new Control(), Progress.Listener.SILENT);
        assertEquals(List.of(), report.remarks().forecast().orElseThrow().growing());
    }
}
