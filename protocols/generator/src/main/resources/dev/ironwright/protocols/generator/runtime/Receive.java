/// An action copied from the model that handles one packet.
///
/// @param <S> the host's state type
public interface Receive<S, M extends Message> extends Rule<S> {

    Outcome<S> step(S self, Packet<M> in, Local at);
}
