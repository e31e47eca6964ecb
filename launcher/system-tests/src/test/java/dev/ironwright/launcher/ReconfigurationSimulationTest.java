package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.simulation.ReconfigurationRun;
import dev.ironwright.runtime.simulation.ReconfigurationRun.Event;
import dev.ironwright.runtime.simulation.ReconfigurationRun.Fault;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.LongStream;

/// Simulates rolling upgrades and moves; see [ReconfigurationRun].
class ReconfigurationSimulationTest {

    private static Set<Event> run(long seed, Fault fault) {
        var jars =
                new ReconfigurationRun.Jars(
                        TypedServices.codeOf(Ledgers.FIRST.get()),
                        TypedServices.codeOf(Ledgers.FIRST_AND_SECOND.get()),
                        TypedServices.codeOf(Ledgers.SECOND.get()));
        try {
            return new ReconfigurationRun(seed, jars, fault).run();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed %s: %s".formatted(seed, e.getMessage()), e);
        }
    }

    @Test
    @Tag("integration")
    void noWriteIsLostOrRepeated() {
        var events = EnumSet.noneOf(Event.class);
        LongStream.range(0, 12).forEach(seed -> events.addAll(run(seed, Fault.NONE)));
        assertEquals(EnumSet.allOf(Event.class), events);
    }

    @Test
    @Tag("long")
    void noWriteIsLostOrRepeatedWithManySeeds() {
        Seeds.share(0, 1000).forEach(index -> run(Seeds.of(index), Fault.NONE));
    }

    @ParameterizedTest
    @Tag("extended")
    @CsvSource({
        "EXECUTES_AFTER_SEAL, a write was lost",
        "ADOPTS_REHEARSAL, a write was lost",
        "RENUMBERS_RETRY, a write was repeated",
        "IGNORES_INCARNATION, a cluster has two successors"
    })
    void findsSeededFault(Fault fault, String violation) {
        assertTrue(LongStream.range(0, 20).anyMatch(seed -> violates(seed, fault, violation)));
    }

    private static boolean violates(long seed, Fault fault, String violation) {
        try {
            var _ = run(seed, fault);
            return false;
        } catch (AssertionError e) {
            return e.getMessage().endsWith(violation);
        }
    }
}
