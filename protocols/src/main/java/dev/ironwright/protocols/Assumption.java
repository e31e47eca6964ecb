package dev.ironwright.protocols;

/// Something else that a [Setup] says of a protocol as a whole.
public sealed interface Assumption
        permits Deployment,
                Setup.PairAgreement,
                Setup.Symmetry,
                Fairness,
                Faults,
                Clients,
                Programs,
                Capacity,
                AssumedBound {}
