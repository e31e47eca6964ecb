package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the lassos of `raft-pre-vote`, which are too deep for an exhaustive search.
@Tag("extended")
class PublishedStallsTest {
    @ParameterizedTest
    @ValueSource(strings = {"no-quorum-check", "ignores-old-pre-votes"})
    void randomSearchFindsALasso(String variant) {
        var run =
                Run.of(
                        "simulate",
                        "raft-pre-vote:" + variant,
                        "--seed",
                        "1",
                        "--workers",
                        "1",
                        "--max-steps",
                        "1000000");
        assertEquals(13, run.exit(), run::toString);
        assertTrue(run.out().contains("No fair run recovered from state"), run::toString);
    }
}
