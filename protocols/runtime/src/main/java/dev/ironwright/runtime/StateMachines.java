package dev.ironwright.runtime;

import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/// Finds the replicated state machine in the state of a generated host.
public final class StateMachines {

    private StateMachines() {}

    /// Returns `save()` of the first component declared as `StateMachine` in nested records.
    public static Optional<String> saved(Record state) {
        var recordsToVisit = new ArrayDeque<>(List.of(state));
        try {
            while (!recordsToVisit.isEmpty()) {
                var enclosingRecord = recordsToVisit.remove();
                for (var component : enclosingRecord.getClass().getRecordComponents()) {
                    var componentValue = invokeAccessible(component.getAccessor(), enclosingRecord);
                    var type = component.getType();
                    if (type.isInterface()
                            && !type.isSealed()
                            && type.getSimpleName().equals("StateMachine")) {
                        return Optional.of(
                                (String) invokeAccessible(type.getMethod("save"), componentValue));
                    }
                    if (componentValue instanceof Record nestedRecord) {
                        recordsToVisit.add(nestedRecord);
                    }
                }
            }
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "the state machine's save() failed: " + e.getCause(), e);
        }
    }

    private static Object invokeAccessible(Method method, Object target)
            throws ReflectiveOperationException {
        method.setAccessible(true);
        return method.invoke(target);
    }
}
