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
final class GeneratedHostClass {

    private final Class<?> hostType;
    private final Constructor<?> constructor;
    private final List<ComponentReader> componentReaders;

    /// Reads one state component from a generated host.
    @FunctionalInterface
    private interface ComponentReader {
        @Nullable Object read(Object host) throws ReflectiveOperationException;
    }

    /// @param componentNames the names of the components of the state; none when it is not a record
    GeneratedHostClass(Class<?> hostType, List<String> componentNames) {
        this.hostType = hostType;
        this.constructor = hostType.getConstructors()[0];
        this.componentReaders =
                componentNames.isEmpty()
                        ? instanceFields(hostType)
                                .filter(GeneratedHostClass::isMutable)
                                .map(GeneratedHostClass::componentReader)
                                .toList()
                        : componentNames.stream().map(this::componentReader).toList();
    }

    private static Stream<Field> instanceFields(Class<?> hostType) {
        return Arrays.stream(hostType.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    /// Returns whether the field is not final.
    private static boolean isMutable(Field field) {
        return !Modifier.isFinal(field.getModifiers());
    }

    private static ComponentReader componentReader(Field field) {
        field.setAccessible(true);
        return field::get;
    }

    /// Returns a function that reads the named state variable from an instance of the
    /// generated host class. The function calls the variable's accessor. If there is none,
    /// because an action method has that name, it reads the field directly.
    private ComponentReader componentReader(String componentName) {
        var accessor =
                Arrays.stream(hostType.getMethods())
                        .filter(method -> method.getName().equals(componentName))
                        .filter(method -> method.getParameterCount() == 0)
                        .filter(method -> !isActionMethod(method))
                        .<ComponentReader>map(method -> method::invoke)
                        .findFirst();
        return accessor.or(() ->
                        instanceFields(hostType)
                                .filter(field -> field.getName().equals(componentName))
                                .map(GeneratedHostClass::componentReader)
                                .findFirst())
                .orElseThrow(() ->
                        new IllegalStateException(
                                ("%s has no accessor for a state component; add the"
                                                + " public method %s()")
                                        .formatted(hostType.getName(), componentName)));
    }

    private static boolean isActionMethod(Method method) {
        return method.getReturnType().getSimpleName().endsWith("Step");
    }

    /// Creates a host in the state with the given component values.
    ///
    /// @param dependencies the constructor arguments that precede the state, by type
    Object newInstance(Map<Class<?>, Object> dependencies, List<?> stateValues) {
        var arguments = new ArrayList<@Nullable Object>();
        int dependencyCount = constructor.getParameterCount() - stateValues.size();
        for (int i = 0; i < dependencyCount; i++) {
            arguments.add(dependencies.get(constructor.getParameterTypes()[i]));
        }
        arguments.addAll(stateValues);
        try {
            return constructor.newInstance(arguments.toArray());
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(
                    "the host's constructor rejected a reachable state: " + e.getCause(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot instantiate the host class " + hostType.getName(), e);
        }
    }

    /// Returns the values of the host's state components.
    List<@Nullable Object> readState(Object host) {
        var stateValues = new ArrayList<@Nullable Object>();
        for (var reader : componentReaders) {
            try {
                stateValues.add(reader.read(host));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "cannot read the state of the host class " + hostType.getName(), e);
            }
        }
        return stateValues;
    }

    /// Returns the action method with the given name.
    Method actionMethod(String name) {
        return Arrays.stream(hostType.getMethods())
                .filter(method -> method.getName().equals(name))
                .filter(GeneratedHostClass::isActionMethod)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException(
                                ("%s is missing the action method %s; restore it or"
                                                + " regenerate the class")
                                        .formatted(hostType.getName(), name)));
    }

    /// Returns the factory method that creates a host in its initial state.
    Method factoryMethod() {
        return Arrays.stream(hostType.getMethods())
                .filter(method -> Modifier.isStatic(method.getModifiers()))
                .filter(method -> method.getReturnType() == hostType)
                .findFirst()
                .orElseThrow();
    }
}
