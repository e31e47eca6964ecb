package dev.ironwright.invariants.prover.validation;

import com.google.common.primitives.Longs;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Moves the integers of a state next to the literals of the source, where its behaviour changes.
final class SourceNumbers {

    /// Comments and texts match too, so that the numbers in them are skipped.
    private static final Pattern TOKEN =
            Pattern.compile(
                    "//.*|(?s:/\\*.*?\\*/)|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|(?<![\\w.])(0[xX][\\p{XDigit}_]++|\\d[\\d_]*+)");

    /// Walks reach smaller numbers.
    private static final long SMALLEST = 5;

    private static final int ONE_IN = 3;

    private final Random random;
    private final List<Long> literals;

    /// The change of the current state.
    private LongUnaryOperator change = LongUnaryOperator.identity();

    SourceNumbers(List<String> sources, Random random) {
        this.random = random;
        literals =
                sources.stream()
                        .flatMap(it -> TOKEN.matcher(it).results())
                        .flatMap(it -> Stream.ofNullable(it.group(1)))
                        .flatMap(it -> parse(it.replace("_", "").toLowerCase(Locale.ROOT)).stream())
                        .filter(it -> SMALLEST <= it && it < Long.MAX_VALUE / 2)
                        .distinct()
                        .toList();
    }

    private static Optional<Long> parse(String literal) {
        return Optional.ofNullable(
                literal.startsWith("0x")
                        ? Longs.tryParse(literal.substring(2), 16)
                        : Longs.tryParse(literal));
    }

    List<Long> literals() {
        return literals;
    }

    /// Returns a state with some changed integers, or empty if a constructor rejects one.
    Optional<GlobalState> changed(GlobalState state) {
        if (literals.isEmpty()) {
            return Optional.of(state);
        }
        change =
                random.nextInt(ONE_IN) == 0
                        ? randomShift()
                        : it -> random.nextInt(ONE_IN) == 0 ? nearLiteral() : it;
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
    private LongUnaryOperator randomShift() {
        long least = random.nextLong(SMALLEST);
        long distance = nearLiteral() - least;
        return it -> it < least ? it : it + distance;
    }

    private long nearLiteral() {
        return literals.get(random.nextInt(literals.size())) + random.nextInt(-1, 2);
    }
}
