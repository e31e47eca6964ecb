package dev.ironwright.invariants.internal.generate;

import dev.ironwright.invariants.report.Mood;
import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.protocols.model.Mistake;

import java.util.List;
import java.util.Optional;

/// The result of `generate`, as both the terminal and the window show it.
///
/// @param details what was compared and written, warnings, and differing steps
/// @param conclusion the result of the comparison, then the model's verdict
/// @param mistake the error in the model, if the status is `MODEL_FAILED`
public record GenerationResult(
        Status status,
        List<Sentence> details,
        List<Sentence> conclusion,
        Optional<Mistake> mistake) {

    /// How generation ended. Only `WRITTEN` changes any file.
    public enum Status {
        WRITTEN,
        DIFFERENT,
        MODEL_FAILED,
        CANCELLED
    }

    static GenerationResult cancelled() {
        var sentence = new Sentence(Mood.CAUTION, "Cancelled: ", "nothing was written.");
        return new GenerationResult(
                Status.CANCELLED, List.of(), List.of(sentence), Optional.empty());
    }

    static GenerationResult failed(Mistake mistake) {
        var sentence = new Sentence(Mood.BAD, "The model failed: ", mistake.what());
        return new GenerationResult(
                Status.MODEL_FAILED, List.of(), List.of(sentence), Optional.of(mistake));
    }
}
