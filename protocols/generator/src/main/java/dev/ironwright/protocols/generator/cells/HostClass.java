package dev.ironwright.protocols.generator.cells;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Instantiates a generated host class and accesses its state and actions by reflection.
final class HostClass {

    private final Class<?> type;
    private final Constructor<?> constructor;
    private final List<Part> state;

    /// Reads one state component from a generated host.
    @FunctionalInterface
    private interface Part {
        @Nullable Object of(Object host) throws ReflectiveOperationException;
    }

    /// @param components the names of the components of the state; none when it is not a record
    HostClass(Class<?> type, List<String> components) {
        this.type = type;
        this.constructor = type.getConstructors()[0];
        this.state =
                components.isEmpty()
                        ? fields(type).filter(HostClass::changes).map(HostClass::part).toList()
                        : components.stream().map(this::part).toList();
    }

    private static Stream<Field> fields(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    /// A state that is no record is the one field that is not given for good.
    private static boolean changes(Field field) {
        return !Modifier.isFinal(field.getModifiers());
    }

    private static Part part(Field field) {
        field.setAccessible(true);
        return field::get;
    }

    /// What the accessor says, whatever fields there are; the field where the model has an action of
    /// that name.
    private Part part(String name) {
        var accessor =
                Arrays.stream(type.getMethods())
                        .filter(method -> method.getName().equals(name))
                        .filter(method -> method.getParameterCount() == 0)
                        .filter(method -> !isAction(method))
                        .<Part>map(method -> method::invoke)
                        .findFirst();
        return accessor.or(() ->
                        fields(type)
                                .filter(field -> field.getName().equals(name))
                                .map(HostClass::part)
                                .findFirst())
                .orElseThrow(() ->
                        new IllegalStateException(
                                ("%s has no accessor for a state component; add the"
                                                + " public method %s()")
                                        .formatted(type.getName(), name)));
    }

    private static boolean isAction(Method method) {
        return method.getReturnType().getSimpleName().endsWith("Step");
    }

    /// A host in this state.
    ///
    /// @param given what hosts are given, by type
    Object make(Map<Class<?>, Object> given, List<?> values) {
        var arguments = new ArrayList<@Nullable Object>();
        int infrastructure = constructor.getParameterCount() - values.size();
        for (int i = 0; i < infrastructure; i++) {
            arguments.add(given.get(constructor.getParameterTypes()[i]));
        }
        arguments.addAll(values);
        try {
            return constructor.newInstance(arguments.toArray());
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(
                    "the host's constructor rejected a reachable state: " + e.getCause(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot instantiate the host class " + type.getName(), e);
        }
    }

    /// The values of the state.
    List<@Nullable Object> state(Object host) {
        var values = new ArrayList<@Nullable Object>();
        for (var part : state) {
            try {
                values.add(part.of(host));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "cannot read the state of the host class " + type.getName(), e);
            }
        }
        return values;
    }

    /// The method of an action.
    Method method(String name) {
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getName().equals(name))
                .filter(HostClass::isAction)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException(
                                ("%s is missing the action method %s; restore it or"
                                                + " regenerate the class")
                                        .formatted(type.getName(), name)));
    }

    /// The method that gives a host as it starts.
    Method start() {
        return Arrays.stream(type.getMethods())
                .filter(method -> Modifier.isStatic(method.getModifiers()))
                .filter(method -> method.getReturnType() == type)
                .findFirst()
                .orElseThrow();
    }
}
