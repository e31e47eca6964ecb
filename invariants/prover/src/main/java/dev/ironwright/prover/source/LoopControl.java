package dev.ironwright.prover.source;

import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.WhileLoopTree;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Permutations;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Value;

import java.util.List;
import java.util.Optional;

import javax.lang.model.element.Element;

/// Determines when an [InvariantLoop] makes another iteration. A `count` is the number of earlier
/// iterations.
sealed interface LoopControl {
    /// Returns the statement, or the lambda of a `forEach`.
    Tree tree();

    Tree body();

    /// Returns the statements that follow each iteration.
    List<? extends StatementTree> updates();

    /// Evaluates the condition, and binds the element.
    Patterns.Match enter(Bindings now, Term count);

    /// Returns a well-founded relation between the starts of two iterations.
    Term advances(Bindings before, Bindings after);

    /// Returns the elements of the earlier iterations.
    Value visited(Term count);

    Optional<Element> elementVariable();

    /// A loop over a collection or a range.
    ///
    /// @param list the elements, in an arbitrary order if theirs is unknown
    record OverElements(Loop loop, SymbolicCollection list) implements LoopControl {
        static OverElements of(Loop loop) {
            var all = loop.elements().evaluated();
            return new OverElements(
                    loop, all.isOrdered() ? all : Permutations.listOf(all, Optional.empty()));
        }

        @Override
        public Tree tree() {
            return loop.tree();
        }

        @Override
        public Tree body() {
            return loop.body();
        }

        @Override
        public List<StatementTree> updates() {
            return List.of();
        }

        @Override
        public Patterns.Match enter(Bindings now, Term count) {
            return new Patterns.Match(
                    Terms.below(count, list.size()), loop.binder().apply(now, elementAt(count)));
        }

        /// Each iteration uses up an element.
        @Override
        public Term advances(Bindings before, Bindings after) {
            return Terms.TRUE;
        }

        @Override
        public Value visited(Term count) {
            return SymbolicCollection.indices(count).map(it -> elementAt(it.term()));
        }

        @Override
        public Optional<Element> elementVariable() {
            return Optional.of(loop.variable());
        }

        private Value elementAt(Term count) {
            boolean descends = loop.order() == Loop.Order.DESCENDING;
            return Failures.ignored(() ->
                    list.elementAt(
                            descends
                                    ? Terms.minus(list.size(), Terms.plus(count, Terms.ONE))
                                    : count));
        }
    }

    /// A `while` loop, or a `for` loop that does not simply count.
    record ByCondition(
            Expressions expressions,
            Tree tree,
            ExpressionTree condition,
            Tree body,
            List<? extends StatementTree> updates,
            LoopMeasure measure)
            implements LoopControl {
        static ByCondition of(Evaluator evaluator, WhileLoopTree loop) {
            var measure = new LoopMeasure(evaluator, loop, loop.getCondition());
            return new ByCondition(
                    evaluator.expressions(),
                    loop,
                    loop.getCondition(),
                    loop.getStatement(),
                    List.of(),
                    measure);
        }

        static ByCondition of(Evaluator evaluator, ForLoopTree loop) {
            var measure = new LoopMeasure(evaluator, loop, loop.getCondition());
            return new ByCondition(
                    evaluator.expressions(),
                    loop,
                    loop.getCondition(),
                    loop.getStatement(),
                    loop.getUpdate(),
                    measure);
        }

        @Override
        public Patterns.Match enter(Bindings now, Term count) {
            return expressions.patterns().test(condition, now);
        }

        @Override
        public Term advances(Bindings before, Bindings after) {
            return measure.falls(before, after);
        }

        @Override
        public Value visited(Term count) {
            return SymbolicCollection.indices(count);
        }

        @Override
        public Optional<Element> elementVariable() {
            return Optional.empty();
        }
    }
}
