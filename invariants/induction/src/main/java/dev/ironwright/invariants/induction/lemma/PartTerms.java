package dev.ironwright.invariants.induction.lemma;

import com.google.common.reflect.TypeToken;

import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.protocols.Values;

import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Builds the terms for a component of a lemma that is a [SharedPart]. A part with a key is
/// printed as a variable for that key, such as `id` in `cluster.servers().get(id)`.
final class PartTerms {

    private PartTerms() {}

    /// Returns the values of a part, and its key if it has one.
    ///
    /// @param part the variable, which is printed as the whole record
    static List<Term> of(Term part, SharedPart.Group group, String keyName, ModelTraits traits) {
        var terms = new ArrayList<Term>();
        for (var component : group.components()) {
            int position = terms.size();
            var name = component.getName();
            var kind = traits.numberKinds().ofMember(name);
            terms.add(
                    part.deriveTerm(
                                    group.valueType(component),
                                    "{0}."
                                            + name
                                            + (group.isKeyed() ? "().get(" + keyName + ")" : "()"),
                                    group.isKeyed() ? name + "[" + keyName + "]" : "{0}." + name,
                                    args -> ((SharedPart) args[0]).values().get(position))
                            .ofKind(group.isKeyed() ? kind.element() : kind));
        }
        terms.removeIf(it -> it.hasType(traits.domainFacts().instance().bounds().getClass()));
        if (group.isKeyed()) {
            var first = group.components().getFirst();
            var keyType =
                    traits.keySort(group)
                            .<Type>map(VariableSort::type)
                            .orElseGet(() -> keyType(first));
            terms.add(
                    part.deriveTerm(keyType, keyName, keyName, args -> ((SharedPart) args[0]).key())
                            .ofKind(traits.numberKinds().ofMember(first.getName()).key()));
        }
        return terms;
    }

    private static Type keyType(RecordComponent component) {
        return SharedPart.isMap(component)
                ? TypeToken.of(component.getGenericType())
                        .resolveType(Map.class.getTypeParameters()[0])
                        .getType()
                : Integer.class;
    }

    /// Returns the expression for the collection of a group's keys.
    static Term.ExpressionText keysExpression(SharedPart.Group group, String ownerName) {
        var first = group.components().getFirst();
        var path = ownerName + "." + first.getName();
        return new Term.ExpressionText(
                SharedPart.isMap(first)
                        ? path + "().keySet()"
                        : "%s.range(0, %s().size() - 1)".formatted(Values.class.getName(), path),
                path);
    }
}
