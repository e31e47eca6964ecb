package dev.ironwright.runtime.service;

import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.EmbeddedNode;
import dev.ironwright.runtime.internal.machine.MachineAdapter;
import dev.ironwright.runtime.internal.machine.MachineFinder;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// One replica of a [ReplicatedService] inside an application. It is thread-safe, and is closed
/// when the JVM shuts down.
///
/// Each listener has its own thread. It gets the current value and then later ones, and skips to
/// the latest if it is slow. What it throws is logged.
///
/// @param <M> the type of the machine
/// @param <C> the type of its commands
/// @param <R> the type of its replies
public final class ServiceNode<M, C, R> implements AutoCloseable {

    private final EmbeddedNode<Record> node;
    private final ServiceClient<C, R> client;

    /// The last state of the protocol that was read, and its machine, which may be a conversion.
    private final AtomicReference<Map.Entry<Object, Object>> lastRead = new AtomicReference<>();

    ServiceNode(EmbeddedNode<Record> node, ServiceClient<C, R> client) {
        this.node = node;
        this.client = client;
    }

    /// Executes a command in the cluster, whichever replica leads. See [ServiceClient#submit].
    public R submit(C command) throws TimeoutException, InterruptedException {
        return client.submit(command);
    }

    /// Like [#submit], without waiting. See [ServiceClient#submitAsync].
    public CompletableFuture<R> submitAsync(C command) {
        return client.submitAsync(command);
    }

    /// Returns this replica's latest durable state, without a copy. It may lack commands that have
    /// completed, even this node's, so submit a command for a consistent read.
    ///
    /// Before an [#upgrade], it converts each state of the previous machine that it returns.
    public M machine() {
        return machineIn(node.state());
    }

    // The service's binding has created the machine, and equals() would read all of it.
    @SuppressWarnings({"unchecked", "ReferenceEquality"})
    private M machineIn(Record state) {
        var machine = MachineFinder.findIn(state).getFirst();
        var adapter = (MachineAdapter) machine.value();
        var read = lastRead.get();
        if (read == null || read.getKey() != machine.unwrapped()) {
            read = Map.entry(machine.unwrapped(), adapter.versions().asLatest(adapter.state()));
            lastRead.set(read);
        }
        return (M) read.getValue();
    }

    /// Adds a listener for durable changes of the machine.
    @SuppressWarnings("ReferenceEquality") // equals() would read the whole state.
    public EmbeddedNode.Subscription onChange(Consumer<? super M> listener) {
        var last = new AtomicReference<M>();
        return node.onChange(state -> {
            var machine = machineIn(state);
            if (last.getAndSet(machine) != machine) {
                listener.accept(machine);
            }
        });
    }

    /// Returns whether this node leads, and its term. That can be stale, so send the term with
    /// each write to other storage, and reject lower terms there.
    public EmbeddedNode.Leadership leadership() {
        return node.leadership();
    }

    /// Adds a listener for changes of [#leadership]. From the first call of either method, this
    /// node has a dead leader replaced even while no command is submitted.
    public EmbeddedNode.Subscription onLeadership(
            Consumer<? super EmbeddedNode.Leadership> listener) {
        return node.onLeadership(listener);
    }

    /// Makes the cluster replace the [previous][ReplicatedService#upgradingFrom] machine, as the
    /// command `upgrade` does. It has no effect if that has happened.
    ///
    /// @throws IOException if a replica lacks the new machine or is down, or the migration fails
    public void upgrade() throws IOException, InterruptedException {
        node.upgrade();
    }

    /// Moves the service to the servers of another configuration, as the command `move` does.
    ///
    /// @throws IOException if one of those servers is not ready, or the move did not finish
    public void moveTo(Path configFile)
            throws BadConfigurationException, IOException, InterruptedException {
        node.moveTo(configFile);
    }

    /// Returns whether this node is part of a serving cluster.
    public EmbeddedNode.Health health() {
        return node.health();
    }

    /// Returns a future that completes with the cause if the node stops on a fatal error.
    public CompletableFuture<Throwable> failure() {
        return node.failure();
    }

    /// Leaves it to the application to close this node when the JVM shuts down.
    public void keepOpenAtExit() {
        node.keepOpenAtExit();
    }

    /// Stops the node and writes a snapshot.
    @Override
    public void close() throws IOException {
        try {
            client.close();
        } finally {
            node.close();
        }
    }
}
