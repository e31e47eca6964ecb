package dev.ironwright.explorer.symmetry;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Selects the directly evaluated steps and claims that are compared with their permutations.
///
/// Unlike cached evaluations, these are as numerous as states, so comparing them all would cost
/// more than the reduction saves. Each [Sampler] selects everything at first, and then a random
/// sample whose rate falls to a constant.
public final class SymmetrySampling {

    /// A sampled search with fewer states is confirmed by a search without the reduction.
    public static final int MAX_STATES_TO_CONFIRM = 1 << 14;

    /// The state limit of the confirming search, which always suffices for five hosts.
    public static final int CONFIRMATION_STATE_LIMIT = 1 << 21;

    /// The limit if the confirming search cannot finish, and can only find a shallow violation.
    private static final int SHORT_CONFIRMATION_STATE_LIMIT = 1 << 13;

    /// The factor by which a search can pass its state limit before the workers notice, with a
    /// wide margin.
    private static final double STATE_LIMIT_OVERSHOOT = 1.25;

    /// The largest group whose permutations are all tried at first, instead of its generators.
    private static final int MAX_ENUMERATED_GROUP_ORDER = 48;

    /// The number of comparisons that a sampler of states spends before it starts to skip.
    private static final int INITIAL_STATE_COMPARISONS = 1 << 10;

    /// The same for each result of each claim.
    private static final int INITIAL_CLAIM_COMPARISONS = 1 << 8;

    /// The mean distance between samples grows by this much per initial budget of candidates.
    private static final int INTERVAL_GROWTH = 32;

    private static final int MAX_SAMPLE_INTERVAL = 128;

    /// All workers together spend at most the initial budgets of this many.
    private static final int MAX_BUDGETS = 2;

    /// The budget for the first evaluations of an action, separately if enabled and if disabled.
    private static final int INITIAL_ACTION_COMPARISONS = 32;

    /// The number of tuples of a claim to check beyond those that the search evaluated.
    private static final int MAX_CLAIM_IMAGES = 20_000;

    /// The same if the verdict depends on it. Each one stays in memory until the search ends.
    private static final int MAX_INSISTED_CLAIM_IMAGES = 1 << 19;

    private record ActionResult(BoundAction action, boolean isEnabled) {}

    private final Map<ActionResult, Integer> actionComparisons = new ConcurrentHashMap<>();
    private final AtomicLong stateCandidates = new AtomicLong();

    private final InterchangeableValues points;
    private final Function<int[], UnaryOperator<Object>> renamingFactory;
    private final boolean neverSkips;
    private final boolean enumeratesGroup;
    private final List<ValuePermutation> initialPermutations;
    private final Queue<Sampler> stateSamplers = new ConcurrentLinkedQueue<>();
    private final Queue<Sampler> claimSamplers = new ConcurrentLinkedQueue<>();
    private final AtomicReference<Optional<MistakeException>> firstMismatch =
            new AtomicReference<>(Optional.empty());

    private volatile long unreachedCheckLimit = Long.MAX_VALUE;
    private final Queue<Class<?>> sampledClaims = new ConcurrentLinkedQueue<>();
    private volatile Set<Class<?>> insistedClaims = Set.of();
    private volatile List<Class<?>> uncheckedClaims = List.of();
    private volatile Supplier<Map<Class<?>, List<Instance>>> specifications = Map::of;

    /// A permutation that applies to model values.
    ///
    /// @param movedPoints the hosts and values that it moves
    /// @param pointImages the index of the image of each point
    public record ValuePermutation(
            List<Object> movedPoints,
            ImmutableIntArray pointImages,
            UnaryOperator<Object> renaming) {

        /// Names the moved hosts and values, for messages.
        public String describe() {
            var names = Lists.transform(movedPoints, Object::toString);
            return String.join(", ", names.subList(0, names.size() - 1))
                    + " and "
                    + names.getLast();
        }
    }

    /// Selects from one sequence of candidates. Not thread-safe.
    public final class Sampler {
        private final SplittableRandom random;
        private final int initialComparisons;
        private final AtomicLong allCandidates;
        private long position;
        private long interval;
        private long candidateCount;
        private long selectedCount;
        private boolean isComplete = enumeratesGroup;

        /// @param allCandidates counts the candidates of all workers, until the rate is constant
        private Sampler(long seed, int initialComparisons, AtomicLong allCandidates) {
            this.allCandidates = allCandidates;
            this.initialComparisons = initialComparisons;
            random = new SplittableRandom(seed);
        }

        /// Returns the permutations under which to check the next candidate, usually none.
        public List<ValuePermutation> nextPermutations() {
            candidateCount++;
            if (interval < MAX_SAMPLE_INTERVAL) {
                position = Math.max(candidateCount, allCandidates.incrementAndGet() / MAX_BUDGETS);
                interval = 1 + INTERVAL_GROWTH * position / initialComparisons;
            }
            if (neverSkips || position * initialPermutations.size() <= initialComparisons) {
                selectedCount++;
                return enumeratesGroup
                        ? initialPermutations
                        : Lists.newArrayList(
                                Iterables.concat(initialPermutations, randomPermutation()));
            }
            isComplete = false;

            if (random.nextInt((int) Math.min(interval, MAX_SAMPLE_INTERVAL)) != 0) {
                return List.of();
            }
            selectedCount++;
            return randomPermutation();
        }

        /// Returns one random permutation other than the identity, or none if there is none.
        List<ValuePermutation> randomPermutation() {
            if (enumeratesGroup) {
                return initialPermutations.isEmpty()
                        ? List.of()
                        : List.of(
                                initialPermutations.get(
                                        random.nextInt(initialPermutations.size())));
            }
            var pointImages = IntStream.range(0, points.size()).toArray();
            int groupStart = 0;
            for (int point = 1; point < pointImages.length; point++) {
                groupStart = points.canSwapWithNext(point - 1) ? groupStart : point;
                swap(pointImages, point, random.nextInt(groupStart, point + 1));
            }
            var permutation = toValuePermutation(pointImages);
            return permutation.movedPoints.isEmpty() ? randomPermutation() : List.of(permutation);
        }
    }

    /// @param renamingFactory returns the renaming for the given image of each point
    SymmetrySampling(
            InterchangeableValues points,
            Function<int[], UnaryOperator<Object>> renamingFactory,
            double groupOrder,
            boolean neverSkips) {
        this.points = points;
        this.renamingFactory = renamingFactory;
        this.neverSkips = neverSkips;
        enumeratesGroup = groupOrder <= MAX_ENUMERATED_GROUP_ORDER;
        initialPermutations = listInitialPermutations();
    }

    /// Returns the state limit for confirming a search that has at least this many states without
    /// the reduction.
    public static int confirmationStateLimit(double minUnreducedSize) {
        return minUnreducedSize > STATE_LIMIT_OVERSHOOT * CONFIRMATION_STATE_LIMIT
                ? SHORT_CONFIRMATION_STATE_LIMIT
                : CONFIRMATION_STATE_LIMIT;
    }

    /// Returns the generators, followed by the rest of a small group without the identity.
    private List<ValuePermutation> listInitialPermutations() {
        var identity = ImmutableIntArray.copyOf(IntStream.range(0, points.size()));
        var permutations = new ArrayList<>(List.of(identity));
        var knownPermutations = new HashSet<>(permutations);
        for (int i = 0; i < (enumeratesGroup ? permutations.size() : 1); i++) {
            for (int point : points.generatorIndexes().toArray()) {
                var pointImages = permutations.get(i).toArray();
                swap(pointImages, point, point + 1);
                if (knownPermutations.add(ImmutableIntArray.copyOf(pointImages))) {
                    permutations.add(ImmutableIntArray.copyOf(pointImages));
                }
            }
        }
        return permutations.stream().skip(1).map(it -> toValuePermutation(it.toArray())).toList();
    }

    private static void swap(int[] values, int firstIndex, int secondIndex) {
        int firstValue = values[firstIndex];
        values[firstIndex] = values[secondIndex];
        values[secondIndex] = firstValue;
    }

    private ValuePermutation toValuePermutation(int[] pointImages) {
        var movedPoints =
                IntStream.range(0, pointImages.length)
                        .filter(point -> pointImages[point] != point)
                        .mapToObj(points.elements()::get)
                        .toList();
        return new ValuePermutation(
                movedPoints,
                ImmutableIntArray.copyOf(pointImages),
                renamingFactory.apply(pointImages));
    }

    /// Returns a sampler of the states whose steps are checked.
    public Sampler newStateSampler() {
        return newSampler(stateSamplers, INITIAL_STATE_COMPARISONS, stateCandidates);
    }

    /// Returns each worker's sampler of the evaluations of a claim.
    public ThreadLocal<Sampler> newClaimSamplers() {
        var candidates = new AtomicLong();
        return ThreadLocal.withInitial(
                () -> newSampler(claimSamplers, INITIAL_CLAIM_COMPARISONS, candidates));
    }

    /// Returns true if one of a worker's first evaluations of an action should be compared.
    boolean selectsFirstEvaluation(BoundAction action, boolean isEnabled) {
        int count = actionComparisons.merge(new ActionResult(action, isEnabled), 1, Integer::sum);
        return count <= MAX_BUDGETS * INITIAL_ACTION_COMPARISONS;
    }

    private Sampler newSampler(
            Collection<Sampler> samplers, int initialComparisons, AtomicLong candidates) {
        var sampler = new Sampler(samplers.size(), initialComparisons, candidates);
        samplers.add(sampler);
        return sampler;
    }

    public void setUnreachedCheckLimit(long limit) {
        unreachedCheckLimit = limit;
    }

    /// Records the claims and refinements of whose cached evaluations some images remain unchecked.
    ///
    /// @param allSpecifications the specifications with which each refinement has been checked
    public void setUncheckedClaims(
            List<Class<?>> claims, Supplier<Map<Class<?>, List<Instance>>> allSpecifications) {
        uncheckedClaims = claims;
        specifications = allSpecifications;
    }

    /// Lifts the limit on the images of claims for which nothing else establishes the symmetry.
    public void insistOn(Set<Class<?>> claims) {
        insistedClaims = Set.copyOf(claims);
    }

    /// Returns how many images of the cached evaluations of a claim may be checked in all.
    public long imageLimitOf(Class<?> claim) {
        return insistedClaims.contains(claim)
                ? MAX_INSISTED_CLAIM_IMAGES
                : Math.min(unreachedCheckLimit, MAX_CLAIM_IMAGES);
    }

    public List<Class<?>> uncheckedClaims() {
        return uncheckedClaims;
    }

    /// Records that only a sample of the evaluations of a claim is checked from now on.
    public void addSampledClaim(Class<?> claim) {
        sampledClaims.add(claim);
    }

    /// Returns the claims that were not checked under every permutation. The workers must be paused.
    public List<Class<?>> incompleteClaims() {
        return Stream.concat(
                        uncheckedClaims.stream(),
                        sampledClaims.stream().filter(_ -> !coversAllDirectEvaluations()))
                .toList();
    }

    public Map<Class<?>, List<Instance>> specifications() {
        return specifications.get();
    }

    /// Returns true if every direct evaluation was checked under every permutation. The workers
    /// must be paused.
    public boolean coversAllDirectEvaluations() {
        return Stream.concat(stateSamplers.stream(), claimSamplers.stream())
                .allMatch(sampler -> sampler.isComplete || sampler.candidateCount == 0);
    }

    /// Records an asymmetry that a worker has found, for [#throwIfAsymmetric].
    public void recordMismatch(MistakeException mismatch) {
        firstMismatch.updateAndGet(earlier -> earlier.or(() -> Optional.of(mismatch)));
    }

    /// Throws the first recorded asymmetry, if there is one.
    public void throwIfAsymmetric() {
        var mismatch = firstMismatch.get();
        if (mismatch.isPresent()) {
            throw mismatch.get();
        }
    }

    /// Describes what was checked, or returns empty if no step was evaluated directly. The
    /// workers must be paused.
    public Optional<String> describeSample() {
        if (stateSamplers.isEmpty()) {
            return Optional.empty();
        }
        if (coversAllDirectEvaluations()) {
            return Optional.of(
                    "All directly evaluated steps and claims were checked under every"
                            + " permutation.");
        }
        var sampleText = "the steps of " + describeShare(stateSamplers) + " states";
        return Optional.of(
                "Directly evaluated %s were checked, under some permutations."
                        .formatted(
                                claimSamplers.isEmpty()
                                        ? "steps were only sampled: " + sampleText
                                        : "steps and claims were only sampled: %s and %s claim evaluations"
                                                .formatted(
                                                        sampleText, describeShare(claimSamplers))));
    }

    private static String describeShare(Collection<Sampler> samplers) {
        return String.format(
                Locale.ROOT,
                "%,d of %,d",
                samplers.stream().mapToLong(sampler -> sampler.selectedCount).sum(),
                samplers.stream().mapToLong(sampler -> sampler.candidateCount).sum());
    }
}
