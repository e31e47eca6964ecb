package dev.ironwright.prover.system;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepMapping;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.Optional;

/// The [StepMapping] of a refinement.
record MappedSteps(Evaluator evaluator, Class<?> mapping) {

    /// Returns the mapping to the specification of a refinement claim, if the model has one.
    static Optional<MappedSteps> of(Evaluator evaluator, Class<?> refinement) {
        var state = argumentOf(refinement, Refinement.class, 0);
        return evaluator.sources().proofOnlyClasses().stream()
                .filter(it ->
                        it.isRecord()
                                && argumentOf(it, StepMapping.class, 1) == state
                                && StepMapping.class.isAssignableFrom(it))
                .findFirst()
                .map(it -> new MappedSteps(evaluator, it));
    }

    static Class<?> argumentOf(Class<?> type, Class<?> generic, int index) {
        return TypeToken.of(type).resolveType(generic.getTypeParameters()[index]).getRawType();
    }

    /// Returns the specification's actions for a step.
    SymbolicCollection actionsOf(SymbolicStep step) {
        if (!Records.components(mapping).isEmpty()) {
            throw new UnsupportedConstructException(
                    "a step mapping with components", "Read the bounds from the step's action.");
        }
        Translation.noteApproximation(); // A wrong mapping rejects steps that the claim allows.
        if (step.host() == Value.Marker.UNDEFINED
                || !(step.input() instanceof Value.Composite before)
                || before.type() != argumentOf(mapping, StepMapping.class, 0)) {
            return SymbolicCollection.EMPTY;
        }
        var received =
                new Value.OptionalValue(
                        Terms.truth(step.received() != Value.Marker.UNDEFINED), step.received());
        var sent = SymbolicNetwork.sentBy(step.host(), step.move().field(1).elements());
        var hostStep =
                Value.composite(Ghost.HostStep.class, step.host(), step.action(), received, sent);
        return evaluator
                .call(Value.composite(mapping), StepMapping.class, "actions", before, hostStep)
                .elements()
                .flatMap(Choices::casesOf);
    }
}
