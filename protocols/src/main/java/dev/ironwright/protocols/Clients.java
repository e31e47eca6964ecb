package dev.ironwright.protocols;

/// Declares that a role represents external clients of the generated servers.
///
/// The request and reply messages each have an integer sequence number and a text payload. The
/// number increases by one per request and is echoed in the reply.
///
/// @param role the host state class of the clients
public record Clients(
        Class<?> role, Class<? extends Message> request, Class<? extends Message> reply)
        implements Assumption {}
