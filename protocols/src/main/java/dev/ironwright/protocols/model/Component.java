package dev.ironwright.protocols.model;

/// The range of one quantified component of a claim, as determined by its Java type.
public sealed interface Component {

    /// A component whose value depends on the state, unlike bounds and constants.
    sealed interface OfState extends Component {}

    /// Ranges over each host with this state type.
    record Hosts(Class<?> state) implements OfState {}

    /// Ranges over each packet in the network with this message type.
    record Packets(Class<?> message) implements OfState {}

    /// Ranges over each copy of each packet with this message type, at its position in its channel.
    /// Its values depend on the packets of all types.
    record QueuedPackets(Class<?> message) implements OfState {}

    /// The collection of all hosts with this state type.
    record AllHosts(Class<?> state) implements OfState {}

    /// The collection of all distinct packets in the network with this message type.
    record AllPackets(Class<?> message) implements OfState {}

    /// The same as [AllPackets], with every copy of equal packets.
    record AllCopies(Class<?> message) implements OfState {}

    /// The specification state that a refinement claim maps the current state to.
    record Abstraction(Class<?> state, ClaimType refinement) implements OfState {}

    /// Ranges over each host's inbox of packets with this message type.
    record Inboxes(Class<?> message) implements OfState {}

    /// The hosts of a role, or the shared or ghost variables, before and after a step.
    record Changes(Class<?> state) implements OfState {}

    /// The shared variables.
    record SharedVariables(Class<?> type) implements OfState {}

    /// The ghost variables.
    record GhostVariables(Class<?> type) implements OfState {}

    /// The current crashes, partitions, clocks and fault budgets.
    record TheEnvironment() implements OfState {}

    /// The bounds of the exploration.
    record TheBounds() implements Component {}

    /// Ranges over a constant domain, such as an enum or a list in the bounds.
    record Values(Parameter parameter) implements Component {}
}
