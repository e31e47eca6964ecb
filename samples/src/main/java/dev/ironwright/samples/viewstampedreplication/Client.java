package dev.ironwright.samples.viewstampedreplication;

/// A client, which broadcasts one request at a time to all replicas.
///
/// @param request the number of its last request
public record Client(int request) {}
