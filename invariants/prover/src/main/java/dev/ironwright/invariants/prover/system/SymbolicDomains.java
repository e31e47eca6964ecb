package dev.ironwright.invariants.prover.system;

import dev.ironwright.invariants.prover.logic.Term;
import dev.ironwright.invariants.prover.logic.Terms;
import dev.ironwright.invariants.prover.source.Evaluator;
import dev.ironwright.invariants.prover.value.Layout;
import dev.ironwright.invariants.prover.value.Role;
import dev.ironwright.invariants.prover.value.StatePaths;
import dev.ironwright.invariants.prover.value.SymbolicCollection;
import dev.ironwright.invariants.prover.value.UnsupportedConstructException;
import dev.ironwright.invariants.prover.value.Value;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.When;
import dev.ironwright.protocols.model.Parameter;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The values that the parameters of actions and claims range over, by the rules of [Domains].
record SymbolicDomains(Evaluator evaluator, Value bounds, Layout layout) {

    SymbolicCollection of(Parameter parameter) {
        var parameterClass = StatePaths.rawClassOf(parameter.type());
        if (parameterClass == classOf(bounds)) {
            return SymbolicCollection.of(bounds);
        }
        if (Collection.class.isAssignableFrom(parameterClass)) {
            throw new UnsupportedConstructException(
                    "the parameter " + parameter.name() + ", which ranges over collections");
        }
        return named(parameter.domainNames()).orElseGet(() -> ofType(parameter, parameterClass));
    }

    /// Returns the collection of the bounds that has the first of these names.
    Optional<SymbolicCollection> named(List<String> domainNames) {
        for (var name : domainNames) {
            for (var boundsRecord : boundsRecords()) {
                boolean declaresDomain =
                        Arrays.stream(classOf(boundsRecord).getDeclaredMethods())
                                .anyMatch(method ->
                                        method.getName().equals(name)
                                                && method.getParameterCount() == 0
                                                && Iterable.class.isAssignableFrom(
                                                        method.getReturnType()));
                if (declaresDomain) {
                    return Optional.of(
                            evaluator.call(boundsRecord, classOf(boundsRecord), name).elements());
                }
            }
        }
        return Optional.empty();
    }

    /// Returns the condition under which the bounds enable a claim; see [When].
    Term enables(Class<?> claimClass) {
        var annotation = claimClass.getAnnotation(When.class);
        if (annotation == null) {
            return Terms.TRUE;
        }
        var owner =
                boundsRecords().stream()
                        .filter(boundsRecord ->
                                Arrays.stream(classOf(boundsRecord).getDeclaredMethods())
                                        .anyMatch(method ->
                                                method.getName().equals(annotation.value())
                                                        && method.getParameterCount() == 0
                                                        && method.getReturnType() == boolean.class))
                        .findFirst()
                        .orElseThrow();
        return evaluator.call(owner, classOf(owner), annotation.value()).condition();
    }

    /// Returns the instances of a record for all combinations of component values.
    SymbolicCollection instancesOf(
            Class<?> recordClass, List<SymbolicCollection> componentDomains) {
        var prefixes = SymbolicCollection.of(Value.composite(recordClass));
        for (var domain : componentDomains) {
            prefixes =
                    prefixes.flatMap(prefix ->
                            domain.map(value ->
                                    new Value.Composite(
                                            recordClass, Values.append(fieldsOf(prefix), value))));
        }
        return prefixes.map(components -> evaluator.construct(recordClass, fieldsOf(components)));
    }

    private SymbolicCollection ofType(Parameter parameter, Class<?> parameterClass) {
        if (parameterClass == classOf(boundsRecords().getLast())) {
            return SymbolicCollection.of(boundsRecords().getLast());
        }
        if (parameterClass == boolean.class || parameterClass == Boolean.class) {
            return Value.constant(List.of(false, true)).elements();
        }
        if (parameterClass.isEnum()) {
            return SymbolicCollection.constantsOf(parameterClass);
        }
        if (parameterClass != HostId.class) {
            throw new UnsupportedConstructException(
                    "the domain of the parameter " + parameter.name());
        }
        return layout.roles().stream()
                .filter(role ->
                        parameter.domainNames().contains(Role.nameOf(role.stateClass()))
                                || parameter
                                        .in()
                                        .equals(Optional.of(Role.nameOf(role.stateClass()) + "s")))
                .findFirst()
                .map(Role::hosts)
                .orElseGet(layout::hosts);
    }

    /// Returns the bounds, followed by their record of parameters if they have one.
    private List<Value> boundsRecords() {
        return Values.prepend(
                bounds, Values.filter(fieldsOf(bounds), Value.Composite.class::isInstance));
    }

    /// Returns the class of a record that does not depend on the state.
    static Class<?> classOf(Value value) {
        if (value instanceof Value.Composite composite) {
            return composite.type();
        }
        throw new UnsupportedConstructException("a value whose class is not constant");
    }

    private static List<Value> fieldsOf(Value composite) {
        return ((Value.Composite) composite).fields();
    }
}
