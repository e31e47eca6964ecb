package dev.ironwright.samples.ironrsl;

import java.util.ServiceLoader;

/// An immutable, user-defined state machine for IronRSL to replicate.
///
/// Every replica executes the same requests in the same order. Results must therefore depend
/// only on the state and the request, not on time, randomness or files. A request that throws
/// leaves the state unchanged.
///
/// An application passes the initial state to the export's `IronRslService.of`. A server without
/// an application needs a public no-argument constructor, the class's name in `META-INF/services`,
/// and `set.application = custom` in the cluster's configuration.
public interface StateMachine {

    /// Executes a request without modifying this state.
    Applied apply(String request);

    /// Serializes this state, for snapshots and state transfer.
    String save();

    /// Deserializes a state that [#save] produced.
    StateMachine restore(String saved);

    /// The next state and the response after executing a request.
    record Applied(StateMachine next, String answer) {}

    /// Returns the initial state of the registered implementation.
    static StateMachine first() {
        return ServiceLoader.load(StateMachine.class, StateMachine.class.getClassLoader())
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "no class is named in META-INF/services/"
                                        + StateMachine.class.getName()));
    }

    /// Deserializes a state with the registered implementation.
    static StateMachine restored(String saved) {
        return first().restore(saved);
    }
}
