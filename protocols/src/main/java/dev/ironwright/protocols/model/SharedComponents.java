package dev.ironwright.protocols.model;

import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the component through which a [Receive] or [ReadInbox] action reads the shared
/// variables: its first record, or sealed interface, that has no domain.
final class SharedComponents {

    private SharedComponents() {}

    /// Returns the shared component of a record class, if it has one.
    static Optional<RecordComponent> find(Class<?> recordClass, Class<?> boundsClass) {
        if (!Receive.class.isAssignableFrom(recordClass)
                && !ReadInbox.class.isAssignableFrom(recordClass)) {
            return Optional.empty();
        }
        return Records.components(recordClass).stream()
                .filter(component -> mayHoldSharedVariables(component.getType()))
                .filter(component -> !BoundsType.isPart(boundsClass, component.getType()))
                .filter(component -> !hasNamedDomain(component, boundsClass))
                .findFirst();
    }

    /// Reports a shared component whose type the setup does not declare as a parameter without
    /// a domain, which is the more common error.
    static void requireDeclared(Model model, Record bounds, Setup setup) {
        for (var action : model.actions()) {
            var component = find(action.record(), bounds.getClass());
            if (component.isPresent()
                    && setup.shared().stream().noneMatch(component.get().getType()::isInstance)) {
                var _ =
                        new Domains(bounds, List.of(), setup)
                                .of(action.record(), Parameter.of(component.get()));
            }
        }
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
