package dev.ironwright.protocols;

/// Declares that a role represents external clients of the generated servers.
///
/// The request and the reply are each a record, or a sealed interface of records. The first
/// component of all these records is the request's number: an `int` or `long` with one name. It
/// increases by one per request and is echoed in the reply. Servers accept only requests from
/// clients.
///
/// If both are records of only a number and a `String`, in any order, clients exchange that text.
///
/// @param role the host state class of the clients
public record Clients(
        Class<?> role, Class<? extends Message> request, Class<? extends Message> reply)
        implements Assumption {}
