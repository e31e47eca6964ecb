package dev.ironwright.prover.source;

import com.google.common.collect.Streams;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

/// Equates the unknown result of a call with the value of its body.
///
/// @param withSizes whether the sizes of sets are equated too, which is costly
record ResultEquations(OpaqueValues values, boolean withSizes) {
    /// Returns an equation that some result satisfies, even for a call that does not run.
    Term of(Value unknown, Value body) {
        return Failures.ignored(
                () -> Terms.implies(Equality.isRepresentable(body), same(unknown, body)));
    }

    /// Like equality, but states only the elements of a list whose order is unknown.
    private Term same(Value unknown, Value body) {
        return switch (body) {
            case Marker.UNDEFINED -> Terms.TRUE;
            case Value.Composite(var type, var _)
                    when unknown instanceof Value.Scalar && OpaqueTypes.isOpaque(type) ->
                    Terms.and(
                            OpaqueValues.isInstance(unknown, type),
                            same(values.contentOf(unknown, type), body));
            case Value.AnyOf(var candidates) -> candidates.anyMatch(it -> same(unknown, it));
            case Value.Choice(var selector, var ifTrue, var ifFalse)
                    when Choices.dependsOnOrder(body) || unknown instanceof Value.Scalar ->
                    Terms.conditional(selector, same(unknown, ifTrue), same(unknown, ifFalse));
            case Value.OptionalValue(var isPresent, var content)
                    when unknown instanceof Value.OptionalValue it ->
                    Terms.and(
                            Terms.equal(it.isPresent(), isPresent),
                            Terms.implies(isPresent, same(it.content(), content)));
            case Value.Composite(var _, var fields) when unknown instanceof Value.Composite it ->
                    Terms.and(
                            Streams.zip(it.fields().stream(), fields.stream(), this::same)
                                    .toList());
            case SymbolicMap map when unknown instanceof SymbolicMap it ->
                    Terms.and(Equality.of(it, map), sameSize(it.keys(), map.keys()));
            case SymbolicCollection all when !all.isIndexed() ->
                    Terms.and(
                            all.allMatch(unknown.elements()::contains),
                            unknown.elements().allMatch(all::contains),
                            sameSize(unknown.elements(), all));
            case SymbolicCollection list -> {
                // No trigger would match an element that was appended.
                var last = Terms.minus(list.size(), Terms.ONE);
                yield Terms.and(
                        Equality.of(unknown, list),
                        Terms.implies(
                                Terms.below(last, list.size()),
                                same(unknown.elements().elementAt(last), list.elementAt(last))));
            }
            default -> Equality.of(unknown, body);
        };
    }

    private Term sameSize(SymbolicCollection one, SymbolicCollection other) {
        return withSizes ? Terms.equal(one.size(), other.size()) : Terms.TRUE;
    }
}
