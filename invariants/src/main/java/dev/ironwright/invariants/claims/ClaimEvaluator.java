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

    private final Tables tables;
    private final ClaimType type;
    private final Constructor<? extends Claim> constructor;
    private final List<Integer> stateComponents;
    private final List<List<?>> domains;
    private final String methodName;

    /// The values of each component; state-dependent components have none.
    private final Object[][] constantDomains;

    private final EvaluationLog log = new EvaluationLog();
    private final LongAdder evaluationCount = new LongAdder();
    private final AtomicBoolean failed = new AtomicBoolean();
    private volatile @Nullable Consumer<Evaluation> onEvaluation;
    private volatile @Nullable Long deadline;

    /// One evaluation of a claim: the record, its witness candidates and the result.
    record Evaluation(Claim claim, List<?> candidates, boolean fails) {}

    private final Linearizability linearizability = new Linearizability();

    /// The number of evaluations in which each named premise was true.
    private volatile Map<String, LongAdder> premiseCounters = Map.of();

    public ClaimEvaluator(Tables tables, ClaimType type) {
        this(tables, type, domains(tables, type));
    }

    /// @param domains the values of each component that does not depend on the state
    public ClaimEvaluator(Tables tables, ClaimType type, List<List<?>> domains) {
        this.tables = tables;
        this.type = type;
        this.domains = List.copyOf(domains);
        constantDomains = domains.stream().map(List::toArray).toArray(Object[][]::new);
        constructor = Records.constructor(type.record());
        methodName = type.witness().isPresent() ? "witness" : "holds";
        stateComponents =
                IntStream.range(0, type.components().size())
                        .filter(i -> type.components().get(i) instanceof Component.OfState)
                        .boxed()
                        .toList();
    }

    private static List<List<?>> domains(Tables tables, ClaimType type) {
        return type.components().stream().<List<?>>map(it -> domain(tables, type, it)).toList();
    }

    private static List<?> domain(Tables tables, ClaimType type, Component component) {
        return switch (component) {
            case Component.TheBounds _ -> List.of(tables.instance().bounds());
            case Component.Values(var parameter) ->
                    tables.instance().domains().of(type.record(), parameter);
            case Component.OfState _ -> List.of();
        };
    }

    /// Returns the values of a component that does not depend on the state.
    public List<?> domain(int component) {
        return domains.get(component);
    }

    /// Registers a listener for every evaluation.
    void onEvaluation(Consumer<Evaluation> listener) {
        onEvaluation = listener;
    }

    public boolean hasListener() {
        return onEvaluation != null;
    }

    /// Sets the [System#nanoTime] at which evaluation is aborted, or null for no limit.
    public void setDeadline(@Nullable Long nanoTime) {
        deadline = nanoTime;
    }

    private void checkDeadline() {
        var deadlineNanos = deadline;
        if (deadlineNanos != null && System.nanoTime() - deadlineNanos > 0) {
            throw new SlowClaimException(type.name());
        }
    }

    public ClaimType type() {
        return type;
    }

    /// Returns the values of each component; state-dependent components have an empty list.
    public List<List<?>> domains() {
        return domains;
    }

    /// Returns the indices of the record components that depend on the state.
    public List<Integer> stateComponents() {
        return stateComponents;
    }

    /// Returns true if any evaluation so far has failed.
    public boolean failed() {
        return failed.get();
    }

    public long evaluations() {
        return evaluationCount.sum();
    }

    /// Returns the first tuple that violates the claim or, for a goal, satisfies it.
    ///
    /// @param values the values of each state-dependent component
    /// @param candidates the possible witnesses, if the claim is existential
    /// @throws SlowClaimException if the deadline passes
    public Optional<Claim> firstFailure(List<List<?>> values, List<?> candidates) {
        return Optional.ofNullable(firstFailure(ranges(values), candidates));
    }

    /// Like [#firstFailure(List, List)], but returns null if all tuples hold.
    ///
    /// @param ranges a result of [#newRanges], completed with the state-dependent values
    public @Nullable Claim firstFailure(Object[][] ranges, List<?> candidates) {
        var indexes = new int[ranges.length];
        var tuple = new Object[ranges.length];
        var watchdog = tables.invoker().watch();
        int count = 0;
        try {
            for (boolean hasTuple = firstTuple(ranges, tuple);
                    hasTuple;
                    hasTuple = nextTuple(ranges, indexes, tuple)) {
                checkDeadline();
                watchdog.enter(type.record(), methodName);
                var claim = construct(tuple);
                count++;
                boolean fails = failsOrThrowsModelError(claim, candidates);
                if (CacheAudit.ENABLED) {
                    log.add(tuple, repeatedClaim -> fails(repeatedClaim, candidates) == fails);
                }
                var listener = onEvaluation;
                if (listener != null) {
                    listener.accept(new Evaluation(claim, candidates, fails));
                }
                if (fails) {
                    failed.set(true);
                    return claim;
                }
            }
            return null;
        } finally {
            watchdog.leave();
            evaluationCount.add(count);
        }
    }

    /// Sets each element of `tuple` to the first value of its range. Returns false if any
    /// range is empty.
    private static boolean firstTuple(Object[][] ranges, Object[] tuple) {
        for (int i = 0; i < ranges.length; i++) {
            if (ranges[i].length == 0) {
                return false;
            }
            tuple[i] = ranges[i][0];
        }
        return true;
    }

    /// Advances `tuple` to the next combination of values from the ranges, in lexicographic
    /// order. Returns false if it was already the last combination.
    private static boolean nextTuple(Object[][] ranges, int[] indexes, Object[] tuple) {
        for (int i = ranges.length - 1; i >= 0; i--) {
            if (ranges[i].length > 1) {
                indexes[i] = indexes[i] + 1 == ranges[i].length ? 0 : indexes[i] + 1;
                tuple[i] = ranges[i][indexes[i]];
                if (indexes[i] != 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Reports every tuple that violates the claim.
    public void failures(
            List<List<?>> values, List<?> candidates, Consumer<FalseTuple> failureConsumer) {
        failures(ranges(values), candidates, failureConsumer);
    }

    public void failures(
            Object[][] ranges, List<?> candidates, Consumer<FalseTuple> failureConsumer) {
        var indexes = new int[ranges.length];
        var tuple = new Object[ranges.length];
        for (boolean hasTuple = firstTuple(ranges, tuple);
                hasTuple;
                hasTuple = nextTuple(ranges, indexes, tuple)) {
            var claim = instantiate(tuple);
            evaluationCount.increment();
            if (fails(claim, candidates)) {
                failureConsumer.accept(new FalseTuple(claim, candidates));
            }
        }
    }

    /// Returns the values of each component, with none for those that depend on the state.
    Object[][] newRanges() {
        var ranges = new Object[constantDomains.length][];
        System.arraycopy(constantDomains, 0, ranges, 0, ranges.length);
        return ranges;
    }

    private Object[][] ranges(List<List<?>> values) {
        var ranges = newRanges();
        for (int i = 0; i < values.size(); i++) {
            ranges[stateComponents.get(i)] = values.get(i).toArray();
        }
        return ranges;
    }

    /// Returns the number of evaluations in which each named premise was true.
    public Map<String, Long> premises() {
        var counts = new LinkedHashMap<String, Long>();
        premiseCounters.forEach((name, count) -> counts.put(name, count.sum()));
        return counts;
    }

    private LongAdder premiseCounter(String name) {
        var counter = premiseCounters.get(name);
        return counter != null ? counter : addPremiseCounter(name);
    }

    private synchronized LongAdder addPremiseCounter(String name) {
        var updatedCounters = new LinkedHashMap<>(premiseCounters);
        var count = updatedCounters.computeIfAbsent(name, _ -> new LongAdder());
        premiseCounters = updatedCounters;
        return count;
    }

    /// Instantiates a claim that has exactly one tuple.
    ///
    /// @param values the value of each state-dependent component
    public Claim instantiateOnlyTuple(List<List<?>> values) {
        return instantiate(onlyTuple(values));
    }

    /// Logs an evaluation of a claim that has exactly one tuple, for [#requireReproducible].
    ///
    /// @param hasSameResult repeats the evaluation, and compares the result with the first
    ///   one
    public void logEvaluation(List<List<?>> values, Predicate<Claim> hasSameResult) {
        log.add(onlyTuple(values), hasSameResult);
    }

    /// Repeats the evaluations so far, which are logged only if assertions are enabled.
    ///
    /// @throws MistakeException if a result differs, or there were too many to log
    void requireReproducible() {
        if (!log.isReproducible(this::instantiate)) {
            throw nondeterminismError();
        }
    }

    /// Returns the model error for a claim that has given different results for one tuple.
    public MistakeException nondeterminismError() {
        return new Mistake(
                        Mistake.Kind.UNSTABLE,
                        Mistake.Site.of(type.record()),
                        "a claim returned different results for the same values: " + type.name(),
                        "Make the claim deterministic: do not use clocks, randomness"
                                + " or static variables, and do not modify the state.")
                .asException();
    }

    private Object[] onlyTuple(List<List<?>> values) {
        var ranges = ranges(values);
        var tuple = new Object[ranges.length];
        Arrays.setAll(tuple, i -> ranges[i][0]);
        return tuple;
    }

    /// Runs a method of the claim, converting exceptions into model errors.
    public <T> T invoke(Claim claim, String methodName, Supplier<T> code) {
        return tables.invoker()
                .invoke(
                        type.record(),
                        methodName,
                        code,
                        thrown -> exceptionAsModelError(claim.toString(), methodName, thrown));
    }

    /// Instantiates the claim's record from one value per component.
    public Claim claim(List<?> tuple) {
        return instantiate(tuple.toArray());
    }

    private Claim instantiate(Object[] tuple) {
        var watchdog = tables.invoker().watch();
        watchdog.enter(type.record(), type.name());
        try {
            return construct(tuple);
        } finally {
            watchdog.leave();
        }
    }

    private Claim construct(Object[] tuple) {
        try {
            return Records.construct(constructor, tuple);
        } catch (MistakeException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            throw new MistakeException(
                    exceptionAsModelError(type.name() + Arrays.asList(tuple), type.name(), e), e);
        }
    }

    boolean fails(Claim claim, List<?> candidates) {
        var watchdog = tables.invoker().watch();
        watchdog.enter(type.record(), methodName);
        try {
            return failsOrThrowsModelError(claim, candidates);
        } finally {
            watchdog.leave();
        }
    }

    private boolean failsOrThrowsModelError(Claim claim, List<?> candidates) {
        try {
            return callPredicate(claim, candidates);
        } catch (MistakeException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            throw new MistakeException(exceptionAsModelError(claim.toString(), methodName, e), e);
        }
    }

    private boolean callPredicate(Claim claim, List<?> candidates) {
        return switch (claim) {
            case InParts c -> !allConjunctsHold(c.parts());
            case Linearizable c -> !linearizability.isLinearizable(c);
            case Invariant c -> !c.holds();
            case StepInvariant c -> !c.holds();
            case Constraint c -> !c.holds();
            case Final c -> !c.holds();
            case Reachable c -> c.holds();
            case StepConstraint _ ->
                    throw new IllegalStateException(
                            "a step constraint cannot be evaluated on a state");
            case Temporal _ ->
                    throw new IllegalStateException(
                            "a temporal claim requires the liveness checker");
            case Refinement<?> _ ->
                    throw new IllegalStateException(
                            "a refinement must be checked by RefinementTable");
            case Witnessed<?> c -> lacksWitness(c, candidates);
        };
    }

    /// Returns true if every conjunct holds, like [Conjunction#holds]. For a conjunct that is
    /// an implication, also counts how often its premise is true.
    private boolean allConjunctsHold(List<Part> conjuncts) {
        for (var conjunct : conjuncts) {
            boolean applies = conjunct.applies();
            if (conjunct.premise().isPresent()) {
                premiseCounter(conjunct.name()).add(applies ? 1 : 0);
            }
            if (applies && !conjunct.conclusion().getAsBoolean()) {
                return false;
            }
        }
        return true;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private boolean lacksWitness(Witnessed<?> claim, List<?> candidates) {
        Optional<?> witness = ((Witnessed) claim).witness(candidates);
        if (witness.isPresent() && !isAmong(candidates, witness.get())) {
            throw new Mistake(
                            Mistake.Kind.CLAIM_THREW,
                            Mistake.Site.of(type.record(), "witness"),
                            "claim %s returned the witness %s, which is not in the state"
                                    .formatted(claim, witness.get()),
                            "Return one of the candidates, not a new record.")
                    .asException();
        }
        return witness.isEmpty() || !((Witnessed) claim).accepts(witness.get());
    }

    /// Returns true if the witness is one of the candidates. Compares by identity first,
    /// which usually succeeds and reads no fields.
    @SuppressWarnings("ReferenceEquality")
    private static boolean isAmong(List<?> candidates, Object witness) {
        return candidates.stream().anyMatch(each -> each == witness)
                || candidates.contains(witness);
    }

    private Mistake exceptionAsModelError(String claim, String methodName, Throwable thrown) {
        int line = 0;
        for (var frame : thrown.getStackTrace()) {
            if (frame.getClassName().equals(type.record().getName())) {
                line = frame.getLineNumber();
                break;
            }
        }
        var site =
                new Mistake.Site(
                        type.record().getName(),
                        methodName,
                        line,
                        Optional.empty(),
                        Optional.empty());
        return new Mistake(
                Mistake.Kind.CLAIM_THREW,
                site,
                "a claim threw %s while evaluating %s: %s"
                        .formatted(thrown.getClass().getSimpleName(), claim, thrown.getMessage()),
                UsualCause.of(
                        thrown,
                        "Check for a case that the claim does not handle, such as an"
                                + " empty list."));
    }
}
