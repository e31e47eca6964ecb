package dev.ironwright.protocols.generator.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import org.junit.jupiter.api.Test;

import java.util.Map;

/// Tests the cache of compilations.
class InMemoryTest {
    @Test
    void successfulCompilationIsCached() {
        var sources = Map.of("Right.java", "class Right {}");
        assertSame(InMemory.compile(sources), InMemory.compile(sources));
    }

    @Test
    void failedCompilationIsNotCached() {
        var sources = Map.of("Wrong.java", "class Wrong extends Missing {}");
        var first = InMemory.compile(sources);
        assertEquals(1, first.errors().size());
        assertNotSame(first, InMemory.compile(sources));
    }
}
