package dev.ironwright.prover.system;

import dev.ironwright.protocols.StepSequence;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.Optional;

/// The [StepSequence] of a refinement.
record SequencedSteps(Evaluator evaluator, Class<?> sequence) {

    /// Returns the sequence of a refinement claim, if the model has one.
    static Optional<SequencedSteps> of(Evaluator evaluator, Class<?> refinement) {
        return evaluator.sources().proofOnlyClasses().stream()
                .filter(it ->
                        it.isRecord()
                                && StepSequence.class.isAssignableFrom(it)
                                && MappedSteps.argumentOf(it, StepSequence.class, 0) == refinement)
                .findFirst()
                .map(it -> new SequencedSteps(evaluator, it));
    }

    /// Returns the specification's states between two instances of the refinement.
    SymbolicCollection statesBetween(Value before, Value after) {
        if (!Records.components(sequence).isEmpty()) {
            throw new UnsupportedConstructException(
                    "a step sequence with components", "Read the bounds from the refinement.");
        }
        Translation.noteApproximation(); // A wrong sequence rejects steps that the claim allows.
        return evaluator
                .call(Value.composite(sequence), StepSequence.class, "states", before, after)
                .elements();
    }
}
