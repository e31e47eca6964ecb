package dev.ironwright.samples.microraft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.junit.ImplementationCheck;
import dev.ironwright.junit.ProtocolCheck;
import dev.ironwright.samples.microraft.Election.Bounds;
import dev.ironwright.samples.microraft.Election.Deviation;

import io.microraft.model.persistence.RaftTermPersistentState;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.function.Supplier;

/// Tests MicroRaft's leader election against [Election].
class MicroRaftTest {
    private static final List<Deviation> ALL = List.of(Deviation.values());

    private static ImplementationCheck<Bounds> check(Bounds bounds, Supplier<MemoryStore> stores) {
        return ImplementationCheck.of(
                new Election(), bounds, it -> new MicroRaftDriver(it, stores));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"3, 1", "2, 2"})
    void electionsAreSafeWithAndWithoutTheDeviations(int servers, int terms) {
        ProtocolCheck.assertHolds(new Election(), new Bounds(servers, 2, terms, 1, List.of()));
        ProtocolCheck.assertHolds(new Election(), new Bounds(servers, 2, terms, 1, ALL));
    }

    @Tag("extended")
    @Test
    void microRaftFollowsTheModelInTheFirstTerm() {
        var coverage = check(new Bounds(2, 2, 1, 1, ALL), MemoryStore::new).run();
        assertTrue(coverage.exhaustive());
        assertEquals(coverage.transitions(), coverage.covered());
    }

    @Tag("long")
    @Test
    void microRaftFollowsTheModelWithTheDeviations() {
        var coverage =
                check(new Bounds(2, 2, 2, 1, ALL), MemoryStore::new)
                        .walks(new Bounds(3, 3, 4, 2, ALL), 30, 100)
                        .walks(new Bounds(5, 5, 3, 2, ALL), 5, 200)
                        .run();
        assertTrue(coverage.covered() > 0);
        assertEquals(coverage.transitions(), coverage.covered());
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void eachDeviationIsDetected(Deviation deviation) {
        var others = ALL.stream().filter(it -> it != deviation).toList();
        assertDiverges(check(new Bounds(2, 2, 2, 0, others), MemoryStore::new), "server");
    }

    @Test
    @Tag("extended")
    void aStoreThatForgetsItsVoteIsDetected() {
        class ForgetfulStore extends MemoryStore {
            @Override
            public void persistAndFlushTerm(RaftTermPersistentState state) {
                super.persistAndFlushTerm(withoutVote(state.getTerm()));
            }
        }
        assertDiverges(check(new Bounds(2, 1, 1, 1, ALL), ForgetfulStore::new), ".vote is");
    }

    private static void assertDiverges(ImplementationCheck<Bounds> check, String difference) {
        String message = assertThrows(AssertionError.class, check::run).getMessage();
        assertTrue(message.startsWith("The implementation diverges"), message);
        assertTrue(message.contains(difference), message);
    }
}
