package dev.ironwright.runtime.internal.machine;

import java.util.Arrays;
import java.util.List;

/// The operations of an application's state machine, on the texts that the protocol replicates.
///
/// @param <M> the application's type of states
public interface MachineBinding<M> {

    /// The request that completes without reaching the machine. Journals contain it.
    String NO_OP = "\0no-op";

    /// The state after a request, and the reply.
    record Result<M>(M next, String reply) {}

    M initial();

    Result<M> apply(M machine, String request);

    String save(M machine);

    M restore(String saved);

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
