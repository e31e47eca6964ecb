package dev.ironwright.invariants.induction.learner;

import com.google.common.primitives.Primitives;
import com.google.common.reflect.TypeParameter;
import com.google.common.reflect.TypeToken;

import dev.ironwright.invariants.induction.kind.NumberKinds;
import dev.ironwright.invariants.induction.learner.Expression.Meaning;
import dev.ironwright.protocols.Ghost;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// A collection in the bounds, over which a component of a lemma can range.
///
/// @param keyedFields the lists and maps in the shared variables that have exactly these keys
/// @param values gives the set of the values at some bounds
public record ValueDomain(
        String name,
        String variableName,
        Class<?> type,
        Set<String> keyedFields,
        UnaryOperator<Datum> values) {
    Expression asSet(NumberKinds kinds) {
        return new Expression(
                Operation.DOMAIN,
                this,
                new Meaning(setOf(Primitives.wrap(type)), kinds.ofMember(name)),
                List.of());
    }

    private static <T> Type setOf(Class<T> element) {
        return new TypeToken<Set<T>>() {}.where(new TypeParameter<T>() {}, element).getType();
    }

    boolean hasKeysOf(Expression collection) {
        return keyedFields.contains(collection.fieldName())
                && collection.operand(0).detail() instanceof Variable owner
                && owner.isGlobal()
                && !Ghost.class.isAssignableFrom(owner.sort().type());
    }
}
