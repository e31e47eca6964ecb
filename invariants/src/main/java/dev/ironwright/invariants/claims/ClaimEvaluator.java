package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.InParts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Part;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.protocols.model.UsualCause;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Evaluates a claim by instantiating its record for each combination of component values and
/// calling its predicate.
public final class ClaimEvaluator {

    private final Tables transitionTables;
    private final ClaimType claimType;
    private final Constructor<? extends Claim> constructor;
    private final List<Integer> stateComponentIndices;
    private final List<List<?>> domains;
    private final String predicateMethodName;
    private final boolean readsOrder;

    /// The values of each component; state-dependent components have none.
    private final Object[][] constantDomains;

    private final EvaluationLog evaluationLog = new EvaluationLog();
    private final LongAdder evaluationCount = new LongAdder();
    private final AtomicBoolean hasAnyFailure = new AtomicBoolean();
    private volatile @Nullable Consumer<ClaimEvaluation> evaluationListener;
    private volatile @Nullable Long abortAtNanos;

    /// One evaluation of a claim: the record, its witness candidates and the result.
    record ClaimEvaluation(Claim claim, List<?> witnessCandidates, boolean isFailure) {}

    private final LinearizabilityChecker linearizabilityChecker = new LinearizabilityChecker();

    /// The number of evaluations in which each named premise was true.
    private volatile Map<String, LongAdder> premiseCounters = Map.of();

    public ClaimEvaluator(Tables transitionTables, ClaimType claimType) {
        this(transitionTables, claimType, domains(transitionTables, claimType));
    }

    /// @param domains the values of each component that does not depend on the state
    public ClaimEvaluator(Tables transitionTables, ClaimType claimType, List<List<?>> domains) {
        this.transitionTables = transitionTables;
        this.claimType = claimType;
        this.domains = List.copyOf(domains);
        constantDomains = domains.stream().map(List::toArray).toArray(Object[][]::new);
        constructor = Records.constructor(claimType.record());
        readsOrder = claimType.readsOrder();
        predicateMethodName = claimType.witness().isPresent() ? "witness" : "holds";
        stateComponentIndices =
                IntStream.range(0, claimType.components().size())
                        .filter(i -> claimType.components().get(i) instanceof Component.OfState)
                        .boxed()
                        .toList();
    }

    private static List<List<?>> domains(Tables transitionTables, ClaimType claimType) {
        return claimType.components().stream()
                .<List<?>>map(it -> domain(transitionTables, claimType, it))
                .toList();
    }

    private static List<?> domain(
            Tables transitionTables, ClaimType claimType, Component component) {
        return switch (component) {
            case Component.TheBounds _ -> List.of(transitionTables.instance().bounds());
            case Component.Values(var parameter) ->
                    transitionTables.instance().domains().of(claimType.record(), parameter);
            case Component.OfState _ -> List.of();
        };
    }

    /// Returns the values of a component that does not depend on the state.
    public List<?> domain(int componentIndex) {
        return domains.get(componentIndex);
    }

    /// Registers a listener for every evaluation.
    void setEvaluationListener(Consumer<ClaimEvaluation> listener) {
        evaluationListener = listener;
    }

    public boolean hasListener() {
        return evaluationListener != null;
    }

    /// Sets the [System#nanoTime] at which evaluation is aborted, or null for no limit.
    public void setDeadline(@Nullable Long nanoTime) {
        abortAtNanos = nanoTime;
    }

    private void checkDeadline() {
        var deadlineNanos = abortAtNanos;
        if (deadlineNanos != null && System.nanoTime() - deadlineNanos > 0) {
            throw new SlowClaimException(claimType.name());
        }
    }

    public ClaimType claimType() {
        return claimType;
    }

    /// Returns the values of each component; state-dependent components have an empty list.
    public List<List<?>> domains() {
        return domains;
    }

    /// Returns the indices of the record components that depend on the state.
    public List<Integer> stateComponentIndices() {
        return stateComponentIndices;
    }

    /// Returns true if any evaluation so far has failed.
    public boolean hasAnyFailure() {
        return hasAnyFailure.get();
    }

    public long evaluationCount() {
        return evaluationCount.sum();
    }

    /// Returns the first tuple that violates the claim or, for a goal, satisfies it.
    ///
    /// @param stateDependentValues the values of each state-dependent component
    /// @param witnessCandidates the possible witnesses, if the claim is existential
    /// @throws SlowClaimException if the deadline passes
    public Optional<Claim> firstFailure(
            List<List<?>> stateDependentValues, List<?> witnessCandidates) {
        return Optional.ofNullable(
                firstFailure(valuesByComponent(stateDependentValues), witnessCandidates));
    }

    /// Like [#firstFailure(List, List)], but returns null if all tuples hold.
    ///
    /// @param observedValues a result of [#newValuesByComponent], completed with the
    ///     state-dependent values
    public @Nullable Claim firstFailure(Object[][] observedValues, List<?> witnessCandidates) {
        var valuesByComponent = rangesOf(observedValues);
        var valueIndices = new int[valuesByComponent.length];
        var binding = new Object[valuesByComponent.length];
        var watchdog = transitionTables.invoker().watch();
        int evaluatedCount = 0;
        try {
            for (boolean hasBinding = setFirstBinding(valuesByComponent, binding);
                    hasBinding;
                    hasBinding = advanceBinding(valuesByComponent, valueIndices, binding)) {
                checkDeadline();
                watchdog.enter(claimType.record(), predicateMethodName);
                var claim = constructClaim(binding);
                evaluatedCount++;
                boolean isFailure = failsOrThrowsModelError(claim, witnessCandidates);
                if (CacheAudit.ENABLED) {
                    evaluationLog.add(
                            binding,
                            repeatedClaim ->
                                    evaluatesToFailure(repeatedClaim, witnessCandidates)
                                            == isFailure);
                }
                var listener = evaluationListener;
                if (listener != null) {
                    listener.accept(new ClaimEvaluation(claim, witnessCandidates, isFailure));
                }
                if (isFailure) {
                    hasAnyFailure.set(true);
                    return claim;
                }
            }
            return null;
        } finally {
            watchdog.leave();
            evaluationCount.add(evaluatedCount);
        }
    }

    /// Returns the number of tuples that these values give.
    public long tupleCount(List<List<?>> stateDependentValues) {
        long count = 1;
        for (var range : rangesOf(valuesByComponent(stateDependentValues))) {
            count *= range.length;
        }
        return count;
    }

    private Object[][] rangesOf(Object[][] observedValues) {
        return readsOrder ? QueuedRanges.of(claimType, observedValues) : observedValues;
    }

    /// Sets each element of `binding` to the first value of its range. Returns false if any
    /// range is empty.
    private static boolean setFirstBinding(Object[][] valuesByComponent, Object[] binding) {
        for (int i = 0; i < valuesByComponent.length; i++) {
            if (valuesByComponent[i].length == 0) {
                return false;
            }
            binding[i] = valuesByComponent[i][0];
        }
        return true;
    }

    /// Advances `binding` to the next combination of values from the ranges, in lexicographic
    /// order. Returns false if it was already the last combination.
    private static boolean advanceBinding(
            Object[][] valuesByComponent, int[] valueIndices, Object[] binding) {
        for (int i = valuesByComponent.length - 1; i >= 0; i--) {
            if (valuesByComponent[i].length > 1) {
                valueIndices[i] =
                        valueIndices[i] + 1 == valuesByComponent[i].length
                                ? 0
                                : valueIndices[i] + 1;
                binding[i] = valuesByComponent[i][valueIndices[i]];
                if (valueIndices[i] != 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Reports every tuple that violates the claim.
    public void forEachFailure(
            List<List<?>> stateDependentValues,
            List<?> witnessCandidates,
            Consumer<FailingBinding> failureConsumer) {
        forEachFailure(valuesByComponent(stateDependentValues), witnessCandidates, failureConsumer);
    }

    public void forEachFailure(
            Object[][] observedValues,
            List<?> witnessCandidates,
            Consumer<FailingBinding> failureConsumer) {
        var valuesByComponent = rangesOf(observedValues);
        var valueIndices = new int[valuesByComponent.length];
        var binding = new Object[valuesByComponent.length];
        for (boolean hasBinding = setFirstBinding(valuesByComponent, binding);
                hasBinding;
                hasBinding = advanceBinding(valuesByComponent, valueIndices, binding)) {
            var claim = instantiate(binding);
            evaluationCount.increment();
            if (evaluatesToFailure(claim, witnessCandidates)) {
                failureConsumer.accept(new FailingBinding(claim, witnessCandidates));
            }
        }
    }

    /// Returns the values of each component, with none for those that depend on the state.
    Object[][] newValuesByComponent() {
        var valuesByComponent = new Object[constantDomains.length][];
        System.arraycopy(constantDomains, 0, valuesByComponent, 0, valuesByComponent.length);
        return valuesByComponent;
    }

    private Object[][] valuesByComponent(List<List<?>> stateDependentValues) {
        var valuesByComponent = newValuesByComponent();
        for (int i = 0; i < stateDependentValues.size(); i++) {
            valuesByComponent[stateComponentIndices.get(i)] = stateDependentValues.get(i).toArray();
        }
        return valuesByComponent;
    }

    /// Returns the number of evaluations in which each named premise was true.
    public Map<String, Long> premiseTrueCounts() {
        var countsByPremise = new LinkedHashMap<String, Long>();
        premiseCounters.forEach(
                (premiseName, counter) -> countsByPremise.put(premiseName, counter.sum()));
        return countsByPremise;
    }

    private LongAdder premiseCounter(String premiseName) {
        var counter = premiseCounters.get(premiseName);
        return counter != null ? counter : addPremiseCounter(premiseName);
    }

    private synchronized LongAdder addPremiseCounter(String premiseName) {
        var updatedCounters = new LinkedHashMap<>(premiseCounters);
        var counter = updatedCounters.computeIfAbsent(premiseName, _ -> new LongAdder());
        premiseCounters = updatedCounters;
        return counter;
    }

    /// Instantiates a claim that has exactly one tuple.
    ///
    /// @param stateDependentValues the value of each state-dependent component
    public Claim instantiateOnlyBinding(List<List<?>> stateDependentValues) {
        return instantiate(onlyBinding(stateDependentValues));
    }

    /// Logs an evaluation of a claim that has exactly one tuple, for [#requireReproducible].
    ///
    /// @param hasSameResult repeats the evaluation, and compares the result with the first
    ///   one
    public void logEvaluation(List<List<?>> stateDependentValues, Predicate<Claim> hasSameResult) {
        evaluationLog.add(onlyBinding(stateDependentValues), hasSameResult);
    }

    /// Repeats the evaluations so far, which are logged only if assertions are enabled.
    ///
    /// @throws MistakeException if a result differs, or there were too many to log
    void requireReproducible() {
        if (!evaluationLog.isReproducible(this::instantiate)) {
            throw nondeterminismError();
        }
    }

    /// Returns the model error for a claim that has given different results for one tuple.
    public MistakeException nondeterminismError() {
        return new Mistake(
                        Mistake.Kind.UNSTABLE,
                        Mistake.Site.of(claimType.record()),
                        "a claim returned different results for the same values: "
                                + claimType.name(),
                        "Make the claim deterministic: do not use clocks, randomness"
                                + " or static variables, and do not modify the state.")
                .asException();
    }

    private Object[] onlyBinding(List<List<?>> stateDependentValues) {
        var valuesByComponent = valuesByComponent(stateDependentValues);
        var binding = new Object[valuesByComponent.length];
        Arrays.setAll(binding, i -> valuesByComponent[i][0]);
        return binding;
    }

    /// Runs a method of the claim, converting exceptions into model errors.
    public <T> T invokeClaimMethod(Claim claim, String methodName, Supplier<T> claimCode) {
        return transitionTables
                .invoker()
                .invoke(
                        claimType.record(),
                        methodName,
                        claimCode,
                        exception ->
                                exceptionAsModelError(claim.toString(), methodName, exception));
    }

    /// Instantiates the claim's record from one value per component.
    public Claim instantiateClaim(List<?> binding) {
        return instantiate(binding.toArray());
    }

    private Claim instantiate(Object[] binding) {
        var watchdog = transitionTables.invoker().watch();
        watchdog.enter(claimType.record(), claimType.name());
        try {
            return constructClaim(binding);
        } finally {
            watchdog.leave();
        }
    }

    private Claim constructClaim(Object[] binding) {
        try {
            return Records.construct(constructor, binding);
        } catch (MistakeException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            throw new MistakeException(
                    exceptionAsModelError(
                            claimType.name() + Arrays.asList(binding), claimType.name(), e),
                    e);
        }
    }

    boolean evaluatesToFailure(Claim claim, List<?> witnessCandidates) {
        var watchdog = transitionTables.invoker().watch();
        watchdog.enter(claimType.record(), predicateMethodName);
        try {
            return failsOrThrowsModelError(claim, witnessCandidates);
        } finally {
            watchdog.leave();
        }
    }

    private boolean failsOrThrowsModelError(Claim claim, List<?> witnessCandidates) {
        try {
            return callPredicate(claim, witnessCandidates);
        } catch (MistakeException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            throw new MistakeException(
                    exceptionAsModelError(claim.toString(), predicateMethodName, e), e);
        }
    }

    private boolean callPredicate(Claim claim, List<?> witnessCandidates) {
        return switch (claim) {
            case InParts typedClaim -> !allConjunctsHold(typedClaim.parts());
            case Linearizable typedClaim -> !linearizabilityChecker.isLinearizable(typedClaim);
            case Invariant typedClaim -> !typedClaim.holds();
            case StepInvariant typedClaim -> !typedClaim.holds();
            case Constraint typedClaim -> !typedClaim.holds();
            case Final typedClaim -> !typedClaim.holds();
            case Reachable typedClaim -> typedClaim.holds();
            case StepConstraint _ ->
                    throw new IllegalStateException(
                            "a step constraint cannot be evaluated on a state");
            case Temporal _ ->
                    throw new IllegalStateException(
                            "a temporal claim requires the liveness checker");
            case Refinement<?> _ ->
                    throw new IllegalStateException(
                            "a refinement must be checked by RefinementChecker");
            case Witnessed<?> typedClaim -> lacksWitness(typedClaim, witnessCandidates);
        };
    }

    /// Returns true if every conjunct holds, like [Conjunction#holds]. For a conjunct that is
    /// an implication, also counts how often its premise is true.
    private boolean allConjunctsHold(List<Part> conjuncts) {
        for (var conjunct : conjuncts) {
            boolean premiseHolds = conjunct.applies();
            if (conjunct.premise().isPresent()) {
                premiseCounter(conjunct.name()).add(premiseHolds ? 1 : 0);
            }
            if (premiseHolds && !conjunct.conclusion().getAsBoolean()) {
                return false;
            }
        }
        return true;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private boolean lacksWitness(Witnessed<?> claim, List<?> witnessCandidates) {
        Optional<?> witness = ((Witnessed) claim).witness(witnessCandidates);
        if (witness.isPresent() && !isAmong(witnessCandidates, witness.get())) {
            throw new Mistake(
                            Mistake.Kind.CLAIM_THREW,
                            Mistake.Site.of(claimType.record(), "witness"),
                            "claim %s returned the witness %s, which is not in the state"
                                    .formatted(claim, witness.get()),
                            "Return one of the candidates, not a new record.")
                    .asException();
        }
        return witness.isEmpty() || !((Witnessed) claim).accepts(witness.get());
    }

    /// Returns true if `witnessCandidates` contains `witness`. Compares by identity first,
    /// which usually succeeds and avoids the field reads of `equals`.
    @SuppressWarnings("ReferenceEquality")
    private static boolean isAmong(List<?> witnessCandidates, Object witness) {
        return witnessCandidates.stream().anyMatch(candidate -> candidate == witness)
                || witnessCandidates.contains(witness);
    }

    private Mistake exceptionAsModelError(
            String claimText, String methodName, Throwable exception) {
        int lineNumber = 0;
        for (var frame : exception.getStackTrace()) {
            if (frame.getClassName().equals(claimType.record().getName())) {
                lineNumber = frame.getLineNumber();
                break;
            }
        }
        var errorSite =
                new Mistake.Site(
                        claimType.record().getName(),
                        methodName,
                        lineNumber,
                        Optional.empty(),
                        Optional.empty());
        return new Mistake(
                Mistake.Kind.CLAIM_THREW,
                errorSite,
                "a claim threw %s while evaluating %s: %s"
                        .formatted(
                                exception.getClass().getSimpleName(),
                                claimText,
                                exception.getMessage()),
                UsualCause.of(
                        exception,
                        "Check for a case that the claim does not handle, such as an"
                                + " empty list."));
    }
}
