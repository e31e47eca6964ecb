package dev.ironwright.invariants.induction.symbolic;

import dev.ironwright.invariants.induction.formula.Formula;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/// A question about the state. Exactly one of its numbered answers applies to each state.
sealed interface Decision {
    int answerCount();

    /// Returns the condition that one of these answers applies.
    Formula conditionOf(BitSet answers);

    /// How many of the conditions hold.
    record HowMany(List<Formula> conditions) implements Decision {
        @Override
        public int answerCount() {
            return conditions.size() + 1;
        }

        @Override
        public Formula conditionOf(BitSet answers) {
            var intervals = new ArrayList<Formula>();
            int start = answers.nextSetBit(0);
            while (start >= 0) {
                int end = answers.nextClearBit(start);
                intervals.add(
                        Formula.and(
                                Formula.atLeast(start, conditions),
                                Formula.not(Formula.atLeast(end, conditions))));
                start = answers.nextSetBit(end);
            }
            return Formula.or(intervals);
        }
    }

    /// Which of some exclusive and exhaustive conditions holds.
    record Which(List<Formula> conditions) implements Decision {
        @Override
        public int answerCount() {
            return conditions.size();
        }

        @Override
        public Formula conditionOf(BitSet answers) {
            return answers.cardinality() == conditions.size()
                    ? Formula.TRUE
                    : Formula.or(answers.stream().mapToObj(conditions::get).toList());
        }
    }
}
