package dev.ironwright.prover;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.prover.source.SourceIndex;
import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;

import java.util.ArrayList;
import java.util.List;

/// Lists the unsupported constructs of a model whose translation has failed.
record RejectionSearch(Loaded model, ProofRequest request, Runnable deadlineCheck) {

    /// Translates the model again, and continues after each rejection.
    List<ProofOutcome.Unsupported> findAll(
            UnsupportedConstructException first, SourceIndex sources) {
        var rejections = new ArrayList<>(List.of(first));
        try {
            Rejections.collect(
                    rejections,
                    () ->
                            Translation.run(
                                    deadlineCheck,
                                    () -> TranslatedModel.of(model, request, sources)));
        } catch (RuntimeException | AssertionError | ProofRun.Stopped _) {
            // The translation cannot continue with a substitute. The rejections so far are valid.
        }
        var mainFile = model.sources().files().getFirst().simpleName();
        return rejections.stream()
                .map(it ->
                        new ProofOutcome.Unsupported(
                                it.construct(),
                                it.line() == 0 ? mainFile : it.file(),
                                it.line(),
                                it.remedy(),
                                it.isModelError()))
                .distinct()
                .toList();
    }
}
