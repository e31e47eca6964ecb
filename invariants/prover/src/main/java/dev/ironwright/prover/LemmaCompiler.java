package dev.ironwright.prover;

import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.protocols.loader.Loaded;

import java.util.List;

/// Adds found lemmas to a model.
public interface LemmaCompiler {
    /// Returns whether the lemmas' file imports a type, so that its simple name suffices.
    boolean importsType(Class<?> type);

    /// Compiles a copy of the model, whose protocol class has the lemmas as `@ProofOnly` members.
    Loaded compile(List<InferredLemma> lemmas);
}
