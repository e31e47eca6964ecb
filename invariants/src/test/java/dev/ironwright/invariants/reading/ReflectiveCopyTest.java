package dev.ironwright.invariants.reading;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.Copyable;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.function.IntSupplier;

/// Tests that read tracking fails closed for a `with` that no loader has rewritten. Such a call
/// reads the other components by reflection, so a claim would be cached without them.
class ReflectiveCopyTest {

    enum CopyKind {
        CONSTRUCTOR,
        CALL,
        CALL_THROUGH_INTERFACE,
        METHOD_REFERENCE
    }

    interface Copier {
        Pair copy(Copyable.Accessor<Pair, Integer> component, Integer value);
    }

    record Pair(int first, int second, CopyKind copyKind) implements Copyable<Pair>, IntSupplier {
        @Override
        public int getAsInt() {
            Copyable<Pair> copyable = this;
            var copy =
                    switch (copyKind) {
                        case CONSTRUCTOR -> new Pair(0, second, copyKind);
                        case CALL -> with(Pair::first, 0);
                        case CALL_THROUGH_INTERFACE -> copyable.with(Pair::first, 0);
                        case METHOD_REFERENCE -> ((Copier) this::with).copy(Pair::first, 0);
                    };
            return copy.first + copy.second;
        }
    }

    @ParameterizedTest
    @EnumSource
    void readsAreCompleteOnlyIfTheConstructorMakesTheCopy(CopyKind copyKind) {
        var tracker = new ReadTracker(Pair.class);
        tracker.beginEvaluation();
        var pair = (IntSupplier) tracker.trackedCopy(0, new Pair(1, 2, copyKind));

        assertEquals(2, pair.getAsInt());
        assertEquals(copyKind == CopyKind.CONSTRUCTOR, tracker.areReadsComplete());
    }
}
