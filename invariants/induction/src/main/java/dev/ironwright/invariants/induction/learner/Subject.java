package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// A component of a lemma with the elements that it holds, and sampled values of these.
final class Subject {
    private static final int EXAMPLE_COUNT = 500;
    private static final int ATTEMPTS_PER_EXAMPLE = 40;

    /// Values of the variables in a sampled state.
    @SuppressWarnings("ArrayRecordComponent")
    record Example(Datum[] tuple, State state) {
        boolean satisfies(Condition condition) {
            return condition.holds(tuple, state);
        }

        /// Returns an example for each value of a further variable.
        List<Example> with(Variable variable) {
            var examples = new ArrayList<Example>();
            for (var value : variable.rangeIn(tuple, state)) {
                examples.add(new Example(tuple.clone(), state));
                examples.getLast().tuple[variable.slot()] = value;
            }
            return examples;
        }

        List<Example> with(List<Variable> variables) {
            var examples = with(variables.getFirst());
            return variables.size() == 1
                    ? examples
                    : examples.stream()
                            .flatMap(it -> it.with(Values.tail(variables)).stream())
                            .toList();
        }
    }

    private final List<Variable> variables;
    private final List<Expression> terms;
    private final Map<State, List<State>> histories = new HashMap<>();
    private final List<Example> examples = new ArrayList<>();

    Subject(List<Variable> variables, Vocabulary vocabulary) {
        this.variables = variables;
        terms = vocabulary.termsOf(variables);
        var random = new SplittableRandom(0);
        var samples = vocabulary.samples();
        for (int i = 0;
                i < ATTEMPTS_PER_EXAMPLE * EXAMPLE_COUNT && examples.size() < EXAMPLE_COUNT;
                i++) {
            var state = samples.get(random.nextInt(samples.size()));
            var choices = new Example(new Datum[Variable.SLOT_COUNT], state).with(variables);
            if (!choices.isEmpty()) {
                examples.add(choices.get(random.nextInt(choices.size())));
            }
        }
    }

    List<Variable> variables() {
        return variables;
    }

    Sort sort() {
        return variables.getFirst().sort();
    }

    List<Expression> terms() {
        return terms;
    }

    List<Example> examples() {
        return examples;
    }

    /// Returns the indices of the examples that satisfy a condition.
    static BitSet truthOf(Condition condition, List<Example> examples) {
        Work.LEMMA_BINDING.charge(examples.size());
        var truth = new BitSet(examples.size());
        for (int i = 0; i < examples.size(); i++) {
            truth.set(i, examples.get(i).satisfies(condition));
        }
        return truth;
    }

    /// Returns true if hosts come to satisfy a condition in the examples, and none ceases to.
    boolean isLasting(Variable host, Condition condition) {
        boolean isReached = false;
        for (var example : examples) {
            Work.LEMMA_BINDING.charge(12);
            var history =
                    histories.computeIfAbsent(
                            example.state,
                            it -> List.of(it, it.earlier(4), it.earlier(16), it.earlier(100)));
            for (int i = 0; i < example.state.membersOf(host.sort()).length; i++) {
                boolean holdsLater = true;
                for (var state : history) {
                    example.tuple[host.slot()] = state.membersOf(host.sort())[i];
                    boolean holds = condition.holds(example.tuple, state);
                    if (holds && !holdsLater) {
                        return false;
                    }
                    isReached |= !state.equals(example.state) && holdsLater && !holds;
                    holdsLater = holds;
                }
            }
        }
        return isReached;
    }
}
