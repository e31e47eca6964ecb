package dev.ironwright.operations.generate;

import dev.ironwright.protocols.model.Cell;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The simple relations among the numbers of an action's recorded steps, such as `commit <= size`.
/// They are probably invariants, on which an edit may rely, so a refutation must respect them.
final class ObservedRelations {

    /// The inputs of a step.
    ///
    /// @param kind the Booleans, enum constants and classes, by path
    /// @param numbers the numbers outside collections, and the sizes of lists, by path
    private record Inputs(Map<String, Object> kind, Map<String, Long> numbers) {}

    private final Map<Map<String, Object>, Set<Map<String, Long>>> numbersByKind = new HashMap<>();

    void add(Cell step) {
        var inputs = inputsOf(step);
        numbersByKind.computeIfAbsent(inputs.kind, _ -> new HashSet<>()).add(inputs.numbers);
    }

    private static Inputs inputsOf(Cell step) {
        var inputs =
                new Inputs(
                        new HashMap<>(Map.of("action", step.action().getClass())), new HashMap<>());
        var _ =
                new StepVariation(
                                (path, value) -> {
                                    switch (value) {
                                        case Integer _, Long _ ->
                                                inputs.numbers.put(
                                                        path, ((Number) value).longValue());
                                        case List<?> it ->
                                                inputs.numbers.put(path, (long) it.size());
                                        case Boolean _, Enum<?> _ -> inputs.kind.put(path, value);
                                        case Optional<?> it ->
                                                inputs.kind.put(path, it.isPresent());
                                        case Record _ -> inputs.kind.put(path, value.getClass());
                                        default -> {}
                                    }
                                    return value instanceof Record || value instanceof Optional
                                            ? Optional.empty()
                                            : Optional.of(value);
                                })
                        .applyTo(step);
        return inputs;
    }

    /// Returns true if a step keeps the constants, lower bounds and orders of the recorded steps
    /// of its kind.
    boolean allow(Cell step) {
        var inputs = inputsOf(step);
        var recorded = numbersByKind.getOrDefault(inputs.kind, Set.of());
        var numbers = inputs.numbers;
        for (var first : numbers.keySet()) {
            long value = valueOf(numbers, first);
            var range = recorded.stream().mapToLong(it -> valueOf(it, first)).summaryStatistics();
            if (value < range.getMin()
                    || (value > range.getMax() && range.getMin() == range.getMax())) {
                return false;
            }
            for (var second : numbers.keySet()) {
                int order = Long.compare(value, valueOf(numbers, second));
                if (recorded.stream()
                        .noneMatch(it ->
                                Long.compare(valueOf(it, first), valueOf(it, second)) == order)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static long valueOf(Map<String, Long> numbers, String path) {
        return numbers.getOrDefault(path, 0L);
    }
}
