package server;

/// Requests that a backup store a log entry. Sequence numbers start at 1.
public record Append(int sequence, String payload) {}
