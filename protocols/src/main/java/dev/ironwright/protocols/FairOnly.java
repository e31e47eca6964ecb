package dev.ironwright.protocols;

/// An assumption that limits the fairness of the setup to some hosts and packets, such as a live
/// majority. The other hosts may stop at any time, and the other packets may never arrive.
///
/// The record must be [Assumed], and may have only the bounds as a component.
public interface FairOnly extends EventuallyAlways {
    /// Returns true for a host that keeps running.
    boolean runs(HostId host);

    /// Returns true for a packet whose receipt is fair, provided that its destination keeps running.
    default boolean delivers(Packet<?> packet) {
        return true;
    }
}
