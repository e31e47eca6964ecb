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
/// @param asked the number of states in which claims were evaluated
/// @param behind how far checking lags behind the servers
/// @param forgets whether old packets have been discarded
/// @param wrong the mismatch or violation that ended the check, if any
public record FollowedSteps(
        Instance instance,
        RecentSteps recent,
        long steps,
        long claims,
        long asked,
        Duration behind,
        boolean forgets,
        Optional<ConformanceResult> wrong) {}
