package dev.ironwright.prover.system;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Now;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.When;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.NowClocks;
import dev.ironwright.protocols.model.Parameter;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.value.Layout;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.Subsets;
import dev.ironwright.prover.value.SymbolicClocks;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The values that the parameters of actions and claims range over, by the rules of `Domains`.
public record SymbolicDomains(Evaluator evaluator, Value bounds, Layout layout, Readings readings) {
    /// The values that a `@Now` component takes.
    public enum Readings {
        /// Those of its domain.
        DECLARED,
        ANY,
        /// Any from some time on, which does not depend on the state.
        LATE
    }

    /// The least distance of a late reading from the domain. Any constant is sound. A large one
    /// skips the early periods in which a step is disabled.
    private static final Term LEAST_DELAY = Term.number(1 << 30);

    public boolean allowsAnyClock() {
        return readings == Readings.ANY;
    }

    public SymbolicCollection of(Parameter parameter) {
        var parameterClass = StatePaths.rawClassOf(parameter.type());
        if (parameterClass == classOf(bounds)) {
            return SymbolicCollection.of(bounds);
        }
        if (Collection.class.isAssignableFrom(parameterClass)) {
            throw new UnsupportedConstructException(
                    "the parameter " + parameter.name() + ", which ranges over collections",
                    "Count the elements that qualify. An action may also range over the subsets of"
                            + " a list.");
        }
        return domainMethod(parameter)
                .map(this::resultOf)
                .orElseGet(() -> ofType(parameter, parameterClass));
    }

    /// Returns the instances of an action, whose shared component, if any, holds `sharedValue`.
    /// Its `Clock` components read `tick`.
    SymbolicCollection actionsOf(ActionType type, Value sharedValue, Term tick) {
        // The checker sets the shared component by copying the action.
        if (type.hasSharedComponent() && evaluator.sources().mayChangeWhenCopied(type.record())) {
            throw new UnsupportedConstructException(
                    "a constructor or accessor in a receiving action with shared variables",
                    "Move its code into step.");
        }
        var componentDomains = new ArrayList<SymbolicCollection>();
        for (var component : Records.components(type.record())) {
            componentDomains.add(
                    type.parameters().stream()
                            .filter(parameter -> parameter.name().equals(component.getName()))
                            .findFirst()
                            .map(parameter ->
                                    parameter.type() == Clock.class
                                            ? readingsOf(type, parameter, tick)
                                            : subsetsOf(parameter).orElseGet(() -> of(parameter)))
                            .map(domain ->
                                    component.isAnnotationPresent(Now.class)
                                            ? readingsOf(domain, component.getName())
                                            : domain)
                            .orElseGet(() -> SymbolicCollection.of(sharedValue)));
        }
        return instancesOf(type.record(), componentDomains);
    }

    /// The checker selects the instances whose accessor returns the host's reading.
    private SymbolicCollection readingsOf(ActionType type, Parameter parameter, Term tick) {
        if (domainMethod(parameter).isPresent()
                || evaluator.sources().mayChangeComponents(type.record())) {
            throw new UnsupportedConstructException(
                    "a Clock with a domain, a constructor or an accessor",
                    "Test the reading in step.");
        }
        return SymbolicCollection.of(
                NowClocks.isBound(parameter) ? Value.of(tick) : SymbolicClocks.reading(tick));
    }

    /// Adds unknown numbers to the domain of a clock. They are 0 in sampled states.
    private SymbolicCollection readingsOf(SymbolicCollection domain, String name) {
        var offset = Term.function("offset!" + name, false, List.of());
        return switch (readings) {
            case DECLARED -> domain;
            case ANY -> domain.map(it -> Value.of(Terms.plus(it.term(), offset)));
            case LATE -> domain.map(it -> Value.of(anyTimeAfter(it.term(), name)));
        };
    }

    /// Each reading has its own delay, so a proof covers the case that all become one late time.
    private static Term anyTimeAfter(Term reading, String name) {
        var delay = Term.function("delay!" + name, false, List.of(reading));
        return Terms.plus(
                reading, Terms.conditional(Terms.less(delay, LEAST_DELAY), LEAST_DELAY, delay));
    }

    /// Returns the values of a parameter that ranges over subsets.
    private Optional<SymbolicCollection> subsetsOf(Parameter parameter) {
        if (StatePaths.rawClassOf(parameter.type()) != Set.class
                || !(parameter.type() instanceof ParameterizedType setType)
                || !(setType.getActualTypeArguments()[0] instanceof Class<?> elementClass)
                || elementClass.isAssignableFrom(Set.class)) {
            return Optional.empty();
        }
        var method = domainMethod(parameter);
        if (method.isPresent() && listedClassOf(method.get()) != elementClass) {
            return Optional.empty();
        }
        var element = parameter.element(elementClass, roleNames());
        var elements = method.map(this::resultOf).orElseGet(() -> ofType(element, elementClass));
        if (!elements.isIndexed()) {
            throw new UnsupportedConstructException(
                    "the subsets of a set or a filtered list",
                    "Let the bounds return the elements as a List, such as a range.");
        }
        return Optional.of(Subsets.of(elements));
    }

    private static Class<?> listedClassOf(Method domainMethod) {
        return TypeToken.of(domainMethod.getGenericReturnType())
                .resolveType(Iterable.class.getTypeParameters()[0])
                .getRawType();
    }

    /// Returns the collection of the bounds that has the first of these names.
    Optional<SymbolicCollection> named(List<String> domainNames) {
        return domainMethod(domainNames).map(this::resultOf);
    }

    private Optional<Method> domainMethod(Parameter parameter) {
        return parameter.domainNames().stream()
                .flatMap(this::boundsMethodsNamed)
                .filter(parameter::mayRangeOver)
                .findFirst();
    }

    private Optional<Method> domainMethod(List<String> domainNames) {
        return domainNames.stream()
                .flatMap(this::boundsMethodsNamed)
                .filter(method -> Iterable.class.isAssignableFrom(method.getReturnType()))
                .findFirst();
    }

    private Stream<Method> boundsMethodsNamed(String name) {
        return boundsRecords().stream()
                .flatMap(boundsRecord -> Arrays.stream(classOf(boundsRecord).getDeclaredMethods()))
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == 0);
    }

    private SymbolicCollection resultOf(Method domainMethod) {
        return callOnBounds(domainMethod).elements();
    }

    private Value callOnBounds(Method method) {
        var owner =
                boundsRecords().stream()
                        .filter(boundsRecord -> classOf(boundsRecord) == method.getDeclaringClass())
                        .findFirst()
                        .orElseThrow();
        return evaluator.call(owner, method.getDeclaringClass(), method.getName());
    }

    /// Returns the condition under which the bounds enable a claim; see [When].
    public Term enables(Class<?> claimClass) {
        var annotation = claimClass.getAnnotation(When.class);
        if (annotation == null) {
            return Terms.TRUE;
        }
        return boundsMethodsNamed(annotation.value())
                .filter(method -> method.getReturnType() == boolean.class)
                .findFirst()
                .map(this::callOnBounds)
                .orElseThrow()
                .condition();
    }

    /// Returns the instances of a record for all combinations of component values.
    public SymbolicCollection instancesOf(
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
                    "the domain of the parameter " + parameter.name(),
                    "Use an int, an enum or a HostId, or list the values in the bounds.");
        }
        var roleNames = roleNames();
        return parameter
                .roleAmong(roleNames)
                .map(name -> layout.roles().get(roleNames.indexOf(name)).hosts())
                .orElseGet(layout::hosts);
    }

    private List<String> roleNames() {
        return Values.map(layout.roles(), role -> Role.nameOf(role.stateClass()));
    }

    /// Returns the bounds of type `int` or `long` by name, in declaration order.
    public Map<String, Term> integerBounds() {
        var termsByName = new LinkedHashMap<String, Term>();
        for (var boundsRecord : boundsRecords()) {
            var components = Records.components(classOf(boundsRecord));
            for (int i = 0; i < components.size(); i++) {
                if (boundsRecord.field(i) instanceof Value.Scalar scalar && scalar.isInteger()) {
                    termsByName.put(components.get(i).getName(), scalar.term());
                }
            }
        }
        return termsByName;
    }

    /// Returns true if a term depends on a number of a bound other than the size of a role.
    public boolean mentionsLimit(Term term, String boundName) {
        var path = StatePaths.ofBound(boundName);
        var functions = Set.of(path, StatePaths.length(path), StatePaths.element(path));
        return term.anySubterm(
                it -> functions.contains(it.name()) && (it.isBoolean() || !isSizeOfRole(it)));
    }

    private boolean isSizeOfRole(Term number) {
        var sizeOfList = SymbolicCollection.range(Terms.ZERO, number).size();
        return layout.roles().stream()
                .map(Role::size)
                .anyMatch(it -> it.equals(number) || it.equals(sizeOfList));
    }

    /// Returns the integers of each bound: its value, or the length and the elements of a list.
    public Map<String, SymbolicCollection> numbersOfBounds() {
        var numbers = new LinkedHashMap<String, SymbolicCollection>();
        integerBounds()
                .forEach((name, term) -> numbers.put(name, SymbolicCollection.of(Value.of(term))));
        for (var boundsRecord : boundsRecords()) {
            var components = Records.components(classOf(boundsRecord));
            for (int i = 0; i < components.size(); i++) {
                if (boundsRecord.field(i) instanceof SymbolicCollection list) {
                    numbers.put(
                            components.get(i).getName(),
                            list.filter(it ->
                                            Terms.truth(
                                                    it instanceof Value.Scalar scalar
                                                            && scalar.isInteger()))
                                    .plus(Value.of(list.size())));
                }
            }
        }
        return numbers;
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
        throw new UnsupportedConstructException(
                "a value whose class is not constant",
                "Use one record, with a component of the sealed type.");
    }

    private static List<Value> fieldsOf(Value composite) {
        return ((Value.Composite) composite).fields();
    }
}
