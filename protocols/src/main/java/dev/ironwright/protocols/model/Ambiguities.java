package dev.ironwright.protocols.model;

import com.google.common.reflect.TypeToken;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the components whose declaration suggests another meaning than they have.
public final class Ambiguities {

    private final Domains domains;
    private final Set<TypeToken<?>> sharedTypes;
    private final Map<String, String> warnings = new LinkedHashMap<>();

    private Ambiguities(Instance instance) {
        domains = instance.domains();
        sharedTypes = Binding.sharedTypes(instance.model().actions());
    }

    /// Returns a warning, without its full stop, for each ambiguous `Record.component`.
    public static Map<String, String> in(Instance instance) {
        var finder = new Ambiguities(instance);
        var model = instance.model();
        for (var action : model.actions()) {
            boolean hasSharedArgument = Binding.sharedArgumentOf(action.record()).isPresent();
            action.parameters()
                    .forEach(it -> finder.checkParameter(action.record(), it, hasSharedArgument));
        }
        model.claims().forEach(it -> finder.check(it.record(), it.components()));
        model.assumptions().forEach(it -> finder.check(it.record(), it.components()));
        model.pictures().forEach(it -> finder.check(it.record(), it.components()));
        for (var limit : model.limits()) {
            Records.components(limit.record())
                    .forEach(it -> finder.checkUnusedIn(limit.record(), Parameter.of(it)));
        }
        return Collections.unmodifiableMap(finder.warnings);
    }

    private void check(Class<?> owner, List<Component> components) {
        for (int i = 0; i < components.size(); i++) {
            var declared = Parameter.of(Records.components(owner).get(i));
            switch (components.get(i)) {
                case Component.Values _ -> checkParameter(owner, declared, false);
                case Component.SharedVariables _,
                        Component.GhostVariables _,
                        Component.Abstraction _ ->
                        checkCurrentValue(owner, declared);
                default -> checkUnusedIn(owner, declared);
            }
        }
    }

    private void checkUnusedIn(Class<?> owner, Parameter component) {
        if (component.in().isPresent()) {
            warn(owner, component, "has a type that ignores @In. Remove the annotation");
        }
    }

    private void checkCurrentValue(Class<?> owner, Parameter component) {
        if (namesDomainOfItsType(component) && !Binding.namesInitialValues(component, domains)) {
            warn(
                    owner,
                    component,
                    "holds the current value, although it is named after a domain. Rename it,"
                            + " or add @In(\"…\") to range over the domain");
        }
    }

    private void checkParameter(Class<?> owner, Parameter parameter, boolean hasSharedArgument) {
        if (!domains.isNamed(parameter)
                && domains.find(domains.subsetElement(parameter).orElse(parameter)).isEmpty()) {
            return; // A missing domain is reported as an error.
        }
        if (parameter.in().isEmpty() && !hasSharedArgument && hasSharedType(parameter)) {
            warn(
                    owner,
                    parameter,
                    "has the type of the shared variables, but ranges over a domain. Confirm"
                            + " that with @In(\"…\"). To read the current value, use a"
                            + " HostSharedAction, or a receiving action whose component is a"
                            + " shared record that is not named after a domain");
            return;
        }
        if (domains.isNamed(parameter) || NowClocks.isBound(parameter)) {
            return;
        }
        var similarName =
                Stream.of(
                                parameter.name().replaceFirst("ies$", "y"),
                                parameter.name().replaceFirst("y$", "ies"))
                        .filter(name ->
                                namesDomainOfItsType(
                                        new Parameter(name, parameter.type(), Optional.of(name))))
                        .findFirst();
        if (parameter.in().isPresent()) {
            warn(
                    owner,
                    parameter,
                    "ignores @In, which names neither a role nor a collection in the bounds."
                            + " Correct the name");
        } else if (similarName.isPresent()) {
            warn(
                    owner,
                    parameter,
                    "ranges over all values of its type. Rename it, or add @In(\"%s\")"
                            .formatted(similarName.get()));
        }
    }

    private boolean namesDomainOfItsType(Parameter component) {
        try {
            var element = domains.subsetElement(component).orElse(component);
            var type = TypeToken.of(element.type()).wrap().getRawType();
            return domains.isNamed(component)
                    && domains.findDomainByName(element).orElse(List.of()).stream()
                            .allMatch(type::isInstance);
        } catch (IllegalArgumentException | MistakeException _) {
            // The model does not use this method as a domain, so it may reject these bounds.
            return false;
        }
    }

    private boolean hasSharedType(Parameter parameter) {
        if (!sharedTypes.isEmpty() && !(parameter.type() instanceof Class<?>)) {
            return sharedTypes.stream().anyMatch(type -> Binding.refersTo(parameter, type));
        }
        var type = TypeToken.of(parameter.type()).getRawType();
        // If no action reads a shared collection, it may also be meant to list initial values.
        return domains.setup().shared().stream()
                .anyMatch(value ->
                        type.isInstance(value)
                                || sharedTypes.isEmpty()
                                        && value instanceof Collection<?> values
                                        && values.stream().anyMatch(type::isInstance));
    }

    private void warn(Class<?> owner, Parameter component, String text) {
        var name = owner.getSimpleName() + "." + component.name();
        warnings.put(name, name + " " + text);
    }
}
