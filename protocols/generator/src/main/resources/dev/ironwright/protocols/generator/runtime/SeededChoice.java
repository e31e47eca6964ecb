/// A pseudorandom [Choice] whose seed can be saved and restored for deterministic replay.
public final class SeededChoice implements Choice {

    private static final long FACTOR = 6364136223846793005L;
    private static final long STEP = 1442695040888963407L;

    private long seed;

    public SeededChoice(long seed) {
        this.seed = seed;
    }

    public long seed() {
        return seed;
    }

    public void seed(long next) {
        seed = next;
    }

    @Override
    public int among(int options) {
        seed = seed * FACTOR + STEP;
        return (int) ((seed >>> 33) % options);
    }
}
