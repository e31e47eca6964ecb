package dev.ironwright.prover.source;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.Tree;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import javax.lang.model.element.Element;

/// The conditions that the proof of an [InvariantLoop] must show. Each is announced to [Waivers].
///
/// The invariants are the `assert` statements at the start of the body, and the [LoopInvariants] of
/// the contract that is being proved.
record LoopChecks(Evaluator evaluator, LoopControl control, LoopVariables variables) {
    static List<AssertTree> assertionsOf(Tree body) {
        return body instanceof BlockTree block
                ? block.getStatements().stream()
                        .takeWhile(AssertTree.class::isInstance)
                        .map(AssertTree.class::cast)
                        .toList()
                : List.of();
    }

    String location() {
        return evaluator.sources().locationOf(control.tree());
    }

    /// Returns the condition that all invariants hold, whether or not they are waived.
    Term holdIn(List<Value> state) {
        return hold(state, Optional.empty());
    }

    Term holdInitially(List<Value> first) {
        return hold(first, Optional.of(" holds before the loop"));
    }

    Term arePreservedIn(List<Value> next) {
        return hold(next, Optional.of(" is preserved by the loop (" + location() + ")"));
    }

    /// Returns the condition that an iteration, which another follows, approaches the end.
    Term advances(List<Value> state, List<Value> next) {
        var before = enter(state);
        var after = enter(next);
        if (before.condition().isFalse() || after.condition().isFalse()) {
            return Terms.TRUE;
        }
        var advances = control.advances(before.bindings(), after.bindings());
        return advances.isTrue() || Waivers.covers("the loop (" + location() + ") ends")
                ? Terms.TRUE
                : advances;
    }

    /// Evaluates the loop's condition. Its exceptions count as a violation of the invariants.
    Patterns.Match enter(List<Value> state) {
        return Failures.attemptInAnyMode(
                        () -> control.enter(variables.bind(state), LoopVariables.countOf(state)))
                .result();
    }

    private Term hold(List<Value> state, Optional<String> predicate) {
        return Terms.not(Failures.attemptInAnyMode(() -> requireAll(state, predicate)).failure());
    }

    /// As in Java, the assertions apply only if the loop's condition holds.
    private Value requireAll(List<Value> state, Optional<String> predicate) {
        state.forEach(it -> Failures.failIf(Terms.not(Equality.isRepresentable(it))));
        var count = LoopVariables.countOf(state);
        var now = variables.bind(state);
        var entry = control.enter(now, count);
        evaluator.loopInvariants().ifPresent(it -> requireMethods(it, now, count, predicate));
        return Failures.guarded(
                entry.condition(),
                Marker.UNDEFINED,
                () -> {
                    for (var assertion : assertionsOf(control.body())) {
                        require(
                                assertion,
                                predicate,
                                () ->
                                        evaluator
                                                .expressions()
                                                .evaluate(
                                                        assertion.getCondition(), entry.bindings())
                                                .condition());
                    }
                    return Marker.UNDEFINED;
                });
    }

    private void requireMethods(
            LoopInvariants methods, Bindings now, Term count, Optional<String> predicate) {
        var site =
                new LoopInvariants.Site(
                        variables.byName(),
                        variables.changed(),
                        now.receiver(),
                        control.elementVariable().map(Element::asType));
        for (var method : methods.applyTo(site)) {
            require(
                    methods.declarationOf(method),
                    predicate,
                    () -> methods.holds(method, site, now, control.visited(count)));
        }
    }

    /// Records a failure unless an invariant holds.
    ///
    /// @param predicate ends the clause of each check; is empty if the invariant is assumed
    private void require(Tree invariant, Optional<String> predicate, Supplier<Term> evaluation) {
        var holds =
                predicate.isEmpty()
                        ? evaluation.get()
                        : Waivers.byConjunct(
                                evaluator.sources(),
                                invariant,
                                it ->
                                        new Waivers.Check(
                                                it + predicate.get(), /* isOfGoal= */ false),
                                evaluation);
        Failures.failIf(Terms.not(holds));
    }
}
