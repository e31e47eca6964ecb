package dev.ironwright.prover.value;

import com.google.common.collect.Streams;

import dev.ironwright.prover.logic.Term;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// The formulas that determine the arguments of a call, if those are scalars and sets of scalars.
/// Calls with the same formulas have equal arguments. A claim that passes a part of the state to
/// opaque code thus gets one result, in all lemmas and after each step that keeps that part.
///
/// @param shapes the classes of each argument or of its elements, which its terms do not show
record SetArguments(List<Object> shapes, List<Term> terms) {

    static Optional<SetArguments> of(List<Value> arguments) {
        // The formulas must not be simplified for the current path, because another may use them.
        return Failures.inAxiom(() -> describe(arguments))
                .filter(it ->
                        it.terms.stream()
                                .allMatch(
                                        term -> term.dependsOnlyOn(Translation.boundVariables())));
    }

    private static Optional<SetArguments> describe(List<Value> arguments) {
        var shapes = new ArrayList<Object>();
        var terms = new ArrayList<Term>();
        for (var argument : arguments) {
            if (Equality.hasTuple(argument)) {
                shapes.add(Equality.shapeOf(argument));
                terms.addAll(Equality.tupleOf(argument));
                continue;
            }
            if (!(argument instanceof SymbolicCollection set) || !set.isSet()) {
                return Optional.empty();
            }
            var elementShapes = new HashSet<List<Class<?>>>();
            set.forEachSymbolicElement(it ->
                    elementShapes.add(Equality.hasTuple(it) ? Equality.shapeOf(it) : List.of()));
            if (elementShapes.size() > 1 || elementShapes.contains(List.of())) {
                return Optional.empty();
            }
            shapes.add(elementShapes);
            terms.add(set.tuples());
        }
        return Optional.of(new SetArguments(shapes, terms));
    }

    boolean isSameAs(SetArguments other) {
        return shapes.equals(other.shapes)
                && Streams.zip(terms.stream(), other.terms.stream(), Term::isRenamingOf)
                        .allMatch(isSame -> isSame);
    }

    /// Returns the variables in scope on which the arguments depend.
    List<Term> variables() {
        return Translation.boundVariables().stream()
                .filter(variable ->
                        terms.stream()
                                .anyMatch(it -> it.freeVariableIds().contains(variable.value())))
                .distinct()
                .toList();
    }
}
