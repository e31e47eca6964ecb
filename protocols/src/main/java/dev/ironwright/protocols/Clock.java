package dev.ironwright.protocols;

/// A reading of a host's discrete clock, which starts at 0 and advances one tick at a time.
///
/// As an action component, it is the acting host's clock at the time of the step. Clocks are
/// declared with [Setup#clocks(int)].
public record Clock(int tick) {

    @Override
    public String toString() {
        return String.valueOf(tick);
    }
}
