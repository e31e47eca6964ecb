package dev.ironwright.protocols.history;

/// The sequential specification of an object, against which linearizability is checked.
///
/// @param <S> the state type
/// @param <C> the operation type
public interface Sequential<S, C> {

    S initial();

    /// Applies an operation. Must be pure, and defined for every state and operation.
    Answer<S> execute(S state, C call);

    /// The next state and the result of an operation.
    record Answer<S>(S state, Object result) {}

    /// The result of an operation that has no return value.
    enum Done {
        DONE
    }
}
