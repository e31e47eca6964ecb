/// The modelling language. Start with [Protocol].
///
/// A protocol is a Java class with nested records. A *host* is a process or node, and a *role*
/// is the set of hosts with the same state type. An [Action] is a transition, a [Packet] is a
/// message with its sender and destination, and a [Claim] is a property to check.
///
/// A protocol's [Setup] declares its hosts, network, faults and fairness. States and messages
/// are immutable records, which [Values] and [Copyable] help to update. Actions and claims
/// must be pure functions of their arguments: the checker caches their results, the prover
/// translates them, and servers replay them.
///
/// Annotations such as [Proof] guide proofs, and those such as [Triggered] and [Replicated]
/// guide generated servers.
@NullMarked
package dev.ironwright.protocols;

import org.jspecify.annotations.NullMarked;
