package dev.ironwright.runtime;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Observes the steps of a running host, with states and messages as decoded Java values.
public interface StepListener {

    /// A decoded message with its sender, if it was received, or its destination, if it was
    /// sent.
    record Letter(HostName host, Object message) {}

    /// One executed action of a running host.
    ///
    /// @param time the time in Unix milliseconds
    /// @param action the action's name in the model
    /// @param parameters its parameters in declaration order, without the bounds
    /// @param received the consumed packet, or null
    /// @param sent the outgoing messages, in send order
    /// @param before the state record before the step
    /// @param after the state record after the step
    record TakenStep(
            long time,
            String action,
            List<?> parameters,
            @Nullable Letter received,
            List<Letter> sent,
            Object before,
            Object after) {}

    /// Reports the protocol's bounds record and the state in which observation starts.
    void begins(Object bounds, Object state);

    void took(TakenStep step);

    /// Reports a packet that was only stored, for actions that read the host's inbox.
    void kept(long timeMillis, Letter packet);

    /// Reports the number that a client gave to the packet now offered to the host; 0 afterwards.
    default void delivering(long deliveryNumber) {}
}
