package dev.ironwright.protocols.model;

/// What one component of a claim ranges over.
public sealed interface Component {

    /// Something that may be another in each state, unlike bounds and values.
    sealed interface OfState extends Component {}

    /// The hosts of the role with this state.
    record Hosts(Class<?> state) implements OfState {}

    /// The packets in the network whose message is of this type.
    record Packets(Class<?> message) implements OfState {}

    /// All hosts of the role with this state, at once.
    record AllHosts(Class<?> state) implements OfState {}

    /// All packets in the network whose message is of this type, at once.
    record AllPackets(Class<?> message) implements OfState {}

    /// The same as [AllPackets], with every copy of equal packets.
    record AllCopies(Class<?> message) implements OfState {}

    /// The state of a specification.
    ///
    /// @param refinement the claim that says which
    record Abstraction(Class<?> state, ClaimType refinement) implements OfState {}

    /// The hosts, each with the packets of this type that lie in the network for it.
    record Inboxes(Class<?> message) implements OfState {}

    /// The hosts of a role, or the shared or ghost variables, before and after a step.
    record Changes(Class<?> state) implements OfState {}

    /// The shared variables.
    record SharedVariables(Class<?> type) implements OfState {}

    /// The ghost variables.
    record GhostVariables(Class<?> type) implements OfState {}

    /// What has happened to the hosts and what still may.
    record TheEnvironment() implements OfState {}

    /// The bounds of the exploration.
    record TheBounds() implements Component {}

    /// Values: an enum's, or those that the bounds name.
    record Values(Parameter parameter) implements Component {}
}
