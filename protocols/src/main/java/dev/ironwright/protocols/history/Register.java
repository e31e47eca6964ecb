package dev.ironwright.protocols.history;

/// The sequential specification of a read/write register.
///
/// @param initial the value before the first write
public record Register(Object initial) implements Sequential<Object, Register.Call> {

    /// An operation on a register.
    public sealed interface Call {}

    public record Read() implements Call {}

    public record Write(Object value) implements Call {}

    @Override
    public Answer<Object> execute(Object state, Call call) {
        return switch (call) {
            case Read() -> new Answer<>(state, state);
            case Write(var value) -> new Answer<>(value, Done.DONE);
        };
    }
}
