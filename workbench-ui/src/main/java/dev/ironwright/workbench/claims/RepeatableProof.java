package dev.ironwright.workbench.claims;

import com.google.common.collect.Maps;

import dev.ironwright.explorer.Control;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.workbench.run.ConfiguredModel;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// The stored request of a successful proof. An export needs the prover's complete report, which
/// cannot be stored, so it repeats the proof.
///
/// @param provedNames the claims and lemmas whose status comes from this proof
public record RepeatableProof(
        ProofMethod method,
        List<String> requestedNames,
        ProofRequest.Scope scope,
        Duration timeLimit,
        boolean provesLiveness,
        List<String> provedNames) {

    /// Omits the claims that the task failed to prove.
    static RepeatableProof of(ProofTask task, ProofTask.Output output) {
        var evidence = output.addEvidence().apply(ClaimEvidence.NONE);

        var proved = evidence.proofs().keySet().stream().sorted().toList();

        var request = task.request();
        var requested = Values.filter(request.propertyNames(), proved::contains);
        boolean provedOnlyLemmas = requested.isEmpty() && !request.propertyNames().isEmpty();
        return new RepeatableProof(
                task.method(),
                provedOnlyLemmas ? proved : requested,
                request.scope(),
                request.timeLimit(),
                evidence.provesLiveness(),
                proved);
    }

    /// Returns this proof for those of its claims that satisfy the condition, if there are any.
    Optional<RepeatableProof> restrictedTo(Predicate<String> condition) {
        return Optional.of(Values.filter(provedNames, condition))
                .filter(it -> !it.isEmpty())
                .map(it ->
                        new RepeatableProof(
                                method, requestedNames, scope, timeLimit, provesLiveness, it));
    }

    /// Runs the prover, and returns a function that adds its findings to other evidence. That
    /// replaces no proof, because a later one may have another scope.
    public UnaryOperator<ClaimEvidence> repeat(
            ConfiguredModel subject, Control control, Consumer<String> progress) {
        var request =
                ProofRequest.DEFAULT
                        .withProperties(requestedNames)
                        .withKeptMaximums(scope.keptMaximums())
                        .withFixedBounds(scope.fixedBounds())
                        .withTimeLimit(timeLimit);
        var onNetwork = scope.network().map(request::withNetwork).orElse(request);
        var output =
                new ProofTask(method, subject, onNetwork, true, ResultInputs.UNKNOWN)
                        .run(control, progress, _ -> {});
        return known -> {
            var found = output.addEvidence().apply(known);
            var proofs = new HashMap<>(Maps.filterKeys(found.proofs(), provedNames::contains));
            proofs.putAll(known.proofs());
            return new ClaimEvidence(
                    found.violations(),
                    Map.copyOf(proofs),
                    found.modelError(),
                    found.falseInSamples());
        };
    }
}
