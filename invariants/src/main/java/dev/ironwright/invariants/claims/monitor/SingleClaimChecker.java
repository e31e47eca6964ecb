package dev.ironwright.invariants.claims.monitor;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.PreparedClaim;
import dev.ironwright.invariants.claims.UncachedClaimCheck;
import dev.ironwright.invariants.claims.refinement.AbstractionRegistry;
import dev.ironwright.invariants.claims.refinement.RefinementChecker;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/// Checks one claim at a time in sampled states, so that an exception in one hides no result of
/// another. This class is not thread-safe.
///
/// The claims share the encoding of a state, which takes longer than most claims. Invariants are not
/// cached, because a few states do not repay the index of a cache, which grows with the channels.
public final class SingleClaimChecker {
    private static final int MAX_RECENT_STATES = 64;

    private final Tables tables;
    private final StateVectorCodec codec;
    private final AbstractionRegistry abstractions;
    private final Map<String, UncachedClaimCheck> checksByClaim = new HashMap<>();
    private final Map<String, RefinementChecker> refinementsByClaim = new HashMap<>();
    private final IdentityHashMap<GlobalState, int[]> recentVectors = new IdentityHashMap<>();

    public SingleClaimChecker(Instance instance) {
        tables = new Tables(instance);
        codec = new StateVectorCodec(tables);
        abstractions = new AbstractionRegistry(tables);
    }

    /// Returns a tuple of a safety claim that the last state or the last step of a trace violates.
    /// For a trace without steps, a refinement must map the state to an initial one.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if the claim is malformed or throws
    public Optional<Claim> violation(ClaimType claim, Trace trace) {
        boolean hasSteps = !trace.transitions().isEmpty();
        var after = encode(trace.last());
        var before = hasSteps ? encode(trace.states().get(trace.length() - 2)) : after;
        if (claim.is(Refinement.class)) {
            var refinement =
                    refinementsByClaim.computeIfAbsent(
                            claim.name(), _ -> new RefinementChecker(tables, abstractions, claim));
            boolean holds =
                    hasSteps
                            ? refinement.allowsStep(Arrival.of(before, after))
                            : refinement.checkInitialState(after);
            return holds ? Optional.empty() : Optional.of(refinement.instantiateRefinement(after));
        }
        if (claim.is(Invariant.class) || claim.is(Witnessed.class)) {
            return failingTuple(claim, after, after);
        }
        return hasSteps && claim.is(StepInvariant.class)
                ? failingTuple(claim, before, after)
                : Optional.empty();
    }

    private Optional<Claim> failingTuple(ClaimType claim, int[] before, int[] after) {
        var check = checksByClaim.computeIfAbsent(claim.name(), _ -> newCheck(claim));
        if (check.holdsForAllBindings(before, after, tables)) {
            return Optional.empty();
        }
        // As in a search, a later tuple may still throw, and the first in printed order is
        // reported.
        var tuples = new ArrayList<Claim>();
        check.forEachFailure(before, after, it -> tuples.add(it.claim()));
        if (tuples.isEmpty()) {
            throw new ClaimEvaluator(tables, claim).nondeterminismError();
        }
        return tuples.stream().min(Comparator.comparing(Claim::toString));
    }

    private UncachedClaimCheck newCheck(ClaimType claim) {
        var parts = abstractions.observedParts();
        return new UncachedClaimCheck(
                tables, parts, PreparedClaim.of(new ClaimEvaluator(tables, claim), parts));
    }

    private int[] encode(GlobalState state) {
        if (recentVectors.size() > MAX_RECENT_STATES) {
            recentVectors.clear();
        }
        return recentVectors.computeIfAbsent(state, codec::encode);
    }
}
