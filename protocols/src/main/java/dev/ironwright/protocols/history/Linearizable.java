package dev.ironwright.protocols.history;

import dev.ironwright.protocols.Invariant;

/// An invariant that the clients' [History] is linearizable with respect to a sequential
/// specification.
///
/// There must be a total order of the operations that respects real-time order and yields the
/// observed results. Pending operations may or may not take effect. The record's component is
/// the ghost variable that holds the history; the claim is evaluated once per distinct history.
///
/// ```java
/// record OneCopy(Observed ghost) implements Linearizable {
///     public History history() { return ghost.history(); }
///     public Register specification() { return new Register("empty"); }
/// }
/// ```
///
/// Source: Herlihy and Wing, "Linearizability: a correctness condition for concurrent objects",
/// 1990. Repeated execution follows IronFleet's services (SOSP 2015, section 5).
public interface Linearizable extends Invariant {

    /// Returns the history to check.
    History history();

    /// Returns the sequential object that the service must behave like.
    Sequential<?, ?> specification();

    /// Returns the maximum number of times that an operation may take effect. Use more than 1
    /// if retried requests may be executed again.
    ///
    /// One execution, between invocation and return, yields the result. The others may occur at
    /// any time after the invocation.
    default int executions() {
        return 1;
    }

    /// Returns true if the history has a linearization.
    @Override
    default boolean holds() {
        return new Linearization(specification(), executions()).order(history()).isPresent();
    }
}
