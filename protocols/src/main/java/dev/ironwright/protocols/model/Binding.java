package dev.ironwright.protocols.model;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;

import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Decides whether a component holds a current value or ranges over a domain.
///
/// A component of the shared variables' type holds their current value, unless it has [In].
/// In claims and pictures, the same applies to ghost variables and specification states.
///
/// An action's component that has a domain without [In] is a parameter too, which released
/// models rely on. [Ambiguities] reports it, unless `step` receives the shared variables.
final class Binding {

    private Binding() {}

    /// Returns true if the component refers to variables of this type. Type arguments count.
    static boolean refersTo(Parameter component, TypeToken<?> variablesType) {
        var type = TypeToken.of(component.type());
        return component.in().isEmpty()
                && type.getRawType() == variablesType.getRawType()
                && (type.isSupertypeOf(variablesType) || type.isSubtypeOf(variablesType));
    }

    /// Returns the current value that a component of a claim or picture holds, if any.
    static Optional<Component> currentValueOf(
            RecordComponent component, ClaimType.ModelTypes types) {
        var value = referredValue(component, types);
        if (value.isPresent()) {
            requireAtMostOne(
                    Records.components(component.getDeclaringRecord()).stream()
                            .filter(other -> referredValue(other, types).equals(value))
                            .toList());
        }
        return value;
    }

    private static Optional<Component> referredValue(
            RecordComponent component, ClaimType.ModelTypes types) {
        var parameter = Parameter.of(component);
        var rawType = component.getType();
        if (types.sharedVariableTypes().stream().anyMatch(type -> refersTo(parameter, type))) {
            return Optional.of(new Component.SharedVariables(rawType));
        }
        var refinement = types.refinementsBySpecState().get(rawType);
        if (refinement != null
                && refersTo(parameter, typeArgument(refinement.record(), Refinement.class, 0))) {
            return Optional.of(new Component.Abstraction(rawType, refinement));
        }
        return Ghost.class.isAssignableFrom(rawType) && refersTo(parameter, TypeToken.of(rawType))
                ? Optional.of(new Component.GhostVariables(rawType))
                : Optional.empty();
    }

    /// Returns the types with which the actions read the shared variables.
    static Set<TypeToken<?>> sharedTypes(List<ActionType> actions) {
        var types = new HashSet<TypeToken<?>>();
        for (var action : actions) {
            sharedArgumentOf(action.record())
                    .or(() -> action.shared().map(TypeToken::of))
                    .ifPresent(types::add);
        }
        return types;
    }

    /// Returns the type of the shared variables, if the action's `step` receives them.
    static Optional<TypeToken<?>> sharedArgumentOf(Class<?> action) {
        return Stream.<Class<?>>of(HostSharedAction.class, SharedAction.class, ReadHosts.class)
                .filter(ActionType.actionInterfaceOf(action)::equals)
                .findFirst()
                .map(kind -> typeArgument(action, kind, kind == HostSharedAction.class ? 1 : 0));
    }

    private static TypeToken<?> typeArgument(Class<?> recordClass, Class<?> kind, int index) {
        var type = TypeToken.of(recordClass).resolveType(kind.getTypeParameters()[index]);
        // The type variables of a generic record match every type.
        return recordClass.getTypeParameters().length == 0 ? type : TypeToken.of(type.getRawType());
    }

    /// Returns the component through which a [Receive] or [ReadInbox] action reads the shared
    /// variables. The action may be their only reader, so [#validate] checks the type later.
    static Optional<RecordComponent> sharedComponentOf(Class<?> recordClass, Class<?> boundsClass) {
        return sharedCandidates(recordClass, boundsClass).findFirst();
    }

    private static Stream<RecordComponent> sharedCandidates(
            Class<?> recordClass, Class<?> boundsClass) {
        if (!Receive.class.isAssignableFrom(recordClass)
                && !ReadInbox.class.isAssignableFrom(recordClass)) {
            return Stream.empty();
        }
        return Records.components(recordClass).stream()
                .filter(component -> mayHoldSharedVariables(component.getType()))
                .filter(component -> !BoundsType.isPart(boundsClass, component.getType()))
                .filter(component -> !hasNamedDomain(component, boundsClass));
    }

    /// Checks the components of receiving actions against the setup.
    static void validate(Model model, Record bounds, Setup setup) {
        var domains = new Domains(bounds, List.of(), setup);
        for (var action : model.actions()) {
            var candidates = sharedCandidates(action.record(), bounds.getClass()).toList();
            for (var candidate : candidates) {
                if (setup.shared().stream().noneMatch(candidate.getType()::isInstance)) {
                    // Reports a parameter without a domain, which is the more common error.
                    var _ = domains.of(action.record(), Parameter.of(candidate));
                }
            }
            requireAtMostOne(candidates);
            if (action.message().isPresent() && candidates.isEmpty()) {
                action.parameters().forEach(it -> rejectInitialValues(action, it, domains));
            }
        }
    }

    private static void requireAtMostOne(List<RecordComponent> components) {
        if (components.size() > 1) {
            var second = components.get(1);
            var owner = second.getDeclaringRecord();
            throw new Mistake(
                            Mistake.Kind.NO_DOMAIN,
                            Mistake.Site.of(owner, second.getName()),
                            "the components %s and %s of %s would both hold the current %s"
                                    .formatted(
                                            components.getFirst().getName(),
                                            second.getName(),
                                            owner.getSimpleName(),
                                            second.getType().getSimpleName()),
                            "Remove one, or name its domain with @In(\"…\").")
                    .asException();
        }
    }

    private static void rejectInitialValues(
            ActionType action, Parameter parameter, Domains domains) {
        if (parameter.in().isEmpty()
                && mayHoldSharedVariables(TypeToken.of(parameter.type()).getRawType())
                && namesInitialValues(parameter, domains)) {
            throw new Mistake(
                            Mistake.Kind.NO_DOMAIN,
                            Mistake.Site.of(action.record(), parameter.name()),
                            ("%s.%s is ambiguous: it has the type of the shared variables, and is"
                                            + " named after their initial values in the bounds")
                                    .formatted(action.name(), parameter.name()),
                            "Rename the component to read the current value, or add @In(\"…\")"
                                    + " to range over the initial values.")
                    .asException();
        }
    }

    /// Returns true if the component is named after the collection of initial shared values.
    static boolean namesInitialValues(Parameter component, Domains domains) {
        var initialValues = new HashSet<Object>(domains.setup().shared());
        return !initialValues.isEmpty()
                && domains.findDomainByName(component)
                        .filter(values -> new HashSet<Object>(values).equals(initialValues))
                        .isPresent();
    }

    private static boolean mayHoldSharedVariables(Class<?> type) {
        return type.isRecord() && type != HostId.class && type != Clock.class
                || type.isInterface() && type.isSealed();
    }

    private static boolean hasNamedDomain(RecordComponent component, Class<?> boundsClass) {
        if (component.isAnnotationPresent(In.class)) {
            return true;
        }
        var domainNames = Parameter.of(component).domainNames();
        return Stream.concat(
                        Stream.of(boundsClass),
                        Records.components(boundsClass).stream().map(RecordComponent::getType))
                .filter(type -> BoundsType.isPart(boundsClass, type))
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .anyMatch(method ->
                        method.getParameterCount() == 0
                                && domainNames.contains(method.getName())
                                && Iterable.class.isAssignableFrom(method.getReturnType()));
    }
}
