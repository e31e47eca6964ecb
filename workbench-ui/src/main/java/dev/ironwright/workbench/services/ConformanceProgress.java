package dev.ironwright.workbench.services;

import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.invariants.conform.RecentSteps;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.Optional;

/// A snapshot of the conformance check of a running cluster.
///
/// @param instance the model with the servers' bounds and the checked claims
/// @param recent the most recent conforming steps
/// @param steps the total number of steps checked
/// @param claims the number of claims checked
/// @param checkedStates the number of states in which claims were evaluated
/// @param lag how far checking lags behind the servers
/// @param discardedPackets whether old packets have been discarded
/// @param failure the mismatch or violation that ended the check, if any
public record ConformanceProgress(
        Instance instance,
        RecentSteps recent,
        long steps,
        long claims,
        long checkedStates,
        Duration lag,
        boolean discardedPackets,
        Optional<ConformanceResult> failure) {}
