package dev.ironwright.protocols;

import java.util.List;

/// An atomic transition of a protocol, declared as a record nested in the [Protocol] class.
///
/// The record's components are existentially quantified parameters: the checker tries every
/// combination of their values (see [In]).
///
/// ```java
/// record HandOn() implements HostAction<Host> {
///     public Outcome<Host> step(Host self, Local at) {
///         if (!self.hasTicket()) return skip("has no ticket");
///         return to(new Host(false)).send(at.next(), new Pass());
///     }
/// }
/// ```
///
/// Like IronFleet's always-enabled actions, `step` must be total: it returns [#skip] if its
/// guard is false. It must also be pure, because results are cached per host state and packet.
/// The loader rejects uses of system clocks, files and mutable static fields.
///
/// @param <S> the state that the action changes: a host state or the shared variables
public sealed interface Action<S>
        permits HostAction,
                Receive,
                ReadInbox,
                PairAction,
                HostSharedAction,
                SharedAction,
                ReadHosts {

    /// Returns an outcome that disables the action. The packet, if any, stays in the network.
    ///
    /// @param reason shown when a user inspects why the action is disabled
    default Outcome<S> skip(String reason) {
        return new Outcome.Skip<>(reason);
    }

    /// Returns a stuttering step: the state is unchanged, but a received packet is consumed.
    default Outcome<S> stay() {
        return new Outcome.Stay<>();
    }

    /// Returns a transition to the state `nextState`.
    default Outcome.Move<S> to(S nextState) {
        return Outcome.to(nextState);
    }

    /// Returns a nondeterministic choice between two transitions. Both are explored.
    default Outcome<S> oneOf(Outcome.Move<S> firstMove, Outcome.Move<S> secondMove) {
        return new Outcome.OneOf<>(List.of(firstMove, secondMove));
    }

    /// Returns a nondeterministic choice among transitions. An empty list disables the action.
    default Outcome<S> oneOf(List<Outcome.Move<S>> moves) {
        return new Outcome.OneOf<>(moves);
    }
}
