package dev.ironwright.prover.lemmas;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.system.AssumedSkew;
import dev.ironwright.prover.validation.ModelSizes.SizedInstance;
import dev.ironwright.prover.validation.Samples;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Supplies a search with sampled states, and tests the claims in some of them.
final class LemmaSampler {
    private static final int FIRST_SAMPLES = 45_000;
    private static final int PLAIN_WALKS = 300;
    private static final int RESTART_LENGTH = 16;
    private static final int MAX_LENGTH = 90;
    private static final int STATES_PER_CLAIM_TEST = 48;

    private final LemmaProblem problem;
    private final StateTable table;
    private final SplittableRandom random;
    private final Walks walks;
    private final RareStates rareStates;
    private final Set<State> novelStates = new HashSet<>();
    private final SampleSizes sizes;
    private final Consumer<SizedInstance> onViolation;
    private final Map<Datum, Predicate<GlobalState>> claimTests = new HashMap<>();

    /// @param onViolation receives the bounds of a sample in which a required claim is false
    LemmaSampler(LemmaProblem problem, Consumer<SizedInstance> onViolation) {
        this.problem = problem;
        this.onViolation = onViolation;
        table = new StateTable(problem.system());
        random = new SplittableRandom(problem.seed());
        walks = new Walks(table, random, AssumedSkew.of(problem.system()).isPresent());
        sizes = SampleSizes.of(problem.sizes(), problem.system().layout().roles(), random);
        var minimal = problem.sizes().minimal();
        rareStates = new RareStates(table.sorts(), problem.system().model());
        for (int i = 0; i < PLAIN_WALKS; i++) {
            sample(
                    i % 3 == 0
                            ? sizes.all().get(i / 3 % 5 / 2)
                            : i % 9 == 1 && !minimal.isEmpty()
                                    ? walks.steps().any(minimal)
                                    : anySize());
        }
        // A simple model soon stops showing new situations.
        int knownCount = 0;
        while (walks.samples().size() < FIRST_SAMPLES && novelStates.size() > knownCount) {
            knownCount = novelStates.size();
            sampleMore(PLAIN_WALKS);
        }
        // The learner tries the samples in order.

        walks.samples().sort(Comparator.comparing(it -> !novelStates.contains(it)));
    }

    StateTable table() {
        return table;
    }

    Walks walks() {
        return walks;
    }

    List<State> initialStates() {
        return Values.map(sizes.all(), walks.steps()::initialState);
    }

    private SizedInstance anySize() {
        return walks.steps().any(sizes.all());
    }

    void sampleMore(int walkCount) {
        for (int i = 0; i < walkCount; i++) {
            var start = i % 8 == 0 ? Optional.<State>empty() : rareStates.choose(random);
            start.ifPresentOrElse(
                    it ->
                            examine(() ->
                                    walks.walk(
                                            it.earlier(
                                                    random.nextBoolean()
                                                            ? 0
                                                            : random.nextInt(RESTART_LENGTH)),
                                            RESTART_LENGTH)),
                    () -> sample(anySize()));
        }
    }

    void sample(SizedInstance size) {
        examine(() -> walks.walk(size, random.nextInt(MAX_LENGTH / 3, MAX_LENGTH)));
    }

    private void examine(Supplier<State> walk) {
        int start = walks.samples().size();
        var last = walk.get();
        var size = table.sizeOf(last);
        novelStates.addAll(
                Values.filter(
                        walks.samples().subList(start, walks.samples().size()), rareStates::add));
        var claims =
                problem.claims().stream()
                        .filter(it -> it.isRequired() && it.claim().isStateInvariant())
                        .map(it -> it.claim().type())
                        .toList();
        var test = claimTests.computeIfAbsent(last.bounds(), _ -> Samples.testOf(size, claims));
        for (int i = walks.samples().size() - 1; i >= start; i -= STATES_PER_CLAIM_TEST) {
            Work.QUERY_EVALUATION.charge(1);
            var state = table.decode(walks.samples().get(i));
            if (!test.test(state)) {
                onViolation.accept(size);
                throw new SearchFailedException(
                        "a claim is false in a random execution that ignores "
                                + (table.hasClocks() ? "the last tick, " : "")
                                + "constraints and fault budgets, with "
                                + size.description(),
                        /* refutesClaim= */ true);
            }
        }
    }

    /// Similar lemmas tend to fail near a state in which one has failed.
    void sampleNear(State state) {
        for (int i = 0; i < 30; i++) {
            walks.walk(state.earlier(Math.max(0, i - 10)), 20);
        }
    }

    /// Returns the scopes, in the order in which they are searched. The open ones keep lemmas from
    /// relying on the sampled values.
    List<Scope> scopes() {
        var small = new ScopeDomains.Extent(4, 2, false);
        return List.of(
                scope(sizes.deeper(), small),
                scope(sizes.wider(), small),
                scope(sizes.deeper(), new ScopeDomains.Extent(5, 2, true)),
                scope(sizes.largest(), new ScopeDomains.Extent(7, 4, true)));
    }

    private Scope scope(SizedInstance size, ScopeDomains.Extent extent) {
        var bounds = table.datumOf(size.instance().bounds());
        var samples = Values.filter(walks.samples(), it -> it.bounds().equals(bounds));
        return new Scope(
                new ScopeDomains(problem.system(), size, table.sorts(), samples, extent),
                problem.system().layout().roles());
    }
}
