/// The modelling language. Start with [Protocol].
///
/// A protocol is a Java class with nested records. A *host* is a process or node, and a *role*
/// is the set of hosts with the same state type. An [Action] is a transition, a [Packet] is a
/// message with its sender and destination, and a [Claim] is a property to check.
@NullMarked
package dev.ironwright.protocols;

import org.jspecify.annotations.NullMarked;
