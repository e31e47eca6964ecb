package dev.ironwright.prover.validation;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.source.SourceConstants;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

/// Moves the integers of a state next to the constants of the source, where its behaviour changes.
final class SourceNumbers {

    /// Walks reach smaller numbers.
    private static final long SMALLEST = 5;

    /// The greatest power of two that is tried. Model code may have nested loops up to a number.
    static final long GREATEST_POWER = 1 << 11;

    private static final List<Long> POWERS =
            LongStream.iterate(8, it -> it <= GREATEST_POWER, it -> 2 * it).boxed().toList();

    private static final int ONE_IN = 3;

    private final Random random;
    private final List<Long> constants;
    private final boolean triesPowers;

    /// The change of the current state.
    private LongUnaryOperator change = LongUnaryOperator.identity();

    /// @param hasOpaqueCode whether the thresholds may also be lengths, or be hidden in a library
    SourceNumbers(SourceConstants source, boolean hasOpaqueCode, Random random) {
        this.random = random;
        triesPowers = hasOpaqueCode;
        // A proof ends at an overflow, and the greatest integer usually stands for no limit.
        constants =
                Values.concat(source.integers(), hasOpaqueCode ? source.lengths() : List.of())
                        .stream()
                        .filter(it -> SMALLEST <= it && it < Long.MAX_VALUE / 2)
                        .filter(it -> Math.abs(it - Integer.MAX_VALUE) > 1)
                        .distinct()
                        .toList();
    }

    List<Long> constants() {
        return constants;
    }

    /// Returns a state with some changed integers, or empty if a constructor rejects one.
    ///
    /// @param focus the constant for which the bounds were chosen, which is tried most often
    Optional<GlobalState> changed(GlobalState state, OptionalLong focus) {
        if (constants.isEmpty() && !triesPowers) {
            return Optional.of(state);
        }
        change =
                random.nextInt(ONE_IN) == 0
                        ? randomShift(focus)
                        : it -> random.nextInt(ONE_IN) == 0 ? nearThreshold(focus) : it;
        try {
            return Optional.of(
                    new GlobalState(
                            Values.<At<?>, At<?>>map(state.hosts(), it -> (At<?>) changedValue(it)),
                            Values.<Packet<?>, Packet<?>>map(
                                    state.network(), it -> (Packet<?>) changedValue(it)),
                            state.shared().map(this::changedValue),
                            state.ghost().map(this::changedValue),
                            state.environment()));
        } catch (RuntimeException | AssertionError _) {
            return Optional.empty();
        }
    }

    private Object changedValue(Object value) {
        var changed =
                switch (value) {
                    case Integer it -> (Object) (int) change.applyAsLong(it);
                    case Long it -> change.applyAsLong(it);
                    case HostId _ -> value;
                    case Optional<?> it -> it.map(this::changedValue);
                    case List<?> it -> Values.map(it, this::changedValue);
                    case Record _ -> changedRecord(value);
                    default -> value;
                };
        // A copy may not have the class that the component declares.
        return changed.equals(value) ? value : changed;
    }

    private Object changedRecord(Object record) {
        var components = Records.components(record.getClass());
        var values = components.stream().map(it -> changedValue(Records.get(it, record)));
        return Records.construct(record.getClass(), values.toArray());
    }

    /// Raises all numbers from a small one on alike. That keeps their order, and so most invariants
    /// about terms and ballots.
    private LongUnaryOperator randomShift(OptionalLong focus) {
        long least = random.nextLong(SMALLEST);
        long distance = nearThreshold(focus) - least;
        return it -> it < least ? it : it + distance;
    }

    private long nearThreshold(OptionalLong focus) {
        boolean takesPower = triesPowers && (constants.isEmpty() || random.nextInt(ONE_IN) == 0);
        var candidates = takesPower ? POWERS : constants;
        long threshold =
                focus.isPresent() && random.nextBoolean()
                        ? focus.getAsLong()
                        : candidates.get(random.nextInt(candidates.size()));
        return threshold + random.nextInt(-1, 2);
    }
}
