/// Marker interface for the messages that hosts exchange.
public interface Message {}
