package dev.ironwright.junit;

import dev.ironwright.explorer.Step;
import dev.ironwright.junit.internal.SystemUnderTest;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.loader.internal.instrument.ObjectCopier;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Passes the steps of the instrumented model to a [Driver], as instances of the test's classes.
/// Observations need no conversion, because they are compared by structure.
record DriverAdapter(Driver driver, ClassLoader modelLoader, ClassLoader testLoader)
        implements SystemUnderTest {

    @SuppressWarnings("unchecked") // The copy is an instance of the protocol's own bounds record.
    static <B extends Record> SystemUnderTest start(
            Driver.Factory<B> factory, Protocol<B> protocol, Instance instance) throws Exception {
        var modelLoader = instance.model().type().getClassLoader();
        var testLoader = protocol.getClass().getClassLoader();
        var bounds = (B) new ObjectCopier(modelLoader, testLoader).copyNonNull(instance.bounds());
        var driver =
                Objects.requireNonNull(factory.start(bounds), "the factory returned no driver");
        return new DriverAdapter(driver, modelLoader, testLoader);
    }

    @Override
    public void apply(Step step) throws Exception {
        var copier = new ObjectCopier(modelLoader, testLoader);
        switch (step) {
            case Step.Taken taken when taken.received().isPresent() ->
                    driver.deliver((Packet<?>) copier.copyNonNull(taken.received().get()));
            case Step.Taken taken ->
                    driver.perform(taken.host(), (Action<?>) copier.copyNonNull(taken.action()));
            default -> driver.inject((Step) copier.copyNonNull(step));
        }
    }

    @Override
    public Map<String, ?> observe(HostId host) throws Exception {
        return Objects.requireNonNull(
                driver.observe(host),
                () -> "Driver.observe returned null for " + host + "; return a map");
    }

    @Override
    public Map<String, ?> observeShared() throws Exception {
        return driver.observeShared();
    }

    @Override
    public Optional<List<Packet<?>>> takeSent() throws Exception {
        return driver.takeSent();
    }

    @Override
    public boolean isDriverClass(String className) {
        return Stream.concat(
                        Stream.of(Driver.class, DriverAdapter.class),
                        Stream.<Class<?>>iterate(
                                driver.getClass(), Objects::nonNull, Class::getSuperclass))
                .anyMatch(it -> it.getName().equals(className));
    }

    @Override
    public void close() throws Exception {
        driver.close();
    }
}
