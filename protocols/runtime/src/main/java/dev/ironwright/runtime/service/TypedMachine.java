package dev.ironwright.runtime.service;

/// The immutable state of a replicated service, and how commands change it.
///
/// States, commands and replies are records, sealed interfaces of records, enums, collections and
/// scalars. They are stored as JSON, by the names of their components. The state's collections
/// must be PCollections, such as `TreePMap`, `TreePSet` and `PVector`.
///
/// @param <M> the type that implements this interface
/// @param <C> the type of the commands
/// @param <R> the type of the replies
public interface TypedMachine<M extends TypedMachine<M, C, R>, C, R> {

    /// The state after a command, and the reply to it.
    record Applied<M, R>(M next, R reply) {}

    /// Executes a command without modifying this state. If it throws, the state stays the same,
    /// and the client gets a [CommandFailedException].
    ///
    /// Every replica executes each command. The result, including an exception's message, must
    /// not depend on time, randomness, files or the iteration order of a hash table.
    Applied<M, R> apply(C command);

    /// Converts a stored state's JSON before it is read, for example after a component was renamed.
    /// It is called on the initial state, and must leave JSON of the current format unchanged.
    default String migrate(String saved) {
        return saved;
    }

    /// Converts the JSON of a state that an earlier [StateVersion] has stored. It is called once for
    /// such a state, on the initial state and after [#migrate(String)].
    ///
    /// Every replica converts its own copy, so the result must depend only on the arguments.
    default String migrate(String saved, int storedVersion) {
        return saved;
    }
}
