package dev.ironwright.invariants.conform;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.StateClaims.Violation;
import dev.ironwright.invariants.conform.ClaimInputs.Transition;
import dev.ironwright.invariants.conform.ClaimInputs.Variables;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Checks the safety claims on every replayed step, and records those that it has to give up.
final class ReplayedClaims {

    /// The work that each step adds to a claim's limit, so that a claim whose cost does not grow
    /// is checked in a log of any length.
    private static final long WORK_PER_STEP = 1000;

    private final UndoLog undoLog;
    private final long workLimit;
    private final OutsideInputs outsideInputs;
    private final UncheckableClaims uncheckable;
    private final Tables tables;

    /// The invariants and then the claims about steps, each in the order of their names.
    private final List<ClaimType> claims;

    /// The claims that are not evaluated. Backtracking resumes those that a step has stopped.
    private final Map<String, SkipReason> stopped;

    private final Map<String, IncrementalClaim> evaluators = new HashMap<>();
    private final Map<String, ReplayedRefinement> refinements = new HashMap<>();
    private final Map<String, Long> workByClaim = new HashMap<>();
    private Optional<Transition> lastChecked = Optional.empty();
    private @Nullable ClaimInputs inputs;
    private long checkCount;
    private boolean hasEvictedPacket;

    /// The state before a step.
    ///
    /// @param wholeState present while a refinement needs it
    record Before(Variables variables, Optional<GlobalState> wholeState) {}

    /// @param workLimit see [LogReplayer.Effort#claimLimit]
    ReplayedClaims(
            Instance instance,
            Set<HostId> loggedHosts,
            long workLimit,
            OutsideInputs outsideInputs,
            UndoLog undoLog) {
        this.undoLog = undoLog;
        this.workLimit = workLimit;
        this.outsideInputs = outsideInputs;
        tables = new Tables(instance);
        uncheckable = new UncheckableClaims(instance, loggedHosts);
        stopped = uncheckable.unevaluable();
        claims =
                instance.model().claims().stream()
                        .filter(it -> UncheckableClaims.isSafetyClaim(it) && isActive(it))
                        .sorted(Comparator.comparing(UncheckableClaims::isStepClaim))
                        .toList();
    }

    private boolean isActive(ClaimType claim) {
        return !stopped.containsKey(claim.name());
    }

    /// Returns the claims that are evaluated in the initial state.
    List<String> claimNames() {
        return claims.stream().map(ClaimType::name).toList();
    }

    /// Returns the reason for each claim that is not completely checked, by name.
    Map<String, SkipReason> skipReasons() {
        var reasons = new TreeMap<>(stopped);
        for (var claim : claims) {
            if (hasEvictedPacket && UncheckableClaims.readsPackets(claim)) {
                reasons.putIfAbsent(claim.name(), SkipReason.DISCARDED_PACKETS);
            }
            uncheckable.whyIncomplete(claim).ifPresent(it -> reasons.putIfAbsent(claim.name(), it));
        }
        return reasons;
    }

    /// Gives up the claims about ghost variables, which a restart cannot roll back.
    void recordUndoneSteps() {
        for (var claim : claims) {
            if (isActive(claim) && UncheckableClaims.readsGhost(claim)) {
                stop(
                        claim,
                        uncheckable.lacksClientSteps(claim)
                                ? SkipReason.EXTERNAL_CLIENTS
                                : SkipReason.RESTART);
            }
        }
    }

    private void stop(ClaimType claim, SkipReason reason) {
        undoLog.put(stopped, claim.name(), reason);
    }

    Before capture(ReplayedSystemState state, KnownHosts hosts) {
        return new Before(Variables.of(state, hosts), stateForRefinements(state, hosts));
    }

    private Optional<GlobalState> stateForRefinements(ReplayedSystemState state, KnownHosts hosts) {
        Predicate<ClaimType> isActiveRefinement = it -> it.is(Refinement.class) && isActive(it);
        if (claims.stream().noneMatch(isActiveRefinement)) {
            return Optional.empty();
        }
        boolean needsPackets =
                claims.stream().anyMatch(isActiveRefinement.and(UncheckableClaims::readsPackets));
        return Optional.of(state.toGlobalState(hosts, needsPackets));
    }

    /// Checks a step and the state after it or, without a state before it, the initial state.
    /// Every earlier state of the execution must have passed this check.
    Optional<Violation> check(
            Optional<Before> before, ReplayedSystemState state, KnownHosts hosts) {
        var previous = lastChecked;
        var current = new Transition(before.map(Before::variables), Variables.of(state, hosts));
        lastChecked = Optional.of(current);
        undoLog.add(() -> lastChecked = previous);
        inputs =
                new ClaimInputs(
                        current,
                        previous,
                        state.network(),
                        it -> evaluatorOf(it).abstraction(Objects.requireNonNull(inputs)));
        checkCount++;
        hasEvictedPacket = state.network().hasEvictedPacket();
        for (var claim : claims) {
            if (isActive(claim)) {
                whyUncheckableNow(claim).ifPresent(it -> stop(claim, it));
            }
            if (isActive(claim)) {
                var violation = checkClaim(claim, before, state, hosts);
                if (violation.isPresent()) {
                    return violation;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<SkipReason> whyUncheckableNow(ClaimType claim) {
        if (claim.is(Refinement.class) && outsideInputs.includeClientRequests()) {
            return Optional.of(SkipReason.CLIENT_REQUESTS);
        }
        if (hasEvictedPacket && UncheckableClaims.needsAllPackets(claim)) {
            return Optional.of(SkipReason.DISCARDED_PACKETS);
        }
        return workByClaim.getOrDefault(claim.name(), 0L) - checkCount * WORK_PER_STEP > workLimit
                ? Optional.of(SkipReason.TOO_SLOW)
                : Optional.empty();
    }

    private Optional<Violation> checkClaim(
            ClaimType claim, Optional<Before> before, ReplayedSystemState state, KnownHosts hosts) {
        boolean hasFailed;
        Optional<Violation> violation = Optional.empty();
        try {
            violation =
                    claim.is(Refinement.class)
                            ? checkRefinement(claim, before, state, hosts)
                            : checkTuples(claim, before.isEmpty());
            hasFailed = violation.isPresent();
        } catch (MistakeException e) {
            if (!uncheckable.lacksClientSteps(claim)) {
                throw e;
            }
            hasFailed = true;
        }
        if (hasFailed && uncheckable.lacksClientSteps(claim)) {
            stop(claim, SkipReason.FALSE_WITHOUT_CLIENTS);
            return Optional.empty();
        }
        return violation;
    }

    private Optional<Violation> checkTuples(ClaimType claim, boolean isInitial) {
        if (isInitial && UncheckableClaims.isStepClaim(claim)) {
            return Optional.empty();
        }
        var result = evaluatorOf(claim).check(Objects.requireNonNull(inputs));
        workByClaim.merge(claim.name(), result.work(), Long::sum);
        for (var tuple : result.failures()) {
            boolean isExplained = outsideInputs.explain(tuple);
            if (!isExplained && !outsideInputs.isFull()) {
                return Optional.of(new Violation(claim.name(), tuple));
            }
            // No bounds cover all requests of clients, so for those the wider bounds apply.
            if (!isExplained || !outsideInputs.includeClientRequests()) {
                stop(claim, SkipReason.BEYOND_BOUNDS);
            }
            workByClaim.merge(claim.name(), outsideInputs.workPerExplanation(), Long::sum);
        }
        return Optional.empty();
    }

    private Optional<Violation> checkRefinement(
            ClaimType claim, Optional<Before> before, ReplayedSystemState state, KnownHosts hosts) {
        var refinement =
                refinements.computeIfAbsent(claim.name(), _ -> new ReplayedRefinement(claim));
        var stateBefore = before.map(it -> it.wholeState.orElseThrow());
        var stateAfter = state.toGlobalState(hosts, UncheckableClaims.readsPackets(claim));
        workByClaim.merge(claim.name(), (long) stateAfter.network().size(), Long::sum);
        try {
            var violation = refinement.check(stateBefore, stateAfter, hosts);
            if (violation.isEmpty()
                    || (!outsideInputs.exist()
                            && stateBefore.filter(refinement::isBeyondConstraints).isEmpty())) {
                return violation;
            }
        } catch (MistakeException e) {
            if (!outsideInputs.exist()) {
                throw e;
            }
        }
        stop(claim, SkipReason.BEYOND_BOUNDS);
        return Optional.empty();
    }

    private IncrementalClaim evaluatorOf(ClaimType claim) {
        return evaluators.computeIfAbsent(claim.name(), _ -> new IncrementalClaim(tables, claim));
    }

    /// Checks the replayed steps against the specification of one refinement.
    private static final class ReplayedRefinement {

        /// The evaluator is replaced after this many states, because its tables only grow.
        private static final int MAX_STATES_PER_EVALUATOR = 2000;

        private final ClaimType claim;
        private @Nullable StateClaims evaluator;
        private @Nullable KnownHosts evaluatorHosts;
        private long checkCount;

        ReplayedRefinement(ClaimType claim) {
            this.claim = claim;
        }

        /// Checks a step or, without a state before it, the initial state.
        @SuppressWarnings("ReferenceEquality")
        Optional<Violation> check(
                Optional<GlobalState> before, GlobalState after, KnownHosts hosts) {
            if (evaluator == null
                    || hosts != evaluatorHosts
                    || ++checkCount % MAX_STATES_PER_EVALUATOR == 0) {
                evaluatorHosts = hosts;
                evaluator =
                        new StateClaims(
                                hosts.instanceWithClients().claiming(List.of(claim.name())));
            }
            return before.isPresent()
                    ? evaluator.stepViolation(before.get(), after)
                    : evaluator.initialViolation(after);
        }

        /// A bounded specification need not cover steps from states that the constraints prune.
        boolean isBeyondConstraints(GlobalState before) {
            return evaluator != null && !evaluator.admits(before);
        }
    }
}
