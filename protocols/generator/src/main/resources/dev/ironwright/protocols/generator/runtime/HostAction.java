/// An action copied from the model that needs no input.
///
/// @param <S> the host's state type
public interface HostAction<S> extends Rule<S> {

    Outcome<S> step(S self, Local at);
}
