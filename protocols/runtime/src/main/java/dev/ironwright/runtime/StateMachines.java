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
        var valuesToVisit = new ArrayDeque<>(List.of(state));
        try {
            while (!valuesToVisit.isEmpty()) {
                var owner = valuesToVisit.remove();
                for (var component : owner.getClass().getRecordComponents()) {
                    var value = call(component.getAccessor(), owner);
                    var type = component.getType();
                    if (type.isInterface()
                            && !type.isSealed()
                            && type.getSimpleName().equals("StateMachine")) {
                        return Optional.of((String) call(type.getMethod("save"), value));
                    }
                    if (value instanceof Record nested) {
                        valuesToVisit.add(nested);
                    }
                }
            }
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "the state machine's save() failed: " + e.getCause(), e);
        }
    }

    private static Object call(Method method, Object target) throws ReflectiveOperationException {
        method.setAccessible(true);
        return method.invoke(target);
    }
}
