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
    private final List<ComponentReader> readers;

    /// Reads one state component from a generated host.
    @FunctionalInterface
    private interface ComponentReader {
        @Nullable Object read(Object host) throws ReflectiveOperationException;
    }

    /// @param components the names of the components of the state; none when it is not a record
    HostClass(Class<?> type, List<String> components) {
        this.type = type;
        this.constructor = type.getConstructors()[0];
        this.readers =
                components.isEmpty()
                        ? fields(type)
                                .filter(HostClass::isMutable)
                                .map(HostClass::componentReader)
                                .toList()
                        : components.stream().map(this::componentReader).toList();
    }

    private static Stream<Field> fields(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    /// Returns whether the field is non-final. If the state is not a record, the host's only
    /// non-final field holds it.
    private static boolean isMutable(Field field) {
        return !Modifier.isFinal(field.getModifiers());
    }

    private static ComponentReader componentReader(Field field) {
        field.setAccessible(true);
        return field::get;
    }

    /// Returns a function that reads the named state component from a generated host. The
    /// function calls the accessor, or reads the field if an action method has the accessor's
    /// name.
    private ComponentReader componentReader(String name) {
        var accessor =
                Arrays.stream(type.getMethods())
                        .filter(method -> method.getName().equals(name))
                        .filter(method -> method.getParameterCount() == 0)
                        .filter(method -> !isAction(method))
                        .<ComponentReader>map(method -> method::invoke)
                        .findFirst();
        return accessor.or(() ->
                        fields(type)
                                .filter(field -> field.getName().equals(name))
                                .map(HostClass::componentReader)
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

    /// Creates a host in the state with the given component values.
    ///
    /// @param dependencies the constructor arguments that precede the state, by type
    Object newInstance(Map<Class<?>, Object> dependencies, List<?> values) {
        var arguments = new ArrayList<@Nullable Object>();
        int dependencyCount = constructor.getParameterCount() - values.size();
        for (int i = 0; i < dependencyCount; i++) {
            arguments.add(dependencies.get(constructor.getParameterTypes()[i]));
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

    /// Returns the values of the host's state components.
    List<@Nullable Object> readState(Object host) {
        var values = new ArrayList<@Nullable Object>();
        for (var reader : readers) {
            try {
                values.add(reader.read(host));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "cannot read the state of the host class " + type.getName(), e);
            }
        }
        return values;
    }

    /// Returns the action method with the given name.
    Method actionMethod(String name) {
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

    /// Returns the factory method that creates a host in its initial state.
    Method factoryMethod() {
        return Arrays.stream(type.getMethods())
                .filter(method -> Modifier.isStatic(method.getModifiers()))
                .filter(method -> method.getReturnType() == type)
                .findFirst()
                .orElseThrow();
    }
}
