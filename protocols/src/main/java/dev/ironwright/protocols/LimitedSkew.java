package dev.ironwright.protocols;

/// An assumption that accompanies a [Timely] one: from the start of an execution, the clocks of the
/// hosts that keep running differ by at most [#skew] ticks.
///
/// The record must be [Assumed], and may have only the bounds as a component.
public interface LimitedSkew extends EventuallyAlways {
    /// The limit in ticks. It must be positive, so that time can pass.
    int skew();

    @Override
    default boolean holds() {
        return true;
    }
}
