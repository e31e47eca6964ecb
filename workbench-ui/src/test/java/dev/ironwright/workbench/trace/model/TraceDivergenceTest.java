package dev.ironwright.workbench.trace.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.workbench.fixtures.Caches;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.OptionalInt;

class TraceDivergenceTest {
    @Test
    void exchangedHostsAreNoDifference() {
        var left = Caches.run("cache0 Miss", "store0 Serve", "cache1 Miss", "cache0 Fill");
        var right = Caches.run("cache1 Miss", "store0 Serve", "cache2 Miss", "cache1 Fill");
        var rotation = Map.of("cache1", "cache0", "cache2", "cache1", "cache0", "cache2");
        assertEquals(
                new TraceDivergence(OptionalInt.empty(), rotation),
                TraceDivergence.between(left, right));
        assertEquals(
                new TraceDivergence(OptionalInt.empty(), Map.of()),
                TraceDivergence.between(left, left));
    }

    @Test
    void oneRenamingMustFitAllSteps() {
        var left = Caches.run("cache0 Miss", "store0 Serve", "cache0 Miss");
        var right = Caches.run("cache1 Miss", "store0 Serve", "cache0 Miss");
        assertEquals(OptionalInt.of(3), TraceDivergence.between(left, right).firstIndex());
    }

    @Test
    void longerTraceDiffersWhereTheShorterEnds() {
        var right = Caches.run("cache2 Miss", "store0 Serve");
        assertEquals(
                OptionalInt.of(2),
                TraceDivergence.between(Caches.run("cache0 Miss"), right).firstIndex());
    }
}
