package dev.ironwright.protocols.model;

import static com.google.common.collect.ImmutableListMultimap.toImmutableListMultimap;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;

import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// Resolves the values that the parameters of actions and claims range over.
///
/// The first applicable rule wins:
///
/// 1. A parameter of the bounds type has the bounds as its only value.
/// 2. A collection in the bounds is used if it is named by [dev.ironwright.protocols.In], or
///   has the parameter's name or its plural.
/// 3. The type decides: the parameters record, the hosts of the role with that name (otherwise
///   all hosts), the clock ticks, the enum constants, or both booleans.
///
/// A `Set` ranges over the subsets of its elements' domain, unless rule 2 finds a collection of
/// such sets.
public record Domains(Record bounds, List<HostId> hosts, Setup setup) {

    private static final int MAX_SUBSET_ELEMENTS = 16;

    /// The limit for all parameters of an action together, if one ranges over subsets.
    private static final int MAX_COMBINATIONS_WITH_SUBSETS = 1 << 20;

    /// Caches no-argument methods by name, because reflection copies them on every call.
    private static final ClassValue<ImmutableListMultimap<String, Method>> NO_ARG_METHODS_BY_CLASS =
            new ClassValue<>() {
                @Override
                protected ImmutableListMultimap<String, Method> computeValue(Class<?> type) {
                    return Arrays.stream(type.getDeclaredMethods())
                            .filter(method -> method.getParameterCount() == 0)
                            .collect(toImmutableListMultimap(Method::getName, method -> method));
                }
            };

    /// The values of this parameter.
    ///
    /// @param ownerClass the action or claim, for the report
    /// @throws MistakeException when it has no domain
    public List<?> of(Class<?> ownerClass, Parameter parameter) {
        if (parameter.type() == bounds.getClass()) {
            return List.of(bounds);
        }
        if (parameter.type() instanceof Class<?> type
                && isMistakenForSharedVariable(ownerClass, type)
                && findDomainByName(parameter).isEmpty()) {
            throw noDomainError(ownerClass, parameter);
        }
        return subsetElement(parameter)
                .<List<?>>map(element -> subsetsOf(ownerClass, element))
                .or(() -> findDomainByName(parameter).map(it -> fitting(ownerClass, parameter, it)))
                .or(() -> findDomainByType(parameter))
                .orElseThrow(() -> noDomainError(ownerClass, parameter));
    }

    /// Returns the values of a named domain.
    ///
    /// @throws MistakeException if the parameter cannot hold one of them
    private List<?> fitting(Class<?> ownerClass, Parameter parameter, List<?> values) {
        var type = TypeToken.of(parameter.type()).getRawType();
        // An array element unboxes and widens a value as a constructor's argument does.
        var element = Array.newInstance(type, 1);
        for (var value : values) {
            try {
                Array.set(element, 0, value);
            } catch (IllegalArgumentException _) {
                throw new Mistake(
                                Mistake.Kind.NO_DOMAIN,
                                Mistake.Site.of(ownerClass, parameter.name()),
                                "the parameter %s.%s has the type %s, but its domain %s() contains %s"
                                        .formatted(
                                                ownerClass.getSimpleName(),
                                                parameter.name(),
                                                type.getSimpleName(),
                                                findDomainMethod(parameter).orElseThrow().getName(),
                                                value),
                                "Change the type or the name of the parameter, or name another"
                                        + " collection with @In(\"…\").")
                        .asException();
            }
        }
        return values;
    }

    /// If the parameter ranges over subsets, returns a parameter that ranges over their elements.
    public Optional<Parameter> subsetElement(Parameter parameter) {
        if (!(parameter.type() instanceof ParameterizedType setType)
                || setType.getRawType() != Set.class) {
            return Optional.empty();
        }
        var typeArgument = setType.getActualTypeArguments()[0];
        var elementType =
                typeArgument instanceof WildcardType wildcard
                        ? wildcard.getUpperBounds()[0]
                        : typeArgument;
        var element = new Parameter(parameter.name(), elementType, parameter.in());
        var domainMethod = findDomainMethod(parameter);
        if (domainMethod.isPresent()) {
            return Optional.of(element).filter(_ -> !listsWholeSets(domainMethod.get(), element));
        }
        return Optional.of(parameter.element(elementType, roleNames()))
                .filter(it ->
                        namesRole(it) || it.in().isEmpty() && findDomainByType(it).isPresent());
    }

    /// Returns true if a name, and not just the type, selects the parameter's domain.
    boolean isNamed(Parameter parameter) {
        return findDomainMethod(parameter).isPresent()
                || namesRole(subsetElement(parameter).orElse(parameter));
    }

    private boolean namesRole(Parameter parameter) {
        return parameter.type() == HostId.class && parameter.roleAmong(roleNames()).isPresent();
    }

    /// Returns true if the method lists the values of a set parameter, and not their elements.
    private boolean listsWholeSets(Method domainMethod, Parameter element) {
        var listedType =
                TypeToken.of(domainMethod.getGenericReturnType())
                        .resolveType(Iterable.class.getTypeParameters()[0]);
        if (listedType.isSubtypeOf(Set.class)) {
            return !TypeToken.of(element.type()).isSubtypeOf(Set.class)
                    || !listedType.isSubtypeOf(element.type());
        }
        return listedType.getRawType().isAssignableFrom(Set.class)
                && domainValuesOf(domainMethod).stream().allMatch(Set.class::isInstance);
    }

    private List<?> subsetsOf(Class<?> ownerClass, Parameter element) {
        var elements = find(element).orElseThrow().stream().distinct().toList();
        var elementClass = TypeToken.of(element.type()).getRawType();
        var site = Mistake.Site.of(ownerClass, element.name());
        var parameterName = ownerClass.getSimpleName() + "." + element.name();
        for (var value : elements) {
            if (!elementClass.isInstance(value)) {
                throw new Mistake(
                                Mistake.Kind.NO_DOMAIN,
                                site,
                                "the parameter %s is a set of %s, but its domain contains %s"
                                        .formatted(
                                                parameterName, elementClass.getSimpleName(), value),
                                "Name a collection of %1$s, or of Set<%1$s>, with @In(\"…\")."
                                        .formatted(elementClass.getSimpleName()))
                        .asException();
            }
        }
        if (elements.size() > MAX_SUBSET_ELEMENTS) {
            throw tooManySubsetsError(
                    site,
                    "the parameter %s ranges over the subsets of %s values, but the limit is %s values"
                            .formatted(parameterName, elements.size(), MAX_SUBSET_ELEMENTS));
        }
        return Values.subsets(elements);
    }

    private static MistakeException tooManySubsetsError(Mistake.Site site, String problem) {
        return new Mistake(
                        Mistake.Kind.BAD_BOUNDS,
                        site,
                        problem,
                        "Use smaller bounds, or list only the sets that matter in a method of the"
                                + " bounds that returns List<Set<…>>.")
                .asException();
    }

    /// Returns true if a parameter of type `type` in the action or claim `owner` was probably
    /// meant to read the model's shared state. That is the case if the shared state is an enum
    /// of that type and `owner` has no other access to it. The parameter would instead range
    /// over all of the enum's constants.
    private boolean isMistakenForSharedVariable(Class<?> owner, Class<?> type) {
        if (!type.isEnum() || setup.shared().stream().noneMatch(type::isInstance)) {
            return false;
        }
        return Action.class.isAssignableFrom(owner)
                ? ActionType.of(owner, bounds.getClass()).shared().isEmpty()
                : Claim.class.isAssignableFrom(owner);
    }

    /// Returns the parameter's values, or empty if it has no domain. Does not form subsets.
    public Optional<List<?>> find(Parameter parameter) {
        return findDomainByName(parameter).or(() -> findDomainByType(parameter));
    }

    /// Returns the value of the named member of the bounds, if it exists.
    public Optional<Object> said(String name) {
        return boundsMethodsNamed(name).findFirst().map(this::invokeOnBounds);
    }

    /// Returns the no-argument methods with this name in the record that holds the model's
    /// bounds. They are followed by those in the record of protocol parameters that the bounds
    /// contain, if any.
    private Stream<Method> boundsMethodsNamed(String name) {
        return Stream.concat(Stream.of(bounds), BoundsType.parametersOf(bounds).stream())
                .flatMap(boundsRecord ->
                        NO_ARG_METHODS_BY_CLASS.get(boundsRecord.getClass()).get(name).stream());
    }

    /// The tuples of values of these parameters, the last one varying fastest.
    public List<Object[]> tuples(Class<?> ownerClass, List<Parameter> parameters) {
        boolean hasSubsets = parameters.stream().anyMatch(it -> subsetElement(it).isPresent());
        var combinations = new ArrayList<Object[]>();
        combinations.add(new Object[0]);
        for (var parameter : parameters) {
            var values = of(ownerClass, parameter);
            if (hasSubsets
                    && (long) combinations.size() * values.size() > MAX_COMBINATIONS_WITH_SUBSETS) {
                throw tooManySubsetsError(
                        Mistake.Site.of(ownerClass, parameter.name()),
                        "the parameters of %s have more than %s combinations of values"
                                .formatted(
                                        ownerClass.getSimpleName(), MAX_COMBINATIONS_WITH_SUBSETS));
            }
            var extendedCombinations = new ArrayList<Object[]>();
            for (var combination : combinations) {
                for (var value : values) {
                    var extendedCombination = Arrays.copyOf(combination, combination.length + 1);
                    extendedCombination[combination.length] = value;
                    extendedCombinations.add(extendedCombination);
                }
            }
            combinations = extendedCombinations;
        }
        return combinations;
    }

    /// The hosts of the role with this state.
    ///
    /// @throws IllegalArgumentException when there is no such role
    List<HostId> hostsOfRole(Class<?> stateClass) {
        var role =
                setup.roles().stream()
                        .filter(candidateRole -> candidateRole.state() == stateClass)
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "no such role: %s; choose one of %s"
                                                .formatted(
                                                        stateClass.getSimpleName(), roleNames())));
        return hosts.stream().filter(host -> host.role().equals(role.name())).toList();
    }

    private List<String> roleNames() {
        return setup.roles().stream().map(Setup.Role::name).toList();
    }

    Optional<List<?>> findDomainByName(Parameter parameter) {
        return findDomainMethod(parameter).map(this::domainValuesOf);
    }

    private Optional<Method> findDomainMethod(Parameter parameter) {
        return parameter.domainNames().stream()
                .flatMap(this::boundsMethodsNamed)
                .filter(parameter::mayRangeOver)
                .findFirst();
    }

    private List<?> domainValuesOf(Method method) {
        var values = (Iterable<?>) invokeOnBounds(method);
        return StreamSupport.stream(values.spliterator(), false).toList();
    }

    private Object invokeOnBounds(Method method) {
        try {
            method.setAccessible(true);
            return method.getDeclaringClass().isInstance(bounds)
                    ? method.invoke(bounds)
                    : method.invoke(BoundsType.parametersOf(bounds).orElseThrow());
        } catch (InvocationTargetException e) {
            throw BoundsType.toRejectionError(bounds.getClass(), e);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot call the bounds method " + method.getName(), e);
        }
    }

    private Optional<List<?>> findDomainByType(Parameter parameter) {
        var parametersRecord = BoundsType.parametersOf(bounds);
        if (parametersRecord.filter(it -> it.getClass() == parameter.type()).isPresent()) {
            return Optional.of(List.of(parametersRecord.get()));
        }
        if (parameter.type() == HostId.class) {
            return Optional.of(hostDomainOf(parameter));
        }
        if (NowClocks.isBound(parameter)) {
            return setup.faults().clocks().map(it -> Values.map(allClockTicks(it), Clock::tick));
        }
        if (parameter.type() == Clock.class) {
            return setup.faults().clocks().map(Domains::allClockTicks);
        }
        if (parameter.type() instanceof Class<?> type && type.isEnum()) {
            return Optional.of(Arrays.asList(type.getEnumConstants()));
        }
        return parameter.type() == boolean.class || parameter.type() == Boolean.class
                ? Optional.of(List.of(false, true))
                : Optional.empty();
    }

    private static List<Clock> allClockTicks(Faults.Clocks clocks) {
        return IntStream.rangeClosed(0, clocks.last()).mapToObj(Clock::new).toList();
    }

    private List<HostId> hostDomainOf(Parameter parameter) {
        return parameter
                .roleAmong(roleNames())
                .map(name -> hosts.stream().filter(host -> host.role().equals(name)).toList())
                .orElse(hosts);
    }

    /// Returns the error for an action or claim that wrongly has a parameter of `sharedType`,
    /// the type of the model's shared state. Only a receiving action may have such a component.
    /// A claim may have one only if some action uses the shared state.
    private static MistakeException misusedSharedVariables(
            Class<?> owner, Parameter parameter, Class<?> sharedType) {
        var type = sharedType.getSimpleName();
        var domainHint =
                sharedType.isEnum()
                        ? " To range over the constants instead, add the method `List<%s> %s()` to the bounds, and name it with @In."
                                .formatted(type, parameter.name() + "s")
                        : "";
        var problem =
                Action.class.isAssignableFrom(owner)
                        ? "the action %s declares the shared variables %s as a parameter"
                        : "%s reads the shared variables %s, which no action uses";

        return new Mistake(
                        Mistake.Kind.NO_DOMAIN,
                        Mistake.Site.of(owner, parameter.name()),
                        problem.formatted(owner.getSimpleName(), type),
                        "Access them in an action that implements SharedAction<%1$s> or HostSharedAction<…, %1$s>; a Receive or ReadInbox action may have them as one component if they are a record. If they are constant, move them into the bounds."
                                        .formatted(type)
                                + domainHint)
                .asException();
    }

    private MistakeException noDomainError(Class<?> ownerClass, Parameter parameter) {
        if (parameter.type() instanceof Class<?> type
                && (type.isRecord() || type.isEnum())
                && parameter.in().isEmpty()
                && setup.shared().stream().anyMatch(type::isInstance)) {
            return misusedSharedVariables(ownerClass, parameter, type);
        }
        var stateComponent = stateComponentLike(parameter.type());
        if (Claim.class.isAssignableFrom(ownerClass)
                && parameter.in().isEmpty()
                && stateComponent.isPresent()) {
            return new Mistake(
                            Mistake.Kind.NO_DOMAIN,
                            Mistake.Site.of(ownerClass, parameter.name()),
                            "the component %s.%s has a type that does not read the state"
                                    .formatted(ownerClass.getSimpleName(), parameter.name()),
                            stateComponent.get())
                    .asException();
        }
        if (parameter.type() == Environment.class) {
            return new Mistake(
                            Mistake.Kind.NO_DOMAIN,
                            Mistake.Site.of(ownerClass, parameter.name()),
                            "%s has an Environment, but only claims can read faults"
                                    .formatted(ownerClass.getSimpleName()),
                            "Remove the component. A host cannot know which others are up, so give"
                                    + " the action the suspected host as a parameter, or keep"
                                    + " suspicions in the state.")
                    .asException();
        }
        return new Mistake(
                        Mistake.Kind.NO_DOMAIN,
                        Mistake.Site.of(ownerClass, parameter.name()),
                        ("the parameter %s.%s of type %s has no domain: the bounds"
                                        + " have no list with any of the names %s")
                                .formatted(
                                        ownerClass.getSimpleName(),
                                        parameter.name(),
                                        parameter.type().getTypeName(),
                                        suggestedNames(parameter)),
                        parameter.type() == Clock.class
                                ? "Add `.clocks(…)` to the setup; hosts have no clocks"
                                        + " by default."
                                : "Add a method with one of these names to the bounds"
                                        + " record that returns the list of values, or refer to"
                                        + " an existing method with @In(\"…\").")
                .asException();
    }

    /// Returns advice for a claim's component whose type is a role's state, a message, or a
    /// collection of either. Such a component ranges over constants.
    public Optional<String> stateComponentLike(Type type) {
        var token = TypeToken.of(type);
        boolean isCollection = token.isSubtypeOf(Iterable.class);
        var element =
                (isCollection ? token.resolveType(Iterable.class.getTypeParameters()[0]) : token)
                        .getRawType();
        String advice;
        if (setup.roles().stream().anyMatch(it -> it.state() == element)) {
            advice =
                    isCollection
                            ? "Write Hosts<%s> for all hosts of the role, whose states are in"
                                    + " states()."
                            : "Write At<%s> to range over the hosts, and read each with state().";
        } else if (Message.class.isAssignableFrom(element)) {
            advice =
                    isCollection
                            ? "Write Packets<%s> for all such packets in the network."
                            : "Write Packet<%s> to range over the packets, and read each with"
                                    + " message().";
        } else {
            return Optional.empty();
        }
        return Optional.of(advice.formatted(element.getSimpleName()));
    }

    /// Returns the accepted names of a domain, without the misspelled plural.
    private static List<String> suggestedNames(Parameter parameter) {
        if (parameter.in().isPresent()) {
            return parameter.domainNames();
        }
        var name = parameter.name();
        boolean endsWithSibilant = name.matches(".*(s|x|z|sh|[^o]ch)");
        return List.of(name, name + (endsWithSibilant ? "es" : "s"));
    }
}
