package dev.ironwright.invariants.induction.lemma;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/// Tests lemmas that need Java or state that the prover does not support.
class LemmaFinderTest {
    private static final CountDownLatch END_OF_HANG = new CountDownLatch(1);
    private static final int HANGING_COUNT = 99;

    static final class Lamps implements Protocol<Lamps.Bounds> {
        record Bounds() {}

        enum Colour {
            RED,
            GREEN
        }

        record Lamp(int count, Colour colour) {
            /// Would give the cheapest lemma, if it did not throw in a reachable state.
            boolean isRight() {
                if (count == 3) {
                    throw new IllegalStateException("three");
                }
                return colour == Rules.colourOf(count).orElseThrow();
            }
        }

        interface Rules {
            static Optional<Colour> colourOf(int count) {
                if (count == HANGING_COUNT) {
                    Uninterruptibles.awaitUninterruptibly(END_OF_HANG);
                }
                return Optional.of(count % 2 == 0 ? Colour.RED : Colour.GREEN);
            }
        }

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Lamp.class, 1, _ -> Outcome.to(new Lamp(0, Colour.RED)))
                    .faults(new Faults().crashes(Lamp.class, 1, it -> it));
        }

        record Switch() implements HostAction<Lamp> {
            @Override
            public Outcome<Lamp> step(Lamp self, Local at) {
                int count = (self.count + 1) % 6;
                return to(new Lamp(count, Rules.colourOf(count).orElseThrow()));
            }
        }
    }

    private record Facts(Instance instance, List<Object> all) implements FactTable {
        @Override
        public int size() {
            return all.size();
        }

        @Override
        public Object factAt(int factId) {
            return all.get(factId);
        }
    }

    private final HostId lamp = HostId.of(Lamps.Lamp.class, 0);
    private final StateSample sample =
            new StateSample(Model.of(Lamps.class).within(Map.of(), Optional.empty()));
    private final LemmaFinder finder =
            new LemmaFinder(
                    sample,
                    List.of(sample),
                    new JavaSourceFormatter(Lamps.class, _ -> true),
                    LemmaLanguage.SIMPLEST_FIRST.getFirst());

    private Optional<String> exclude(int count, Set<HostId> down) {
        var initial = sample.traceTo(0).initial().environment().orElseThrow();
        var facts =
                new Facts(
                        sample.instance(),
                        List.of(
                                new At<>(lamp, new Lamps.Lamp(count, Lamps.Colour.GREEN)),
                                new Environment(initial.left(), down, Set.of(), Map.of())));
        var state = new BitSet();
        state.set(0, facts.size());
        return finder.findLemmaExcluding(facts, state, state).map(it -> it.recordSource("Lemma"));
    }

    @Test
    void reachableStateIsNotExcluded() {
        assertEquals(Optional.empty(), exclude(1, Set.of()));
    }

    @Test
    void lemmaCallsAHelperWithAnOptionalResultInsteadOfOneThatThrows() {
        var source = exclude(2, Set.of()).orElseThrow();
        assertTrue(source.contains("Rules.colourOf(lamp.state().count()).get()"), source);
        assertFalse(source.contains("isRight"), source);
    }

    @Test
    void lemmaReadsTheEnvironment() {
        var source = exclude(1, Set.of(lamp)).orElseThrow();
        assertTrue(source.contains("environment.down()"), source);
    }

    @Test
    void hangingHelperIsReported() {
        var budget = new TimeBudget(InductionLimits.DEFAULT, new Control());
        try {
            var thrown =
                    assertThrows(
                            MistakeException.class,
                            () ->
                                    HangGuard.runWithWatchdog(
                                            Duration.ofMillis(200),
                                            budget,
                                            () -> {
                                                var _ = exclude(HANGING_COUNT, Set.of());
                                            }));
            assertEquals(Mistake.Kind.STEP_HANGS, thrown.mistake().kind());
        } finally {
            END_OF_HANG.countDown();
        }
    }
}
