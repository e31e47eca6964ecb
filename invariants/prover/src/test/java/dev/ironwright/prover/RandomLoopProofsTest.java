package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.prove;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.lang.reflect.InvocationTargetException;
import java.util.Set;
import java.util.stream.IntStream;

/// Compares the proofs of random loops and recursive methods with runs of their compiled code.
class RandomLoopProofsTest {
    private static final int MAX_ARGUMENT = 12;

    @Tag("integration")
    @ParameterizedTest
    @EnumSource
    void onlyTheCorrectVariantIsProved(RandomLoopSource.Kind kind)
            throws ReflectiveOperationException {
        check(0, kind);
    }

    static IntStream seeds() {
        return Seeds.share(1, 13);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seeds")
    void onlyTheCorrectVariantsOfManyModelsAreProved(int seed) throws ReflectiveOperationException {
        for (var kind : RandomLoopSource.Kind.values()) {
            check(seed, kind);
        }
    }

    private static void check(int seed, RandomLoopSource.Kind kind)
            throws ReflectiveOperationException {
        var sources = new RandomLoopSource(Seeds.of(seed) + kind.name().hashCode(), kind);
        assertTrue(holdsWhenRun(sources.correct()), sources::correct);
        assertEquals("proved", outcomeOf(sources.correct()), sources::correct);
        assertNotEquals("proved", outcomeOf(sources.withoutHints()), sources::withoutHints);

        var wrong = sources.wrong();
        while (holdsWhenRun(wrong)) {
            wrong = sources.wrong();
        }
        var outcome = outcomeOf(wrong);
        assertTrue(
                Set.of("unknown", "broken-contract").contains(outcome), outcome + " for " + wrong);
    }

    private static String outcomeOf(String source) {
        return prove(source, ProofRequest.DEFAULT.withCounterexampleSearch(false))
                .outcome()
                .label();
    }

    private static boolean holdsWhenRun(String source) throws ReflectiveOperationException {
        var fact = TestModels.load(source).model().type().getMethod("fact", int.class);
        try {
            for (int n = -1; n <= MAX_ARGUMENT; n++) {
                if (!(boolean) fact.invoke(null, n)) {
                    return false;
                }
            }
            return true;
        } catch (InvocationTargetException _) {
            return false;
        }
    }
}
