package dev.ironwright.prover.validation;

import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.internal.simulation.RandomSteps;
import dev.ironwright.explorer.tables.NoCrashOutcomeException;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.FixedTuples;
import dev.ironwright.invariants.claims.monitor.SingleClaimChecker;
import dev.ironwright.protocols.AssumedBound;
import dev.ironwright.protocols.Assumption;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Capacity;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.StepLimit;
import dev.ironwright.protocols.model.UsualCause;
import dev.ironwright.prover.system.EnvironmentSteps;
import dev.ironwright.prover.value.Translation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Runs the compiled model at fixed bounds, through the explorer's own transition tables.
///
/// The instance is relaxed as the translation relaxes it: it has no constraints, capacities or
/// `where` conditions. Partitions are replaced by drops, and every
/// step resets the environment, which restarts a crashed host and restores the fault budgets.
final class StateSampler {
    private static final Set<Mistake.Kind> STEP_FAILURES =
            Set.of(Mistake.Kind.STEP_THREW, Mistake.Kind.NO_SUCH_HOST);

    private static final int CHOOSING_HOSTS = 3;

    /// A step, whose resulting state is decoded on demand.
    record Transition(Step step, Supplier<GlobalState> successor) {

        String stepName() {
            return EnvironmentSteps.stepNameOf(step);
        }

        Trace traceFrom(GlobalState state) {
            return new Trace(state, List.of(new Trace.Transition(step, successor.get())));
        }
    }

    /// Thrown where a step or a claim overflows an integer or a range, which a proof does not cover.
    static final class OverflowException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final Instance instance;
    private final Tables tables;
    private final StateVectorCodec codec;
    private final RandomSteps steps;
    private final Supplier<SingleClaimChecker> claimChecker =
            Suppliers.memoize(() -> new SingleClaimChecker(withClaims(List.of())));
    private final Random random = new Random(1);
    private final List<GlobalState> initialStates;
    private final List<GlobalState> reachedStates = new ArrayList<>();

    /// The first state of each walk, and each step that it took.
    private final List<Trace> walkedSteps = new ArrayList<>();

    private Optional<Mistake> firstStepError = Optional.empty();

    private final boolean keepsEnvironment;
    private final List<StepLimit> stepConstraints;

    StateSampler(Instance declaredInstance, int walkCount, int walkLength) {
        this(declaredInstance, false, walkCount, walkLength);
    }

    /// Creates a sampler.
    ///
    /// @param keepsEnvironment whether faults last and spend their budgets,
    ///     and assumed step constraints apply
    StateSampler(
            Instance declaredInstance, boolean keepsEnvironment, int walkCount, int walkLength) {
        this.keepsEnvironment = keepsEnvironment;
        stepConstraints =
                Values.filter(
                        declaredInstance.model().limits(),
                        it ->
                                keepsEnvironment
                                        && AssumedBound.reasonFor(
                                                        declaredInstance.setup(), it.record())
                                                .isPresent());
        instance = relax(declaredInstance, keepsEnvironment);
        tables = new Tables(withClaims(List.of()));
        codec = new StateVectorCodec(tables);
        steps = new RandomSteps(tables);
        initialStates = Values.map(tables.initial(), codec::decode);
        for (int i = 0; i < walkCount; i++) {
            walk(walkLength);
        }
    }

    private static Instance relax(Instance instance, boolean keepsEnvironment) {
        var setup = instance.setup();
        var assumptions =
                Values.filter(
                        setup.assumptions(),
                        assumption ->
                                !(assumption instanceof Capacity
                                        || assumption instanceof Setup.PairAgreement
                                        || assumption instanceof Setup.Symmetry
                                        || assumption instanceof AssumedBound));
        var relaxedSetup =
                new Setup(
                        Values.<Setup.Role<?>, Setup.Role<?>>map(
                                setup.roles(), StateSampler::withFewInitialStates),
                        setup.network(),
                        setup.shared(),
                        setup.ghost(),
                        List.of(),
                        keepsEnvironment
                                ? assumptions
                                : Values.map(
                                        assumptions, it -> withoutPartitions(it, setup.network())));
        return withSetup(instance, relaxedSetup);
    }

    private static Instance withSetup(Instance instance, Setup setup) {
        return new Instance(
                instance.model(),
                instance.bounds(),
                setup,
                instance.hosts(),
                instance.actions(),
                instance.domains());
    }

    /// Returns an instance whose network delivers packets in any order.
    static Instance withoutOrder(Instance instance) {
        var setup = instance.setup();
        if (!setup.network().ordered()) {
            return instance;
        }
        var network = setup.network().loses() ? Network.UNORDERED_LOSSY : Network.UNORDERED;
        return withSetup(
                instance,
                new Setup(
                        setup.roles(),
                        network,
                        setup.shared(),
                        setup.ghost(),
                        List.of(),
                        setup.assumptions()));
    }

    /// Lets only the first hosts choose, because the number of initial states grows exponentially.
    private static <H> Setup.Role<H> withFewInitialStates(Setup.Role<H> role) {
        return new Setup.Role<>(
                role.state(),
                role.hosts(),
                at -> {
                    var outcome = role.start().apply(at);
                    return at.index() >= CHOOSING_HOSTS
                                    && outcome instanceof Outcome.OneOf<H>(var moves)
                                    && !moves.isEmpty()
                            ? moves.get(at.index() % moves.size())
                            : outcome;
                });
    }

    private static Assumption withoutPartitions(Assumption assumption, Network network) {
        return assumption instanceof Faults faults
                ? new Faults(
                                faults.crashes(),
                                network == Network.CONNECTIONS
                                        ? 0
                                        : Math.max(faults.drops(), faults.partitions()),
                                faults.duplicates(),
                                0,
                                faults.clocks())
                        .resets(faults.resets())
                : assumption;
    }

    private GlobalState withInitialEnvironment(GlobalState state) {
        if (keepsEnvironment) {
            return state;
        }
        return new GlobalState(
                state.hosts(),
                state.network(),
                state.shared(),
                state.ghost(),
                calmEnvironmentOf(state));
    }

    /// Returns the initial environment, with the clocks of a state.
    private Optional<Environment> calmEnvironmentOf(GlobalState state) {
        return initialStates
                .getFirst()
                .environment()
                .map(it ->
                        new Environment(
                                it.left(),
                                it.down(),
                                it.groups(),
                                state.environment().orElse(it).clocks()));
    }

    /// Completes a state with the parts that the translation omits, and sorts its packets.
    ///
    /// @throws IllegalArgumentException if the state does not belong to the instance
    GlobalState normalize(GlobalState state) {
        return codec.decode(codec.encode(completed(state)));
    }

    GlobalState completed(GlobalState state) {
        var initial = initialStates.getFirst();
        return new GlobalState(
                state.hosts(),
                state.network(),
                state.shared().or(initial::shared),
                initial.ghost().map(all -> withOmittedGhosts(state, all)),
                calmEnvironmentOf(state));
    }

    /// Completes the ghosts of a state with the initial values of those that a proof omits.
    private static Object withOmittedGhosts(GlobalState state, Object initial) {
        var known = state.ghost().map(Ghosts::in).orElse(List.of());
        if (known.size() == Ghosts.in(initial).size()) {
            return state.ghost().orElseThrow();
        }
        return Ghosts.map(
                initial,
                initial,
                (first, _) ->
                        known.stream()
                                .filter(first.getClass()::isInstance)
                                .findFirst()
                                .orElse(first));
    }

    private Instance withClaims(List<ClaimType> claims) {
        var model = instance.model();
        var reducedModel =
                new Model(
                        model.type(),
                        model.bounds(),
                        model.actions(),
                        claims,
                        stepConstraints,
                        List.of(),
                        model.protocol());
        return new Instance(
                reducedModel,
                instance.bounds(),
                instance.setup(),
                instance.hosts(),
                instance.actions(),
                instance.domains());
    }

    /// Chooses each action with equal probability, so that rare ones are taken too.
    private void walk(int length) {
        var state = choose(initialStates);
        walkedSteps.add(new Trace(state, List.of()));
        for (int i = 0; i < length; i++) {
            Translation.checkDeadline();
            reachedStates.add(state);
            var transition = chooseChangeFrom(state).orElse(null);
            if (transition == null) {
                return;
            }
            walkedSteps.add(transition.traceFrom(state));
            state = transition.successor.get();
        }
    }

    private Optional<Transition> chooseChangeFrom(GlobalState state) {
        try {
            return steps.take(codec.encode(state), this::chooseByName).map(this::transitionTo);
        } catch (MistakeException e) {
            if (!UsualCause.isOverflow(e.mistake())) {
                requireStepFailure(e);
                firstStepError = firstStepError.or(() -> Optional.of(e.mistake()));
            }
            return Optional.empty();
        }
    }

    private int chooseByName(List<Step> candidates) {
        var indexesByName = new TreeMap<String, List<Integer>>();
        for (int i = 0; i < candidates.size(); i++) {
            var name = EnvironmentSteps.stepNameOf(candidates.get(i));
            indexesByName.computeIfAbsent(name, _ -> new ArrayList<>()).add(i);
        }
        return choose(choose(List.copyOf(indexesByName.values())));
    }

    /// Returns an error of a step or a claim in a reached state, other than an overflow.
    Optional<Mistake> firstError(List<ClaimType> claims) {
        return firstStepError.or(() ->
                walkedSteps.stream()
                        .distinct()
                        .flatMap(step ->
                                claims.stream().flatMap(claim -> errorOf(claim, step).stream()))
                        .findFirst());
    }

    /// Returns the exception of a claim at the end of a trace, unless it is an overflow.
    Optional<Mistake> errorOf(ClaimType claim, Trace trace) {
        Translation.checkDeadline();
        try {
            var _ = violationOrThrow(claim, trace);
            return Optional.empty();
        } catch (MistakeException e) {
            return Optional.of(e.mistake()).filter(SampledError::isCodeFailure);
        }
    }

    <T> T choose(List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }

    List<GlobalState> reachedStates() {
        return reachedStates;
    }

    /// Combines parts of reached states, so that claims are also false and steps also throw.
    GlobalState mixedState() {
        var baseState = choose(reachedStates);
        Supplier<GlobalState> source =
                () -> random.nextInt(3) == 0 ? choose(reachedStates) : baseState;
        var packets = Stream.concat(baseState.network().stream(), source.get().network().stream());
        return new GlobalState(
                IntStream.range(0, baseState.hosts().size())
                        .<At<?>>mapToObj(i -> source.get().hosts().get(i))
                        .toList(),
                (instance.setup().network().consumes() ? packets : packets.distinct())
                        .filter(_ -> random.nextInt(5) > 0)
                        .toList(),
                source.get().shared(),
                source.get().ghost(),
                baseState.environment());
    }

    /// Returns a reached state in which a packet may be missing, repeated or at another position.
    /// Lemmas about the order of packets are too tight to hold in a [#mixedState].
    GlobalState reorderedState() {
        var state = choose(reachedStates);
        var packets = new ArrayList<>(state.network());
        if (!packets.isEmpty()) {
            var packet = choose(packets);
            if (random.nextBoolean()) {
                packets.remove(packet);
            }
            if (random.nextBoolean()) {
                packets.add(random.nextInt(packets.size() + 1), packet);
            }
        }
        return new GlobalState(
                state.hosts(), packets, state.shared(), state.ghost(), state.environment());
    }

    /// Returns all transitions from a state, or empty if a step fails.
    Optional<List<Transition>> transitionsFrom(GlobalState state) {
        return transitionsFrom(codec.encode(state), true);
    }

    private Optional<List<Transition>> transitionsFrom(
            int[] stateVector, boolean includesSelfLoops) {
        try {
            return Optional.of(transitionsOrThrow(stateVector, includesSelfLoops));
        } catch (MistakeException e) {
            rejectOverflow(e);
            requireStepFailure(e);
            return Optional.empty();
        }
    }

    /// Returns the exception of a step from a state, unless it is an overflow.
    Optional<Mistake> errorOfStepsFrom(GlobalState state) {
        try {
            var _ = transitionsOrThrow(state);
            return Optional.empty();
        } catch (MistakeException e) {
            return Optional.of(e.mistake()).filter(SampledError::isCodeFailure);
        }
    }

    private static void requireStepFailure(MistakeException exception) {
        var error = exception.mistake();
        if (!STEP_FAILURES.contains(error.kind())
                && !(exception.getCause() instanceof NoCrashOutcomeException)) {
            throw exception;
        }
    }

    /// Returns all transitions from a state.
    ///
    /// @throws MistakeException if a step fails
    List<Transition> transitionsOrThrow(GlobalState state) {
        return transitionsOrThrow(codec.encode(state), true);
    }

    private List<Transition> transitionsOrThrow(int[] stateVector, boolean includesSelfLoops) {
        var successors =
                includesSelfLoops ? steps.successorsOf(stateVector) : steps.changesOf(stateVector);
        return Values.map(successors, this::transitionTo);
    }

    private Transition transitionTo(RandomSteps.Successor successor) {
        return new Transition(
                successor.step(),
                Suppliers.memoize(() -> withInitialEnvironment(codec.decode(successor.state()))));
    }

    private static void rejectOverflow(MistakeException exception) {
        if (UsualCause.isOverflow(exception.mistake()) || isRangeTooLarge(exception)) {
            throw new OverflowException();
        }
    }

    /// [Values#range] fails only for a list that is too long to build, which is a limit of the
    /// checker and no error of the model.
    private static boolean isRangeTooLarge(MistakeException exception) {
        return Arrays.stream(Throwables.getRootCause(exception).getStackTrace())
                .limit(1)
                .anyMatch(it ->
                        it.getClassName().equals(Values.class.getName())
                                && it.getMethodName().equals("range"));
    }

    /// Returns the transitions that change a state, or empty if a step fails.
    Optional<List<Transition>> changesFrom(GlobalState state) {
        return transitionsFrom(codec.encode(state), false);
    }

    /// Returns a function for each tuple of a liveness claim, which gives the claim's record in a state.
    List<Function<GlobalState, Claim>> tuplesOf(ClaimType claim) {
        // Encoding a state takes longer than building a tuple, and all tuples share it.
        var vectors = new IdentityHashMap<GlobalState, int[]>();
        return Values.map(
                new FixedTuples(tables).of(claim, () -> (_, _) -> 0),
                tuple -> state -> tuple.at(vectors.computeIfAbsent(state, codec::encode)));
    }

    /// Returns whether a claim holds at the end of a trace. A claim that throws does not hold.
    boolean satisfies(ClaimType claim, Trace trace) {
        try {
            return violationOrThrow(claim, trace).isEmpty();
        } catch (MistakeException e) {
            rejectOverflow(e);
            return false;
        }
    }

    /// Returns an instance of a claim that is false at the end of a trace.
    ///
    /// @throws MistakeException if the claim fails
    Optional<Claim> violationOrThrow(ClaimType claim, Trace trace) {
        if (!instance.model().claims().contains(claim)) {
            return Optional.empty(); // The bounds disable it.
        }
        return claimChecker.get().violation(claim, trace);
    }
}
