import java.util.random.RandomGenerator;

/// Resolves a protocol's nondeterministic choices. The model checker explores every
/// alternative, so an implementation may pick any.
@FunctionalInterface
public interface Choice {

    /// For deterministic actions. Throws if there is more than one alternative.
    Choice NONE =
            options -> {
                if (options > 1) {
                    throw new IllegalStateException(
                            "the action is nondeterministic; replace Choice.NONE with a"
                                    + " Choice that returns an index below "
                                    + options);
                }
                return 0;
            };

    /// Returns an index from 0 to `options - 1`.
    int among(int options);

    /// Chooses at random.
    static Choice random(RandomGenerator random) {
        return random::nextInt;
    }
}
