package dev.ironwright.invariants.induction.learner;

import com.google.common.primitives.Primitives;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// A method of the model that lemmas may call, with its results so far.
public final class HelperMethod {
    private final Method method;
    private final Map<List<Datum>, Optional<Datum>> results = new HashMap<>();
    private boolean isUsable = true;

    HelperMethod(Method method) {
        this.method = method;
    }

    public Method method() {
        return method;
    }

    /// Returns false if the method has thrown an exception, or has been [rejected][#reject].
    public boolean isUsable() {
        return isUsable;
    }

    /// Keeps the method out of further lemmas.
    public void reject() {
        isUsable = false;
    }

    /// @param operands the receiver and the arguments
    @Nullable Datum call(List<Datum> operands, DatumTable table) {
        return results.computeIfAbsent(
                        operands,
                        _ ->
                                HangGuard.invokeModelCode(
                                        () ->
                                                Mistake.Site.of(
                                                        method.getDeclaringClass(),
                                                        method.getName()),
                                        () -> invoke(operands, table)))
                .orElse(null);
    }

    /// Returns the Java values of the operands after the receiver.
    public List<Object> argumentsOf(List<Datum> operands) {
        var arguments = new Object[operands.size() - 1];
        for (int i = 0; i < arguments.length; i++) {
            var operand = operands.get(i + 1);
            boolean isInt = Primitives.unwrap(method.getParameterTypes()[i]) == int.class;
            arguments[i] = isInt ? (Object) (int) operand.number : operand.object();
        }
        return List.of(arguments);
    }

    private Optional<Datum> invoke(List<Datum> operands, DatumTable table) {
        var arguments = argumentsOf(operands).toArray();
        try {
            return Optional.of(
                    table.of(
                            Objects.requireNonNull(
                                    method.invoke(operands.getFirst().object(), arguments))));
        } catch (ReflectiveOperationException | RuntimeException _) {
            reject();
            return Optional.empty();
        }
    }
}
