package dev.ironwright.protocols;

/// A protocol-wide declaration in a [Setup], such as fairness, symmetry or a fault model.
public sealed interface Assumption
        permits Deployment,
                Setup.MayStop,
                Setup.PairAgreement,
                Setup.Symmetry,
                Fairness,
                Faults,
                Clients,
                Programs,
                Capacity,
                AssumedBound {}
