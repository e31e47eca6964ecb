package dev.ironwright.explorer.search;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.partialorder.ClaimVisibility;
import dev.ironwright.explorer.partialorder.LocalGraph;
import dev.ironwright.explorer.symmetry.Symmetry;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Claim;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Evaluates a model's claims (invariants, constraints and reachability goals) on the states
/// and transitions of a search.
///
/// States are vectors of value ids, and claims are identified by their index in the model.
/// Implementations must be thread-safe.
public interface Monitor {

    /// Indicates that no claim is violated.
    int NONE = -1;

    /// A result of [#rightEvents].
    @SuppressWarnings("MutablePublicArray") // It is empty.
    long[] NO_EVENTS = {};

    /// Returns true if a new state satisfies every constraint, assuming that its predecessor
    /// does.
    boolean admits(Arrival newState);

    /// Returns false if [#admits] accepts every state.
    boolean constrains();

    /// Returns the indexes of the constraints.
    default List<Integer> constraints() {
        return List.of();
    }

    /// Returns the indexes of the claims that can be violated.
    default IntStream invariants() {
        return IntStream.empty();
    }

    /// Returns the index of the first claim that a new state violates, or [#NONE].
    ///
    /// @param newState a state whose predecessor violates no claim
    int violation(Arrival newState);

    /// Like [#violation], for a state whose predecessor was checked by this same monitor.
    default int nextViolation(Arrival newState) {
        return violation(newState);
    }

    /// Returns true if a new state, or the step to it, violates the given claim or constraint.
    ///
    /// @param claimIndex the claim's index
    /// @param newState a state whose predecessor satisfies the claim
    default boolean breaks(int claimIndex, Arrival newState) {
        boolean checksStepClaims = newState.before() != null && watchesSteps();
        return violation(newState) == claimIndex
                || checksStepClaims && stepViolation(newState) == claimIndex;
    }

    /// Returns true if [#stepViolation] must be called for every transition.
    boolean watchesSteps();

    /// Returns the index of the first claim that a transition violates, or [#NONE].
    int stepViolation(Arrival successor);

    /// Returns true if a stuttering step from this state is known to satisfy all step claims,
    /// so that [#changeViolation] may be used.
    ///
    /// @param stepContextId the [#stepContext] of the state
    default boolean allowsStuttering(int stepContextId, int[] state) {
        return false;
    }

    /// Like [#stepViolation], for a transition from a state for which [#allowsStuttering] is
    /// true.
    default int changeViolation(Arrival successor) {
        return stepViolation(successor);
    }

    /// Returns the visibility analysis for partial-order reduction, or empty if any step may be
    /// visible.
    default Optional<Function<LocalGraph, ClaimVisibility>> visibilityAnalysis() {
        return Optional.empty();
    }

    /// Returns an id for the parts of a state that step claims read, or [#NONE] if their
    /// results cannot be cached.
    default int stepContext(int[] state) {
        return NONE;
    }

    /// Returns the events that are cached as satisfying all step claims in this context. Event
    /// `e` has bit `e + 1`. The array must not be modified.
    default long[] rightEvents(int stepContextId) {
        return NO_EVENTS;
    }

    /// Returns true if [#direct] is supported.
    default boolean supportsDirect() {
        return false;
    }

    /// Returns true if, from now on, states can be in the form of
    /// [dev.ironwright.explorer.rows.PacketBits].
    default boolean supportsBits() {
        return false;
    }

    /// Returns a monitor of the same claims, for one worker whose states have temporary ids in
    /// some slots. It shares its goals and counters with this monitor.
    default Monitor direct(SlotValues slotValues) {
        throw new IllegalStateException("this monitor requires interned values");
    }

    /// Returns true if [#queries] and [#newMonitor] are supported, as searches over sets require.
    default boolean supportsQueries() {
        return false;
    }

    /// Returns the queries of each claim of a kind, in the order of the model's claims.
    default List<List<ClaimQuery>> queries(ClaimQuery.Kind claimKind) {
        throw new IllegalStateException("this monitor does not support searches over sets");
    }

    /// Returns a monitor of the same claims that shares nothing with this one.
    default Monitor newMonitor(Tables tables) {
        throw new IllegalStateException("this monitor does not support searches over sets");
    }

    /// Caches that the event satisfies all step claims in this context.
    default void right(int stepContextId, int eventId) {}

    /// Returns the goals that a new state satisfies, as a bit set indexed like [#goalNames].
    /// Goals reached earlier may be omitted.
    long goals(Arrival newState);

    List<String> goalNames();

    /// Returns true if a state satisfies a goal, even one that was reached earlier.
    ///
    /// @param goalIndex the goal's index in [#goalNames]
    default boolean meets(int goalIndex, Arrival newState) {
        return (goals(newState) >>> goalIndex & 1) != 0;
    }

    /// Returns true if traces to goals are the main result, and should be simplified.
    default boolean showsGoals() {
        return false;
    }

    /// Returns true if the protocol may terminate in this state, so that it is not a deadlock.
    boolean isFinal(int[] state);

    /// Called before a search that uses symmetry reduction.
    default void expect(Symmetry symmetry) {}

    /// Verifies that the claims evaluated since the last call are invariant under the symmetry.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if a claim is not symmetric
    default void checkSymmetry() {}

    /// Does the divisible part of [#checkSymmetry] in advance.
    ///
    /// @param allThreads runs a task on every thread, and waits for them
    default void checkSymmetryInParallel(Consumer<Runnable> allThreads) {}

    /// Returns the claim instantiated with the values that violate it.
    ///
    /// @param claimIndex the result of [#violation] or [#stepViolation]
    /// @param stateBefore the state before the last step; null for an initial state
    Claim failure(int claimIndex, int @Nullable [] stateBefore, int[] stateAfter);

    /// Returns the specification's behaviour along these states, if the violated claim is a
    /// refinement.
    Optional<AbstractRun> specificationTrace(int claimIndex, List<int[]> traceStates);

    /// Returns the number of tuples for which each claim was evaluated, by claim index.
    long[] tuples();

    /// Returns how often each premise of a claim was true, by claim index.
    default List<Map<String, Long>> premises() {
        return Collections.nCopies(tuples().length, Map.of());
    }
}
