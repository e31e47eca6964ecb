package dev.ironwright.protocols;

/// A model of a distributed protocol: a class whose nested records declare its states,
/// messages, actions and claims.
///
/// ```java
/// public final class Ticket implements Protocol<Ticket.Bounds> {
///     record Bounds(@Default("3") int hosts) {}
///     record Host(boolean hasTicket) {}
///     record Pass() implements Message {}
///
///     public Setup setup(Bounds bounds) {
///         return new Setup()
///                 .hosts(Host.class, bounds.hosts(),
///                         at -> Outcome.to(new Host(at.index() == 0)))
///                 .over(Network.UNORDERED);
///     }
/// }
/// ```
///
/// [Action], [Receive] and [Invariant] continue this example. Nested records are discovered by
/// the interfaces that they implement and need no registration. To split a protocol across
/// files, nest records in interfaces that the class implements.
///
/// The class needs a public or package-private no-argument constructor, and no mutable state.
///
/// @param <B> the record of bounds: constants that make the model finite, each with a [Default]
public interface Protocol<B extends Record> {

    /// Returns the hosts, network and initial states for the given bounds.
    Setup setup(B bounds);
}
