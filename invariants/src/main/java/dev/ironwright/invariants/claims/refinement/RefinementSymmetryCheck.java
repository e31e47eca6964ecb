package dev.ironwright.invariants.claims.refinement;

import dev.ironwright.explorer.tables.AsymmetryMistake;
import dev.ironwright.explorer.tables.Equivariance.Exchange;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.explorer.tables.Values;
import dev.ironwright.invariants.claims.Abstraction;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/// Verifies that a refinement respects the model's declared symmetry.
///
/// An abstract state cannot always be permuted directly: it may be a list indexed by host.
/// This class therefore permutes protocol states. States with equal abstractions must still
/// have equal abstractions afterwards, and a step must be allowed exactly if its permutation
/// is.

final class RefinementSymmetryCheck implements Runnable {

    /// The maximum number of states and steps to check beyond those that the search visited.
    private static final int MAX_EXTRA_CHECKS = 500;

    private final Tables tables;
    private final RefinementTable refinement;
    private final Abstraction abstraction;
    private final List<Exchange> exchanges;
    private final boolean claimsReadAbstractState;
    private final Map<ImageKey, Integer> images = new HashMap<>();
    private final Queue<int[]> initialStates = new ArrayDeque<>();
    private final Queue<int[]> mappedStates = new ConcurrentLinkedQueue<>();
    private final Queue<CheckedStep> checkedSteps = new ArrayDeque<>();
    private int extraChecks;

    private record ImageKey(Exchange exchange, int abstractState) {}

    @SuppressWarnings("ArrayRecordComponent")
    private record CheckedStep(int[] before, int[] after) {}

    RefinementSymmetryCheck(
            Tables tables,
            RefinementTable refinement,
            Abstraction abstraction,
            List<Exchange> exchanges) {
        this.tables = tables;
        this.refinement = refinement;
        this.abstraction = abstraction;
        this.exchanges = List.copyOf(exchanges);
        claimsReadAbstractState =
                tables.instance().model().claims().stream()
                        .flatMap(claim -> claim.components().stream())
                        .anyMatch(Component.Abstraction.class::isInstance);
    }

    void recordState(int[] state) {
        mappedStates.add(state.clone());
    }

    void recordStep(int[] before, int[] after) {
        assert Thread.holdsLock(tables);
        checkedSteps.add(new CheckedStep(before, after));
    }

    void recordInitial(int[] state) {
        initialStates.add(state);
    }

    @Override
    public void run() {
        assert Thread.holdsLock(tables);
        drain(initialStates, this::compareInitial);
        drain(mappedStates, this::compareState);
        drain(checkedSteps, this::compareStep);
    }

    /// Passes each queued element to `compare`, and leaves the queue empty. `compare` may
    /// enqueue further elements; at most [#MAX_EXTRA_CHECKS] of those are processed over all
    /// calls.
    private <T> void drain(Queue<T> queue, Consumer<T> compare) {
        int remainingFromSearch = queue.size();
        while (!queue.isEmpty() && (remainingFromSearch > 0 || extraChecks < MAX_EXTRA_CHECKS)) {
            extraChecks += remainingFromSearch > 0 ? 0 : 1;
            remainingFromSearch--;
            compare.accept(queue.remove());
        }
        queue.clear();
    }

    private int[] permutedState(int[] state, Exchange exchange) {
        var image = new int[tables.width()];
        exchange.images().of(state, image);
        return image;
    }

    private void compareState(int[] state) {
        for (var exchange : exchanges) {
            var image = permutedState(state, exchange);
            try {
                compareState(state, image, exchange);
            } catch (MistakeException e) {
                throw e.mistake().kind() == Mistake.Kind.NOT_SYMMETRIC
                        ? e
                        : asymmetryError(
                                "the abstraction function fails when interchangeable"
                                        + " hosts or values are swapped",
                                exchange,
                                describe(state),
                                e.mistake().what());
            }
        }
    }

    private void compareState(int[] state, int[] image, Exchange exchange) {
        int abstractState = abstraction.idOf(state);
        int abstractImage = abstraction.idOf(image);
        var earlierImage = images.putIfAbsent(new ImageKey(exchange, abstractState), abstractImage);
        boolean permutesConsistently =
                !claimsReadAbstractState
                        || abstraction
                                .value(abstractImage)
                                .equals(exchange.images().of(abstraction.value(abstractState)));
        if (earlierImage != null && earlierImage != abstractImage || !permutesConsistently) {
            throw asymmetryError(
                    "the abstraction function gives inconsistent results when"
                            + " interchangeable hosts or values are swapped",
                    exchange,
                    describe(state) + " maps to " + abstraction.value(abstractState),
                    describe(image) + " maps to " + abstraction.value(abstractImage));
        }
    }

    private void compareInitial(int[] state) {
        for (var exchange : exchanges) {
            var image = permutedState(state, exchange);
            if (refinement.mapsToInitial(state) != refinement.mapsToInitial(image)) {
                throw asymmetryError(
                        "swapping interchangeable hosts or values changes whether the"
                                + " specification allows an initial state",
                        exchange,
                        describe(state),
                        describe(image));
            }
        }
    }

    private void compareStep(CheckedStep step) {
        boolean isAllowed = refinement.allows(step.before, step.after);
        for (var exchange : exchanges) {
            var before = permutedState(step.before, exchange);
            var after = permutedState(step.after, exchange);
            if (refinement.allows(before, after) != isAllowed) {
                throw asymmetryError(
                        "swapping interchangeable hosts or values changes whether the"
                                + " specification allows a step",
                        exchange,
                        describe(step.before) + " → " + describe(step.after),
                        describe(before) + " → " + describe(after));
            }
        }
    }

    private MistakeException asymmetryError(
            String problem, Exchange exchange, String original, String image) {
        var modelClass = tables.instance().model().type();
        return AsymmetryMistake.differs(modelClass, problem, exchange.words(), original, image);
    }

    private String describe(int[] state) {
        return new Values(tables).of(state).hosts().toString();
    }
}
