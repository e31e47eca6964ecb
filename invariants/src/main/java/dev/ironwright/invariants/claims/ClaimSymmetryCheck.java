package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.tables.AsymmetryErrors;
import dev.ironwright.explorer.tables.Equivariance.Exchange;
import dev.ironwright.explorer.tables.Images;
import dev.ironwright.invariants.claims.ClaimEvaluator.ClaimEvaluation;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Verifies that a claim respects the model's declared symmetry.
///
/// Every evaluation is repeated with interchangeable hosts or values swapped, and must give
/// the same result. The swapped arguments are then swapped again, up to a limit.
public final class ClaimSymmetryCheck implements Runnable {

    /// The maximum number of tuples to check beyond those that the search evaluated.
    private static final int MAX_EXTRA_CHECKS = 20_000;

    private final ClaimEvaluator evaluator;
    private final List<Exchange> symmetrySwaps;
    private final Queue<ClaimEvaluation> pendingEvaluations = new ConcurrentLinkedQueue<>();
    private final Queue<ClaimEvaluation> swappedEvaluations = new ArrayDeque<>();
    private final Set<ClaimBinding> queuedBindings = new HashSet<>();
    private final Set<ClaimBinding> checkedBindings = new HashSet<>();
    private int extraCheckCount;

    private record ClaimBinding(Claim claim, List<?> witnessCandidates) {}

    private ClaimSymmetryCheck(ClaimEvaluator evaluator, List<Exchange> symmetrySwaps) {
        this.evaluator = evaluator;
        this.symmetrySwaps = List.copyOf(symmetrySwaps);
    }

    /// Starts recording the evaluations of a claim.
    public static ClaimSymmetryCheck startRecording(
            ClaimEvaluator evaluator, List<Exchange> symmetrySwaps) {
        var symmetryCheck = new ClaimSymmetryCheck(evaluator, symmetrySwaps);
        evaluator.setEvaluationListener(symmetryCheck.pendingEvaluations::add);
        return symmetryCheck;
    }

    @Override
    public void run() {
        if (checkedBindings.isEmpty()) {
            checkDomainsAreSymmetric();
        }
        for (var pendingEvaluation = pendingEvaluations.poll();
                pendingEvaluation != null;
                pendingEvaluation = pendingEvaluations.poll()) {
            checkEvaluation(pendingEvaluation);
        }
        while (!swappedEvaluations.isEmpty() && extraCheckCount < MAX_EXTRA_CHECKS) {
            extraCheckCount++;
            checkEvaluation(swappedEvaluations.remove());
        }
    }

    /// Checks that the domain of each claim parameter is closed under the symmetry: swapping
    /// interchangeable hosts or values must yield another value of the domain.
    private void checkDomainsAreSymmetric() {
        for (var domain : evaluator.domains()) {
            for (var value : domain) {
                for (var swap : symmetrySwaps) {
                    var swappedValue = swap.images().of(value);
                    if (!domain.contains(swappedValue)) {
                        throw AsymmetryErrors.createMismatchError(
                                evaluator.claimType().record(),
                                "a parameter ranges over only some of the"
                                        + " interchangeable hosts or values",
                                swap.words(),
                                "ranges over " + value,
                                "does not range over " + swappedValue);
                    }
                }
            }
        }
    }

    private void checkEvaluation(ClaimEvaluation evaluation) {
        if (!checkedBindings.add(
                new ClaimBinding(evaluation.claim(), evaluation.witnessCandidates()))) {
            return;
        }
        for (var swap : symmetrySwaps) {
            var swappedEvaluation = evaluationUnderSwap(evaluation, swap);
            if (swappedEvaluation.isFailure() != evaluation.isFailure()) {
                throw asymmetryError(
                        evaluation,
                        swap,
                        "%s: %s"
                                .formatted(
                                        swappedEvaluation.claim(),
                                        truthValueText(swappedEvaluation)));
            }
            if (queuedBindings.add(
                    new ClaimBinding(
                            swappedEvaluation.claim(), swappedEvaluation.witnessCandidates()))) {
                swappedEvaluations.add(swappedEvaluation);
            }
        }
    }

    private ClaimEvaluation evaluationUnderSwap(ClaimEvaluation evaluation, Exchange swap) {
        var permutation = swap.images();
        try {
            var claim = (Claim) permutation.of(evaluation.claim());
            var witnessCandidates = permuteWitnesses(evaluation.witnessCandidates(), permutation);
            return new ClaimEvaluation(
                    claim,
                    witnessCandidates,
                    evaluator.evaluatesToFailure(claim, witnessCandidates));
        } catch (MistakeException e) {
            throw asymmetryError(evaluation, swap, e.mistake().what());
        }
    }

    /// Applies a symmetry permutation to the possible witnesses (hosts or packets) of an
    /// existential claim, and returns them in canonical order.
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static List<?> permuteWitnesses(List<?> witnesses, Images permutation) {
        if (witnesses.isEmpty()) {
            return witnesses;
        }
        return witnesses.getFirst() instanceof At<?>
                ? ((Hosts<?>) permutation.of(new Hosts(witnesses))).all()
                : ((Packets<?>) permutation.of(new Packets(witnesses))).all();
    }

    private static String truthValueText(ClaimEvaluation evaluation) {
        return evaluation.isFailure() == (evaluation.claim() instanceof Reachable)
                ? "true"
                : "false";
    }

    private static MistakeException asymmetryError(
            ClaimEvaluation evaluation, Exchange swap, String swappedResultText) {
        return AsymmetryErrors.createMismatchError(
                evaluation.claim().getClass(),
                "a claim treats interchangeable hosts or values differently",
                swap.words(),
                "%s: %s".formatted(evaluation.claim(), truthValueText(evaluation)),
                swappedResultText);
    }
}
