/// A message with its source and destination. The transport must ensure that the source is
/// authentic.
public record Packet<M extends Message>(HostId source, HostId destination, M message) {

    @Override
    public String toString() {
        return source + "→" + destination + " " + message;
    }
}
