package dev.ironwright.runtime.internal.machine;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// The operations of an application's state machine, on the texts that the protocol replicates.
///
/// @param <M> the application's type of states
public interface MachineBinding<M> {

    /// The request that completes without reaching the machine. Journals contain it.
    String NO_OP = "\0no-op";

    /// Starts a request that does not reach the machine, and is its own reply.
    String SEAL_PREFIX = "\0seal ";

    /// The state after a request, and the reply.
    record Result<M>(M next, String reply) {}

    M initial();

    Result<M> apply(M machine, String request);

    String save(M machine);

    M restore(String saved);

    /// Describes the types and the version of what [#save] writes, as the properties of a
    /// [MachineFormat]. It is empty if the machine defines its own format.
    default Map<String, String> format() {
        return Map.of();
    }

    /// Returns the version of the commands and replies. A client must have the replicas' version.
    default int commandVersion() {
        return 1;
    }

    /// Returns the classes whose code determines the replies.
    default List<Class<?>> classes() {
        return List.of(initial().getClass());
    }

    /// Returns what determines the replies apart from code, such as the initial state.
    default String fingerprint() {
        // A hash table may list its entries in another order in each process.
        var chars = save(initial()).toCharArray();
        Arrays.sort(chars);
        return new String(chars);
    }
}
