package server;

/// Confirms that all entries up to a sequence number are durable.
public record Ack(int sequence) {}
