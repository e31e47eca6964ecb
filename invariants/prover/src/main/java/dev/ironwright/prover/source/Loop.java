package dev.ironwright.prover.source;

import com.sun.source.tree.Tree;

import dev.ironwright.prover.library.Extremes;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.function.BiFunction;
import java.util.function.Function;

import javax.lang.model.element.Element;

/// A for-each loop, a counted loop or a call of `forEach`, with its evaluated range.
///
/// @param tree the statement or the lambda, which contains the loop's own variables
/// @param body a statement, or the expression of a lambda
/// @param variable the variable that takes the value of each element
/// @param binder gives the loop's own variables their values for an element
record Loop(
        Tree tree,
        Tree body,
        Element variable,
        SymbolicCollection elements,
        Order order,
        BiFunction<Bindings, Value, Bindings> binder) {

    /// The order in which the elements are visited.
    enum Order {
        /// The collection's own order, which may be unknown.
        OF_COLLECTION,
        /// The elements are ascending integers.
        ASCENDING,
        /// The elements are ascending integers, and are visited in reverse.
        DESCENDING
    }

    Loop(Tree tree, Tree body, Element variable, SymbolicCollection elements, Order order) {
        this(
                tree,
                body,
                variable,
                elements,
                order,
                (bindings, element) -> bindings.with(variable, element));
    }

    /// Returns the results of the iterations, ranked in the order of their visits.
    SymbolicCollection flatMap(Function<Value, SymbolicCollection> results) {
        return (order == Order.DESCENDING ? elements.rankedBackwards() : elements).flatMap(results);
    }

    /// Returns the first visited element that satisfies a condition. There must be one.
    Value firstMatch(SymbolicCollection.Condition condition) {
        if (order != Order.OF_COLLECTION) {
            return Extremes.of(elements.filter(condition), order == Order.DESCENDING);
        }
        if (!elements.isOrdered()) {
            throw new UnsupportedConstructException(
                    "a loop whose result depends on the order of a set, a map or the network",
                    InvariantLoop.REMEDY);
        }
        if (!elements.isIndexed()) {
            return elements.select(condition, Terms.ZERO);
        }
        var matchingIndices =
                SymbolicCollection.indices(elements.size())
                        .filter(index -> condition.test(elements.elementAt(index.term())));
        return elements.elementAt(Extremes.of(matchingIndices, false).term());
    }
}
