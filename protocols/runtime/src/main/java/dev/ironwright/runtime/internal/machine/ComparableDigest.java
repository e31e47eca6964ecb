package dev.ironwright.runtime.internal.machine;

import dev.ironwright.runtime.internal.io.LargeStack;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The digest of an applied state that running replicas compare.
///
/// A difference takes a replica out of service. Unlike a [StateDigest], whose results are stored
/// and cannot change, it therefore ignores everything that a correct `save` may vary, and it reads
/// a typed machine without copying it.
///
/// @param cost estimates the time of the computation, in units of about 3 ns. It is not measured,
///   so that a simulation stays reproducible
public record ComparableDigest(long value, long cost) {

    private static final int COST_PER_VALUE = 16;
    private static final int COST_PER_SAVED_CHAR = 4;

    /// Computes the digest.
    ///
    /// @throws IOException if a state machine in the state cannot be saved
    public static ComparableDigest of(Object state) throws IOException {
        return LargeStack.call(() -> {
            var hasher = new Hasher();
            long value = hasher.hash(state);
            return new ComparableDigest(value, hasher.cost);
        });
    }

    private static final class Hasher {

        private long cost;

        long hash(@Nullable Object value) throws IOException {
            cost += COST_PER_VALUE;
            return switch (value) {
                case null -> 0;
                case String it -> hashText(it);
                case Long it -> StateDigest.mix(1, it);
                case Number _, Boolean _, Character _ -> hashText(value.toString());
                case Enum<?> it -> hashText(it.name());
                // JSON does not distinguish an empty Optional from null.
                case Optional<?> it -> hash(it.orElse(null));
                case byte[] it -> hashBytes(it);
                case Map.Entry<?, ?> it -> StateDigest.mix(hash(it.getKey()), hash(it.getValue()));
                case Map<?, ?> it -> hashUnordered(it.entrySet());
                case List<?> it -> hashOrdered(it);
                case Collection<?> it -> hashUnordered(it);
                case MachineAdapter it when it.isTyped() -> hash(it.state());
                default -> hashObject(value);
            };
        }

        private long hashObject(Object value) throws IOException {
            var machine = MachineFinder.asMachine(value);
            if (machine.isPresent()) {
                return hashCharacters(machine.get().save());
            }
            var type = value.getClass();
            var fields = Fields.of(type);
            if (fields.isEmpty()) {
                return type.isArray() ? StateDigest.hash(value) : hashText(value.toString());
            }
            if (!type.isRecord() && type.getName().startsWith("com.google.common.")) {
                return hashCharacters(value.toString()); // A multimap or a table.
            }
            long hash = type.getSimpleName().hashCode();
            for (var field : fields.get()) {
                if (!Modifier.isTransient(field.getModifiers()) && !field.isSynthetic()) {
                    hash = StateDigest.mix(hash, hash(Fields.read(field, value)));
                }
            }
            return hash;
        }

        /// A text may list a hash table in any order, and without separators between its entries.
        private long hashCharacters(String text) {
            cost += (long) COST_PER_SAVED_CHAR * text.length();
            long sum = 0;
            for (int i = 0; i < text.length(); i++) {
                sum += StateDigest.mix(2, text.charAt(i));
            }
            return sum;
        }

        private long hashUnordered(Collection<?> elements) throws IOException {
            long sum = 0;
            for (var element : elements) {
                sum += hash(element);
            }
            return StateDigest.mix(elements.size(), sum);
        }

        private long hashOrdered(List<?> elements) throws IOException {
            long hash = elements.size();
            for (var element : elements) {
                hash = StateDigest.mix(hash, hash(element));
            }
            return hash;
        }

        private long hashText(String text) {
            cost += text.length();
            return StateDigest.hashText(text);
        }

        private long hashBytes(byte[] bytes) {
            cost += bytes.length;
            return StateDigest.mix(bytes.length, Arrays.hashCode(bytes));
        }
    }
}
