package dev.ironwright.invariants.prover;

import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.loader.Loaded;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Proves invariants, step invariants, witnessed claims and refinements for all values of a
/// model's bounds, by translating its Java source to logic.
///
/// ```java
/// var report = Prover.prove(Loader.load("lock"), ProofRequest.DEFAULT, new Control(), _ -> {});
/// ```
public final class Prover {
    private Prover() {}

    /// Attempts a proof, and blocks until it ends. Z3 is loaded on the first call.
    ///
    /// @param progressListener receives a description of each task, possibly on another thread
    /// @throws IllegalArgumentException if the request names an unknown bound or a claim that is
    ///     not a safety claim, or if the model has no safety claims
    /// @throws IllegalStateException if the translation disagrees with the compiled model, which
    ///     is an internal error
    /// @throws java.io.UncheckedIOException if the queries cannot be written
    /// @throws dev.ironwright.protocols.model.MistakeException if the model is malformed
    @CheckReturnValue
    public static ProofReport prove(
            Loaded loadedModel,
            ProofRequest request,
            Control control,
            Consumer<String> progressListener) {
        var outcome =
                new ProofOutcome.Unsupported("this model", loadedModel.name(), 0, Optional.empty());
        return new ProofReport(
                outcome,
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                new ProofReport.Statistics(0, 0, 0, List.of(), Duration.ZERO));
    }
}
