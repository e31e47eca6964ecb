package dev.ironwright.protocols;

/// A declaration for generated servers and clients. It does not affect a check.
public sealed interface Deployment extends Assumption {

    /// The protocol recovers from lost packets and recognizes repeated client requests.
    record HandlesRetries() implements Deployment {}

    /// Clients reject requests with more characters than the value of this parameter.
    record RequestLimit(String parameter) implements Deployment {}

    /// The protocol evicts client sessions as a [SessionTable] specifies.
    record BoundsSessions() implements Deployment {}
}
