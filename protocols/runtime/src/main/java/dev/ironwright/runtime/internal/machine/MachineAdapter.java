package dev.ironwright.runtime.internal.machine;

/// The generated provider that presents an application's machine to the protocol. Only a
/// [MachineLoader] loads it.
public interface MachineAdapter {

    /// Returns the state of the service's [MachineVersions].
    Object state();

    /// Returns the operations on [#state].
    default MachineBinding<Object> binding() {
        return MachineLoader.bindingOf(getClass()).orElseThrow();
    }

    /// Executes a request.
    default MachineBinding.Result<Object> execute(String request) {
        return binding().apply(state(), request);
    }

    /// Returns the machines that this process can run.
    default MachineVersions versions() {
        return MachineLoader.versionsOf(getClass()).orElseThrow();
    }

    /// Returns whether the library stores the state itself, as JSON.
    default boolean isTyped() {
        return !versions().versionOf(state()).binding().format().isEmpty();
    }
}
