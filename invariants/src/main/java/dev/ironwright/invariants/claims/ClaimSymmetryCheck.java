package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.tables.AsymmetryMistake;
import dev.ironwright.explorer.tables.Equivariance.Exchange;
import dev.ironwright.explorer.tables.Images;
import dev.ironwright.invariants.claims.ClaimEvaluator.Evaluation;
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
    private final List<Exchange> exchanges;
    private final Queue<Evaluation> pendingEvaluations = new ConcurrentLinkedQueue<>();
    private final Queue<Evaluation> images = new ArrayDeque<>();
    private final Set<Tuple> queuedTuples = new HashSet<>();
    private final Set<Tuple> checkedTuples = new HashSet<>();
    private int extraChecks;

    private record Tuple(Claim claim, List<?> candidates) {}

    private ClaimSymmetryCheck(ClaimEvaluator evaluator, List<Exchange> exchanges) {
        this.evaluator = evaluator;
        this.exchanges = List.copyOf(exchanges);
    }

    /// Starts recording the evaluations of a claim.
    public static ClaimSymmetryCheck of(ClaimEvaluator evaluator, List<Exchange> exchanges) {
        var symmetryCheck = new ClaimSymmetryCheck(evaluator, exchanges);
        evaluator.onEvaluation(symmetryCheck.pendingEvaluations::add);
        return symmetryCheck;
    }

    @Override
    public void run() {
        if (checkedTuples.isEmpty()) {
            checkDomains();
        }
        for (var next = pendingEvaluations.poll(); next != null; next = pendingEvaluations.poll()) {
            checkEvaluation(next);
        }
        while (!images.isEmpty() && extraChecks < MAX_EXTRA_CHECKS) {
            extraChecks++;
            checkEvaluation(images.remove());
        }
    }

    /// Checks that the domain of each claim parameter is closed under the symmetry: swapping
    /// interchangeable hosts or values must yield another value of the domain.
    private void checkDomains() {
        for (var domain : evaluator.domains()) {
            for (var value : domain) {
                for (var exchange : exchanges) {
                    var image = exchange.images().of(value);
                    if (!domain.contains(image)) {
                        throw AsymmetryMistake.differs(
                                evaluator.type().record(),
                                "a parameter ranges over only some of the"
                                        + " interchangeable hosts or values",
                                exchange.words(),
                                "ranges over " + value,
                                "does not range over " + image);
                    }
                }
            }
        }
    }

    private void checkEvaluation(Evaluation evaluation) {
        if (!checkedTuples.add(new Tuple(evaluation.claim(), evaluation.candidates()))) {
            return;
        }
        for (var exchange : exchanges) {
            var image = evaluationUnderSwap(evaluation, exchange);
            if (image.fails() != evaluation.fails()) {
                throw asymmetryError(
                        evaluation, exchange, "%s: %s".formatted(image.claim(), describe(image)));
            }
            if (queuedTuples.add(new Tuple(image.claim(), image.candidates()))) {
                images.add(image);
            }
        }
    }

    private Evaluation evaluationUnderSwap(Evaluation evaluation, Exchange exchange) {
        var images = exchange.images();
        try {
            var claim = (Claim) images.of(evaluation.claim());
            var candidates = candidates(evaluation.candidates(), images);
            return new Evaluation(claim, candidates, evaluator.fails(claim, candidates));
        } catch (MistakeException e) {
            throw asymmetryError(evaluation, exchange, e.mistake().what());
        }
    }

    /// Applies a symmetry permutation to the possible witnesses (hosts or packets) of an
    /// existential claim, and returns them in canonical order.
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static List<?> candidates(List<?> witnesses, Images images) {
        if (witnesses.isEmpty()) {
            return witnesses;
        }
        return witnesses.getFirst() instanceof At<?>
                ? ((Hosts<?>) images.of(new Hosts(witnesses))).all()
                : ((Packets<?>) images.of(new Packets(witnesses))).all();
    }

    private static String describe(Evaluation evaluation) {
        return evaluation.fails() == (evaluation.claim() instanceof Reachable) ? "true" : "false";
    }

    private static MistakeException asymmetryError(
            Evaluation evaluation, Exchange exchange, String image) {
        return AsymmetryMistake.differs(
                evaluation.claim().getClass(),
                "a claim treats interchangeable hosts or values differently",
                exchange.words(),
                "%s: %s".formatted(evaluation.claim(), describe(evaluation)),
                image);
    }
}
