package dev.ironwright.invariants.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.invariants.claims.SlowClaimException;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
                    instance, 10, List.of(new ConstantState.Stone(2)), Optional.empty());

    @Test
    void claimThatTimesOutIsReportedOnceAndSkippedAfterwards() {
        var claims = new ClaimSampler(instance, Duration.ofNanos(-1));
        assertThrows(SlowClaimException.class, () -> claims.checkClaims(state, knownHosts));
        assertThrows(SlowClaimException.class, () -> claims.checkClaims(state, knownHosts));
        assertEquals(0, claims.checkedStateCount());
        assertEquals(List.of("Heavy", "Light"), claims.timedOutClaimNames());
        assertTrue(claims.checkClaims(state, knownHosts).isEmpty());
        assertEquals(1, claims.checkedStateCount());
    }

    @Test
    void claimsWithinTimeLimitAreAllEvaluated() {
        var claims = new ClaimSampler(instance, Duration.ofHours(1));
        assertEquals("Light", claims.checkClaims(state, knownHosts).orElseThrow().property());
        assertEquals(List.of(), claims.timedOutClaimNames());
    }
}
