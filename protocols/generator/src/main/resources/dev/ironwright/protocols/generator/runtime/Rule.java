import java.util.List;

/// An action copied from the model. It returns an [Outcome] and has no side effects.
///
/// @param <S> the host's state type
public interface Rule<S> {

    default Outcome<S> skip(String reason) {
        return Outcome.skip(reason);
    }

    default Outcome<S> stay() {
        return Outcome.stay();
    }

    default Outcome.Move<S> to(S next) {
        return Outcome.to(next);
    }

    default Outcome<S> oneOf(Outcome.Move<S> one, Outcome.Move<S> other) {
        return Outcome.oneOf(one, other);
    }

    default Outcome<S> oneOf(List<Outcome.Move<S>> moves) {
        return Outcome.oneOf(moves);
    }
}
