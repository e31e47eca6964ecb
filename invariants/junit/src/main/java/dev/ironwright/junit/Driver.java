package dev.ironwright.junit;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Connects one running copy of an implementation to its model, for an [ImplementationCheck].
///
/// Each execution gets a new driver, which is called from the test's thread and closed at the
/// end. A step must be complete when its method returns, and the same steps must give the same
/// results. Actions and messages are instances of the model's classes as the test compiled them.
/// Any exception fails the test.
public interface Driver {

    /// Starts an implementation in its initial state.
    ///
    /// @param <B> the model's record of bounds
    @FunctionalInterface
    interface Factory<B> {

        /// Starts a system with the hosts that the model has within these bounds.
        Driver start(B bounds) throws Exception;
    }

    /// Makes a host take an action that receives no packet, such as a timeout or a request.
    void perform(HostId host, Action<?> action) throws Exception;

    /// Delivers a packet to its destination. The result may be that of any `Receive` action that
    /// accepts the packet. On the duplicating network, a packet may be delivered repeatedly.
    default void deliver(Packet<?> packet) throws Exception {
        throw new UnsupportedOperationException(
                "the model delivers packets, but the driver does not; override Driver.deliver");
    }

    /// Applies a step that no host takes: a [Step.Environmental] (crash, restart, drop,
    /// duplicate, partition, heal, reset, close or clock tick) or a [Step.Shared]. Network faults need no
    /// work if packets arrive only through [#deliver], which also delivers each `ConnectionReset`.
    default void inject(Step step) throws Exception {
        throw new UnsupportedOperationException(
                "the driver does not handle this step of the model; override Driver.inject");
    }

    /// Returns the observable part of a host's state, keyed by the field names of the model's
    /// record, such as `Map.of("term", node.term())`. A key such as `"vote.term"` selects a field
    /// of a nested record. Omitted fields are not compared.
    ///
    /// Values have the model's types, but any integer type and any implementation of `List`,
    /// `Set` or `Map` will do. Called for every host that is not crashed, at the start and after
    /// each step.
    Map<String, ?> observe(HostId host) throws Exception;

    /// Like [#observe], for the model's shared variables.
    default Map<String, ?> observeShared() throws Exception {
        return Map.of();
    }

    /// Returns the packets sent since the previous call, with the model's messages. By default,
    /// returns an empty `Optional`, and packets are not compared.
    ///
    /// Called at the start and after each step. Order matters only within a channel of an
    /// ordered network.
    default Optional<List<Packet<?>>> takeSent() throws Exception {
        return Optional.empty();
    }

    /// Stops the system. Called after every execution, including one that fails.
    default void close() throws Exception {}
}
