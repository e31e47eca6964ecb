package dev.ironwright.samples.raftservice;

/// A client that sends one request at a time.
///
/// @param number the number of its last request, initially 0
/// @param waits whether that request is pending
public record Client(long number, boolean waits) {}
