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
    private int choicePointIndex;

    private ChoiceEnumerator() {}

    /// Returns the result of one run for each combination of choices.
    ///
    /// @param choiceInterface the generated `Choice` interface, or empty if the project has none
    static <T> List<T> runAllCombinations(
            Optional<Class<?>> choiceInterface, Function<Object, T> runWithChoices) {
        if (choiceInterface.isEmpty()) {
            return List.of(runWithChoices.apply(List.of()));
        }
        var enumerator = new ChoiceEnumerator();
        var results = new ArrayList<T>();
        var choiceProxy = enumerator.newChoiceProxy(choiceInterface.get());
        do {
            enumerator.choicePointIndex = 0;
            results.add(runWithChoices.apply(choiceProxy));
        } while (enumerator.advanceToNextCombination());
        return results;
    }

    private Object newChoiceProxy(Class<?> choiceInterface) {
        return Proxy.newProxyInstance(
                choiceInterface.getClassLoader(),
                new Class<?>[] {choiceInterface},
                (_, _, arguments) -> chooseOption((Integer) arguments[0]));
    }

    private int chooseOption(int optionCount) {
        if (choicePointIndex == chosenIndexes.size()) {
            chosenIndexes.add(0);
            optionCounts.add(optionCount);
        }
        return chosenIndexes.get(choicePointIndex++);
    }

    /// Advances to the next combination of nondeterministic choices. Returns false if all
    /// combinations have been tried.
    private boolean advanceToNextCombination() {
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
