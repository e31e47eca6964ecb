package dev.ironwright.junit.internal;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A running implementation that accepts the steps of the instrumented model.
public interface SystemUnderTest {

    void apply(Step step) throws Exception;

    Map<String, ?> observe(HostId host) throws Exception;

    Map<String, ?> observeShared() throws Exception;

    Optional<List<Packet<?>>> takeSent() throws Exception;

    /// Returns whether a class belongs to the driver, as opposed to the implementation.
    boolean isDriverClass(String className);

    void close() throws Exception;
}
