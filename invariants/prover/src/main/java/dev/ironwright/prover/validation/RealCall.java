package dev.ironwright.prover.validation;

import dev.ironwright.prover.value.UnknownCalls;

import java.util.List;

/// A call of opaque code that the compiled model has completed.
public record RealCall(UnknownCalls.Callee callee, List<Object> arguments, Object result) {}
