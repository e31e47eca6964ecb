package dev.ironwright.protocols.generator.cells;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Runs a generated method once for each combination of its nondeterministic choices.
final class ChoiceEnumerator {

    /// The option selected at each choice point of the current run.
    private final List<Integer> chosenIndexes = new ArrayList<>();

    private final List<Integer> optionCounts = new ArrayList<>();
    private int position;

    private ChoiceEnumerator() {}

    /// Returns the result of one run for each combination of choices.
    ///
    /// @param choice the generated `Choice` interface, or empty if the project has none
    static <T> List<T> runAll(Optional<Class<?>> choice, Function<Object, T> run) {
        if (choice.isEmpty()) {
            return List.of(run.apply(List.of()));
        }
        var enumerator = new ChoiceEnumerator();
        var results = new ArrayList<T>();
        var choiceProxy = enumerator.choiceProxy(choice.get());
        do {
            enumerator.position = 0;
            results.add(run.apply(choiceProxy));
        } while (enumerator.advance());
        return results;
    }

    private Object choiceProxy(Class<?> choice) {
        return Proxy.newProxyInstance(
                choice.getClassLoader(),
                new Class<?>[] {choice},
                (_, _, arguments) -> choose((Integer) arguments[0]));
    }

    private int choose(int count) {
        if (position == chosenIndexes.size()) {
            chosenIndexes.add(0);
            optionCounts.add(count);
        }
        return chosenIndexes.get(position++);
    }

    /// Advances to the next combination of choices. Returns false if none is left.
    private boolean advance() {
        while (!chosenIndexes.isEmpty() && chosenIndexes.getLast() + 1 >= optionCounts.getLast()) {
            chosenIndexes.removeLast();
            optionCounts.removeLast();
        }
        if (chosenIndexes.isEmpty()) {
            return false;
        }
        chosenIndexes.set(chosenIndexes.size() - 1, chosenIndexes.getLast() + 1);
        return true;
    }
}
