package dev.ironwright.protocols;

/// A property of a protocol, such as an invariant, declared as a record nested in the
/// [Protocol].
///
/// The record's components are quantified variables (IronFleet's quantifier hiding). The
/// checker evaluates the claim for every combination of their values, called a *tuple*, and
/// reports the tuple that violates it. See [Invariant] for an example. A component's type
/// determines its range:
///
/// - [At]: each host of a role, with its state
/// - [Packet]: each packet of a type in the network
/// - [Queued]: each packet of a type on an ordered network, with its position in its channel
/// - [Inbox]: each host, with the packets addressed to it
/// - [Hosts], [Packets], [PacketCopies]: the whole collection, for example to count a quorum
/// - [Change]: each host of a role before and after a step, in a [StepInvariant]
/// - the shared variables, ghost variables, [Environment] or bounds: the current value
/// - a specification's state: the value that a [Refinement] maps the current state to
/// - enums, booleans, host identifiers and lists in the bounds: each value (see [In])
public sealed interface Claim
        permits Invariant,
                Witnessed,
                StepInvariant,
                Reachable,
                Constraint,
                StepConstraint,
                Final,
                Refinement,
                Temporal {}
