package dev.ironwright.invariants.prover.lemmas;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.invariants.prover.validation.ModelSizes.SizedInstance;
import dev.ironwright.invariants.prover.validation.Samples;
import dev.ironwright.protocols.Values;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Supplies a search with sampled states, and tests the claims in some of them.
final class LemmaSampler {
    private static final int FIRST_SAMPLES = 60_000;
    private static final int MAX_FIRST_WALKS = 2_000;
    private static final int MAX_LENGTH = 90;
    private static final int STATES_PER_CLAIM_TEST = 32;

    private final LemmaProblem problem;
    private final StateTable table;
    private final SplittableRandom random;
    private final Walks walks;
    private final SampleSizes sizes;
    private final Consumer<SizedInstance> onViolation;
    private final Map<Datum, Predicate<GlobalState>> claimTests = new HashMap<>();

    /// @param onViolation receives the bounds of a sample in which a required claim is false
    LemmaSampler(LemmaProblem problem, Consumer<SizedInstance> onViolation) {
        this.problem = problem;
        this.onViolation = onViolation;
        table = new StateTable(problem.system());
        random = new SplittableRandom(problem.seed());
        walks = new Walks(table, random);
        sizes = SampleSizes.of(problem.sizes(), problem.system().layout().roles(), random);
        var minimal = problem.sizes().minimal();
        for (int i = 0; i < MAX_FIRST_WALKS && walks.samples().size() < FIRST_SAMPLES; i++) {
            sample(
                    i % 4 == 0
                            ? sizes.all().get(i / 4 % 2)
                            : i % 16 == 1 && !minimal.isEmpty()
                                    ? walks.steps().any(minimal)
                                    : anySize());
        }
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
            sample(anySize());
        }
    }

    void sample(SizedInstance size) {
        int start = walks.samples().size();
        var last = T.t("walk", () -> walks.walk(size, random.nextInt(MAX_LENGTH / 3, MAX_LENGTH)));
        var claims =
                problem.claims().stream()
                        .filter(it -> it.isRequired() && it.claim().isStateInvariant())
                        .map(it -> it.claim().type())
                        .toList();
        var test = claimTests.computeIfAbsent(last.bounds(), _ -> Samples.testOf(size, claims));
        for (int i = walks.samples().size() - 1; i >= start; i -= STATES_PER_CLAIM_TEST) {
            Work.QUERY_EVALUATION.charge(1);
            var state = table.decode(walks.samples().get(i));
            if (!T.t("claims", () -> test.test(state))) {
                onViolation.accept(size);
                throw new SearchFailedException(
                        "a claim is false in a random execution that ignores constraints, fault"
                                + " budgets and the order of packets, with "
                                + size.description());
            }
        }
    }

    /// Similar lemmas tend to fail near a state in which one has failed.
    void sampleNear(State state) {
        for (int i = 0; i < 30; i++) {
            walks.walk(state.earlier(Math.max(0, i - 10)), 20);
        }
    }

    /// Returns the default roles with more data; the same with more hosts; and all smaller bounds
    /// with values that no sample has.
    List<Scope> scopes() {
        return List.of(
                scope(sizes.deeper(), false),
                scope(sizes.wider(), false),
                scope(sizes.deeper(), true));
    }

    private Scope scope(SizedInstance size, boolean isOpen) {
        var bounds = table.datumOf(size.instance().bounds());
        var samples = Values.filter(walks.samples(), it -> it.bounds().equals(bounds));
        return new Scope(
                new ScopeDomains(problem.system(), size, table.sorts(), samples, isOpen),
                problem.system().layout().roles());
    }
}
