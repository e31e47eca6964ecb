/// A reading of a host's local clock, in ticks.
public record Clock(int tick) {

    @Override
    public String toString() {
        return String.valueOf(tick);
    }
}
