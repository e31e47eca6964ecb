package dev.ironwright.runtime.internal.machine;

import dev.ironwright.runtime.internal.io.LargeStack;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Hashes a part of a host's state, with the same result in every process. The order of sets and
/// maps is ignored. Data directories store the results.
public final class StateDigest {

    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}.]+|.", Pattern.DOTALL);

    private StateDigest() {}

    /// Returns 16 hexadecimal digits.
    ///
    /// @throws IOException if a state machine in the value cannot be saved
    public static String of(Object value) throws IOException {
        return HexFormat.of().toHexDigits(LargeStack.call(() -> hash(value)));
    }

    static long hash(@Nullable Object value) throws IOException {
        return switch (value) {
            case null -> 0;
            case CharSequence _, Number _, Boolean _, Character _ -> hashText(value.toString());
            case Enum<?> it -> hashText(it.name());
            case Optional<?> it -> mix(1, hash(it.orElse(null)));
            case Map.Entry<?, ?> it -> mix(hash(it.getKey()), hash(it.getValue()));
            case Map<?, ?> it -> hash(it.entrySet());
            case Set<?> it -> hashUnordered(it);
            case Collection<?> it -> hashOrdered(it);
            default -> hashObject(value);
        };
    }

    private static long hashObject(Object value) throws IOException {
        var machine = MachineFinder.asMachine(value);
        if (machine.isPresent()) {
            return hashMachine(machine.get());
        }
        var type = value.getClass();
        if (type.isArray()) {
            var indexes = IntStream.range(0, Array.getLength(value));
            return hashOrdered(indexes.mapToObj(i -> Array.get(value, i)).toList());
        }
        var fields = Fields.of(type);
        if (fields.isEmpty()) {
            return hashText(value.toString());
        }
        long hash = hashText(type.getSimpleName());
        for (var field : fields.get()) {
            if (!Modifier.isTransient(field.getModifiers()) && !field.isSynthetic()) {
                hash = mix(hash, hash(Fields.read(field, value)));
            }
        }
        return hash;
    }

    /// A machine that saves itself may list a hash table in any order, so only its words count.
    private static long hashMachine(Machine machine) throws IOException {
        var text = machine.save();
        boolean isTyped = machine.value() instanceof MachineAdapter it && it.isTyped();
        return isTyped
                ? hashText(text)
                : WORD.matcher(text).results().mapToLong(it -> hashText(it.group())).sum();
    }

    private static long hashUnordered(Set<?> elements) throws IOException {
        long sum = 0;
        for (var element : elements) {
            sum += hash(element);
        }
        return mix(elements.size(), sum);
    }

    private static long hashOrdered(Collection<?> elements) throws IOException {
        long hash = elements.size();
        for (var element : elements) {
            hash = mix(hash, hash(element));
        }
        return hash;
    }

    static long hashText(String text) {
        long hash = text.length();
        for (int i = 0; i < text.length(); i++) {
            hash = mix(hash, text.charAt(i));
        }
        return hash;
    }

    static long mix(long hash, long part) {
        long mixed = ((hash + 1) * MULTIPLIER + part) * MULTIPLIER;
        return mixed ^ (mixed >>> Integer.SIZE);
    }
}
