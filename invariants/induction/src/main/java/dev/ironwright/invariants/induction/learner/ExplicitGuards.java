package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Junction;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.invariants.induction.learner.Condition.Quorum;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Rewrites a condition so that, evaluated from left to right, it reaches no undefined term.
public final class ExplicitGuards {
    private ExplicitGuards() {}

    /// Returns an equivalent condition, in which [Not] applies only to quantifiers.
    public static Condition of(Condition condition) {
        return withoutRepetitions(expand(condition, true), Set.of());
    }

    private static Condition expand(Condition condition, boolean truth) {
        return switch (condition) {
            case Atom atom ->
                    guarded(atom.predicate().guards(), truth ? atom : atom.opposite(), truth);
            case Not(var operand) -> expand(operand, !truth);
            case Junction(var isConjunction, var operands) ->
                    Condition.junction(
                            isConjunction == truth, Values.map(operands, it -> expand(it, truth)));
            case Exists(var variable, var body) -> {
                var guards = variable.collection().map(Expression::guards).orElse(List.of());
                var exists = new Exists(variable, expand(body, true));
                yield guarded(guards, truth ? exists : new Not(exists), truth);
            }
            case Quorum(var member, var threshold, var body) -> {
                var quorum = new Quorum(member, threshold, expand(body, true));
                yield truth ? quorum : new Not(quorum);
            }
        };
    }

    private static Condition guarded(List<Atom> guards, Condition last, boolean truth) {
        List<Condition> tests = Values.map(guards, it -> truth ? it : it.opposite());
        return Condition.junction(truth, Values.append(tests, last));
    }

    private static Condition withoutRepetitions(Condition condition, Set<Atom> known) {
        return switch (condition) {
            case Atom _ -> condition;
            case Not(var operand) -> new Not(withoutRepetitions(operand, known));
            case Exists(var variable, var body) ->
                    new Exists(variable, withoutRepetitions(body, known));
            case Quorum(var member, var threshold, var body) ->
                    new Quorum(member, threshold, withoutRepetitions(body, known));
            case Junction(var isConjunction, var operands) -> {
                var passed = new HashSet<>(known);
                var kept = new ArrayList<Condition>();
                for (var operand : operands) {
                    if (!(operand instanceof Atom atom)
                            || passed.add(isConjunction ? atom : atom.opposite())) {
                        kept.add(withoutRepetitions(operand, passed));
                    }
                }
                yield Condition.junction(isConjunction, kept);
            }
        };
    }
}
