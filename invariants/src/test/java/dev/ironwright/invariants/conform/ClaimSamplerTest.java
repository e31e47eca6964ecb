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

    /// Claims one of which is false from the beginning.
    static final class Still implements Protocol<Still.Bounds> {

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

    private final Instance instance = Model.of(Still.class).within(Map.of(), Optional.empty());
    private final KnownHosts everybody = new KnownHosts(instance);
    private final SystemState state =
            new SystemState(instance, 10, List.of(new Still.Stone(2)), Optional.empty());

    @Test
    void claimsThatTakeTooLongAreNamedAndAskedNoMore() {
        var claims = new ClaimSampler(instance, Duration.ofNanos(-1));
        assertThrows(SlowClaimException.class, () -> claims.check(state, everybody));
        assertThrows(SlowClaimException.class, () -> claims.check(state, everybody));
        assertEquals(0, claims.checkedStates());
        assertEquals(List.of("Heavy", "Light"), claims.slow());
        assertTrue(claims.check(state, everybody).isEmpty());
        assertEquals(1, claims.checkedStates());
    }

    @Test
    void otherwiseAllAreAsked() {
        var claims = new ClaimSampler(instance, Duration.ofHours(1));
        assertEquals("Light", claims.check(state, everybody).orElseThrow().property());
        assertEquals(List.of(), claims.slow());
    }
}
