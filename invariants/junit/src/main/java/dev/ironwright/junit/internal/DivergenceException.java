package dev.ironwright.junit.internal;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An implementation did something that its model does not allow, or threw the cause.
/// Also reports a failure of the driver, which is shrunk in the same way.
public final class DivergenceException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Instance instance;
    private final transient Trace trace;
    private final transient List<String> notes = new ArrayList<>();
    private boolean isDriverFailure;

    DivergenceException(String problem, Instance instance, Trace trace, @Nullable Throwable cause) {
        super(problem, cause);
        this.instance = instance;
        this.trace = trace;
    }

    public Instance instance() {
        return instance;
    }

    /// The model's execution, which ends in the outcome closest to the implementation's.
    public Trace trace() {
        return trace;
    }

    /// Further sentences for the report.
    public List<String> notes() {
        return List.copyOf(notes);
    }

    public boolean isDriverFailure() {
        return isDriverFailure;
    }

    DivergenceException inDriver() {
        isDriverFailure = true;
        return this;
    }

    DivergenceException addNote(String note) {
        notes.add(note);
        return this;
    }

    /// Returns true if both are differences in values, or exceptions of the same class, and
    /// both or neither are failures of the driver.
    boolean isSameKind(DivergenceException other) {
        return isDriverFailure == other.isDriverFailure
                && Optional.ofNullable(getCause())
                        .map(Object::getClass)
                        .equals(Optional.ofNullable(other.getCause()).map(Object::getClass));
    }
}
