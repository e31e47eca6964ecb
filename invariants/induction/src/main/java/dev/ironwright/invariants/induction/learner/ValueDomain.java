package dev.ironwright.invariants.induction.learner;

import com.google.common.primitives.Primitives;
import com.google.common.reflect.TypeParameter;
import com.google.common.reflect.TypeToken;

import dev.ironwright.invariants.induction.kind.NumberKinds;
import dev.ironwright.invariants.induction.learner.Expression.Meaning;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Parameter;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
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
    /// Returns a parameter for each collection in the bounds over which an action or a claim
    /// ranges. It has the name of that collection as its [Parameter#in].
    public static List<Parameter> parametersOf(Instance instance) {
        var parameters = new ArrayList<Parameter>();
        instance.model().actions().forEach(it -> parameters.addAll(it.parameters()));
        for (var claim : Values.filter(instance.model().claims(), it -> !it.is(Constraint.class))) {
            for (var component : claim.components()) {
                if (component instanceof Component.Values(var parameter)) {
                    parameters.add(parameter);
                }
            }
        }
        var domains = instance.domains();
        var byName = new LinkedHashMap<String, Parameter>();
        for (var parameter : Values.map(parameters, it -> domains.subsetElement(it).orElse(it))) {
            var name =
                    parameter.domainNames().stream()
                            .filter(it -> domains.said(it).orElse(null) instanceof Iterable)
                            .findFirst();
            if (name.isPresent() && parameter.type() instanceof Class) {
                byName.putIfAbsent(
                        name.get(), new Parameter(parameter.name(), parameter.type(), name));
            }
        }
        return List.copyOf(byName.values());
    }

    /// Creates the domain of one of the [#parametersOf] a model.
    ///
    /// @param instances gives the instance that has some bounds
    public static ValueDomain of(
            Parameter parameter,
            Set<String> keyedFields,
            DatumTable data,
            Function<Datum, Instance> instances) {
        var sets = new HashMap<Datum, Datum>();
        return new ValueDomain(
                parameter.in().orElseThrow(),
                parameter.name(),
                (Class<?>) parameter.type(),
                keyedFields,
                bounds ->
                        sets.computeIfAbsent(
                                bounds, it -> data.of(valuesIn(instances.apply(it), parameter))));
    }

    public static Set<Object> valuesIn(Instance instance, Parameter parameter) {
        return new LinkedHashSet<>(instance.domains().find(parameter).orElse(List.of()));
    }

    public Parameter parameter() {
        return new Parameter(variableName, type, Optional.of(name));
    }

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
