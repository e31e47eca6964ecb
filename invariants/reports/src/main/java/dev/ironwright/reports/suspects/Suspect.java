package dev.ironwright.reports.suspects;

import dev.ironwright.reports.flow.SourceLine;

import java.util.Optional;

/// A step of a counterexample that is worth examining. It need not be the faulty one.
///
/// @param stateIndex the index of the state after the step, which is 1 for the first step
/// @param line the line that builds the step's outcome; empty for a crash, or if it is unknown
/// @param experiment the best experiment that first applies to this step
public record Suspect(int stateIndex, Optional<SourceLine> line, Experiment experiment) {}
