package dev.ironwright.invariants.induction.symbolic;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Presents a [SymbolicSequence] to model code as a stream. An operation without a symbolic form
/// runs on an ordinary stream of the enumerated elements.
final class SymbolicStream implements InvocationHandler {
    private final SymbolicSequence sequence;

    /// Whether an ordinary stream would know its size. Its `count` then skips mapping
    /// functions, and thus their exceptions.
    private final boolean isSized;

    private @Nullable Stream<?> concreteStream;

    private SymbolicStream(SymbolicSequence sequence, boolean isSized) {
        this.isSized = isSized;
        this.sequence = sequence;
    }

    @SuppressWarnings("unchecked")
    static Stream<Object> of(SymbolicSequence sequence, boolean isSized) {
        return (Stream<Object>)
                Proxy.newProxyInstance(
                        SymbolicStream.class.getClassLoader(),
                        new Class<?>[] {Stream.class},
                        new SymbolicStream(sequence, isSized));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
            throws Throwable {
        if (concreteStream == null) {
            var result =
                    arguments == null
                            ? apply(method.getName())
                            : Optional.ofNullable(arguments[0])
                                    .flatMap(it -> apply(method.getName(), it));
            if (result.isPresent()) {
                // A second operation fails, as it does on any stream.
                concreteStream = Stream.empty();
                concreteStream.close();
                return result.get();
            }
            var elements = sequence.enumerate().stream();
            concreteStream = isSized ? elements : elements.filter(_ -> true);
        }
        try {
            return method.invoke(concreteStream, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private Optional<?> apply(String operation) {
        return switch (operation) {
            case "count" -> Optional.of((long) sequence.size());
            case "distinct" -> Optional.of(of(sequence.distinct(), false));
            case "toList" -> Optional.of(new SymbolicList(sequence));
            default -> Optional.empty();
        };
    }

    @SuppressWarnings("unchecked")
    private Optional<?> apply(String operation, Object function) {
        return switch (operation) {
            case "map" ->
                    sequence.map((Function<Object, @Nullable Object>) function)
                            .map(it -> of(it, isSized));
            case "filter" -> filter(function, true).map(it -> of(it, false));
            case "anyMatch" -> filter(function, true).map(it -> !it.isEmpty());
            case "noneMatch" -> filter(function, true).map(SymbolicSequence::isEmpty);
            case "allMatch" -> filter(function, false).map(SymbolicSequence::isEmpty);
            default -> Optional.empty();
        };
    }

    @SuppressWarnings("unchecked")
    private Optional<SymbolicSequence> filter(Object predicate, boolean expected) {
        return sequence.filter((Predicate<Object>) predicate, expected);
    }
}
