package dev.ironwright.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

class SeedsTest {
    private final int originalBase = Seeds.baseSeed();
    private final String originalShare = System.clearProperty(Seeds.SHARE_PROPERTY);
    private final PrintStream originalErr = System.err;

    @AfterEach
    void restore() {
        System.setProperty(Seeds.SEED_PROPERTY, Integer.toString(originalBase));
        System.setErr(originalErr);
        System.getProperties().compute(Seeds.SHARE_PROPERTY, (_, _) -> originalShare);
    }

    @Test
    void allSeedsAndRoundsAreUsedWithoutAShare() {
        assertEquals(
                IntStream.range(3, 500).boxed().toList(), Seeds.share(3, 500).boxed().toList());
        assertEquals(95, Seeds.rounds(95));
    }

    @Test
    void twentyConsecutiveSharesAreSmallAndCoverEverySeed() {
        for (int size = 1; size <= 101; size++) {
            var used = new TreeSet<Integer>();
            for (int run = -7; run < 13; run++) {
                System.setProperty(Seeds.SHARE_PROPERTY, Integer.toString(run));
                var share = Seeds.share(3, 3 + size).boxed().toList();
                assertTrue(
                        !share.isEmpty() && share.size() <= Math.ceilDiv(size, 20),
                        share::toString);
                used.addAll(share);
            }
            assertEquals(IntStream.range(3, 3 + size).boxed().toList(), List.copyOf(used));
        }
        assertEquals(10, Seeds.rounds(95));
    }

    @Test
    void seedIsUnchangedWhenNoBaseSeedPropertyIsSet() {
        System.clearProperty(Seeds.SEED_PROPERTY);
        assertEquals(7, Seeds.of(7));
    }

    @Test
    void baseSeedPropertyIsAddedToEverySeed() {
        System.setProperty(Seeds.SEED_PROPERTY, "1000");
        assertEquals(1007, Seeds.of(7));
        assertEquals(1007, Seeds.ofInt(7));
        assertEquals(new Random(1007).nextLong(), Seeds.random(7).nextLong());
    }

    @Test
    void malformedBaseIsRejected() {
        System.setProperty(Seeds.SEED_PROPERTY, "today");
        assertEquals(
                "-Dtests.seed must be a 32-bit integer, but is \"today\"; write for example"
                        + " -Dtests.seed=1000",
                assertThrows(NumberFormatException.class, () -> Seeds.of(0)).getMessage());
    }

    /// Surefire does not run nested classes.
    static class Failing {
        @Test
        void fails() {
            fail();
        }
    }

    @Test
    void failingTestPrintsTheBaseSeedAndShare() {
        System.setProperty(Seeds.SEED_PROPERTY, "1000");
        assertEquals("Failing.fails failed with -Dtests.seed=1000", outputOfFailure());
        System.setProperty(Seeds.SHARE_PROPERTY, "7");
        assertEquals(
                "Failing.fails failed with -Dtests.seed=1000 -Dtests.share=7", outputOfFailure());
    }

    private static String outputOfFailure() {
        var printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(Failing.class))
                                .build());
        return printed.toString(StandardCharsets.UTF_8).strip();
    }

    @Test
    void consecutiveBuildsUseEachRotatingSeedOnce() {
        var seedsByBuild =
                IntStream.range(100, 103)
                        .mapToObj(build ->
                                Seeds.rotating(LongStream.range(10, 17), 3, build)
                                        .boxed()
                                        .toList());
        assertEquals(
                List.of(List.of(11L, 14L), List.of(12L, 15L), List.of(10L, 13L, 16L)),
                seedsByBuild.toList());
    }
}
