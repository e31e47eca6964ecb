package dev.ironwright.invariants.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

class ClaimSamplerTest {

    /// Has two claims, of which `Light` is false in the initial state.
    static final class ConstantState implements Protocol<ConstantState.Bounds> {

        record Bounds() {}

        record Stone(int weight) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Stone.class, 1, _ -> Outcome.to(new Stone(2)));
        }

        record Heavy(At<Stone> stone) implements Invariant {
            @Override
            public boolean holds() {
                return stone.state().weight > 1;
            }
        }

        record Light(At<Stone> stone) implements Invariant {
            @Override
            public boolean holds() {
                return stone.state().weight < 2;
            }
        }
    }

    private final Instance instance =
            Model.of(ConstantState.class).within(Map.of(), Optional.empty());
    private final KnownHosts knownHosts = new KnownHosts(instance);
    private final ReplayedSystemState state =
            new ReplayedSystemState(
                    instance, 10, List.of(new ConstantState.Stone(2)), new UndoLog());
    private final Map<String, String> skipped = new TreeMap<>();

    private ClaimSampler sampler(Duration timeout) {
        return new ClaimSampler(
                instance,
                ClaimSampler.Group.HOSTS,
                timeout,
                new OutsideInputs(instance, new TreeSet<>()),
                skipped);
    }

    @Test
    void claimThatTimesOutIsReportedOnceAndSkippedAfterwards() {
        var claims = sampler(Duration.ofNanos(-1));
        assertTrue(claims.check(Optional.empty(), state, knownHosts, false).isEmpty());
        assertEquals(
                Map.of("Heavy", ClaimSampler.TOO_SLOW, "Light", ClaimSampler.TOO_SLOW), skipped);
        assertEquals(List.of(), claims.claimNames());
        skipped.put("Other", "unbounded domain");
        var coverage =
                new ConformanceResult.CheckCoverage(
                        1, 1, 0, 1, List.of(), skipped, List.of(), List.of(), false, 0);
        assertEquals(List.of("Heavy", "Light"), coverage.timedOutClaimNames());
        skipped.clear();
        assertTrue(claims.check(Optional.empty(), state, knownHosts, false).isEmpty());
        assertEquals(Map.of(), skipped);
    }

    @Test
    void claimsWithinTimeLimitAreAllEvaluated() {
        var claims = sampler(Duration.ofHours(1));
        assertEquals(
                "Light",
                claims.check(Optional.empty(), state, knownHosts, false).orElseThrow().property());
        assertEquals(Map.of(), skipped);
    }
}
