package dev.ironwright.runtime;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Hears what a host does, step by step, as values: records, enums, collections, numbers and texts.
public interface StepListener {

    /// A message and the other host, which sent it or gets it.
    record Letter(HostName host, Object message) {}

    /// One action that a host took.
    ///
    /// @param time milliseconds since 1970
    /// @param action its name in the model
    /// @param parameters in the order of the model, without the bounds
    /// @param received the packet that it took, when it takes one
    /// @param sent in the order sent
    /// @param before the state, as a record
    /// @param after the state that it led to
    record TakenStep(
            long time,
            String action,
            List<?> parameters,
            @Nullable Letter received,
            List<Letter> sent,
            Object before,
            Object after) {}

    /// The host goes on from this state.
    ///
    /// @param bounds those of the protocol, as a record
    void begins(Object bounds, Object state);

    void took(TakenStep step);

    /// No action took this packet, but some look back on it later.
    void kept(long time, Letter packet);

    /// Reports the number that a client gave to the packet now offered to the host; 0 afterwards.
    default void delivering(long number) {}
}
