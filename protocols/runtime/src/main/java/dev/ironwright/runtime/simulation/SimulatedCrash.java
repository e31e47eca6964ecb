package dev.ironwright.runtime.simulation;

/// Thrown by the simulated disk to crash a server in the middle of an operation.
final class SimulatedCrash extends Error {

    private static final long serialVersionUID = 1;

    SimulatedCrash() {
        super("simulated process crash", null, false, false);
    }
}
