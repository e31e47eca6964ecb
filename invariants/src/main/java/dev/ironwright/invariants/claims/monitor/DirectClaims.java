package dev.ironwright.invariants.claims.monitor;

import dev.ironwright.explorer.search.DefaultMonitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.cache.ClaimTable;
import dev.ironwright.invariants.claims.refinement.RefinementTable;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Evaluates a model's claims for one worker during direct evaluation. Claims that read a
/// direct slot are evaluated in every state in which their inputs change; the others use
/// their caches.
final class DirectClaims implements DefaultMonitor {

    private final Claims claims;
    private final SlotValues values;
    private final Check[] constraints;
    private final Check[] invariants;
    private final Check[] stepClaims;
    private final Check[] goals;
    private final Check[] finalStateClaims;
    private final @Nullable Check[] checksByClaimIndex;

    /// One claim of the model.
    private final class Check {
        final int index;
        final ClaimTable table;
        final @Nullable RefinementTable refinement;

        /// Whether the claim reads each slot. The last element stands for all channels.
        final boolean[] readsSlot;

        final boolean bypassesCache;

        Check(int index, int firstChannel) {
            this.index = index;
            table = claims.table(index);
            refinement = claims.refinement(index);
            readsSlot = new boolean[firstChannel + 1];
            for (int slot = 0; slot < firstChannel; slot++) {
                readsSlot[slot] = table.uncached().reads(slot);
            }
            readsSlot[firstChannel] = table.uncached().readsChannels();
            bypassesCache =
                    IntStream.range(0, firstChannel)
                            .anyMatch(slot -> readsSlot[slot] && values.isDirect(slot));
        }

        /// Checks a state, given that the claim held in its predecessor.
        boolean holds(Arrival state) {
            return bypassesCache
                    ? !isAffected(state) || holdsFromScratch(state.state(), state.state())
                    : table.holdsIfHeldBefore(state);
        }

        boolean holdsForStep(Arrival step) {
            return refinement != null
                    ? refinement.allows(step, values)
                    : holdsFromScratch(Objects.requireNonNull(step.before()), step.state());
        }

        boolean holdsFromScratch(int[] before, int[] state) {
            return bypassesCache
                    ? table.uncached().holds(before, state, values)
                    : table.holdsFromScratch(before, state);
        }

        private boolean isAffected(Arrival state) {
            for (int i = 0; i < state.changes(); i++) {
                if (readsSlot[Math.min(state.changed(i), readsSlot.length - 1)]) {
                    return true;
                }
            }
            return state.before() == null;
        }
    }

    DirectClaims(Tables tables, Claims claims, SlotValues values) {
        this.claims = claims;
        this.values = values;
        var types = tables.instance().model().claims();
        checksByClaimIndex = new Check[types.size()];
        constraints = createChecks(tables, type -> type.is(Constraint.class));
        invariants =
                createChecks(tables, type -> type.is(Invariant.class) || type.is(Witnessed.class));
        stepClaims =
                createChecks(
                        tables, type -> type.is(StepInvariant.class) || type.is(Refinement.class));
        goals = createChecks(tables, type -> type.is(Reachable.class));
        finalStateClaims = createChecks(tables, type -> type.is(Final.class));
    }

    private Check[] createChecks(Tables tables, Predicate<ClaimType> filter) {
        var types = tables.instance().model().claims();
        var checks =
                IntStream.range(0, types.size())
                        .filter(i -> filter.test(types.get(i)))
                        .mapToObj(i -> new Check(i, tables.firstChannelSlot()))
                        .toArray(Check[]::new);
        Stream.of(checks).forEach(check -> checksByClaimIndex[check.index] = check);
        return checks;
    }

    @Override
    public boolean admits(Arrival state) {
        return firstViolated(constraints, state) == NONE;
    }

    @Override
    public boolean constrains() {
        return claims.constrains();
    }

    @Override
    public List<Integer> constraints() {
        return claims.constraints();
    }

    @Override
    public IntStream invariants() {
        return claims.invariants();
    }

    @Override
    public int violation(Arrival state) {
        return firstViolated(invariants, state);
    }

    private static int firstViolated(Check[] checks, Arrival state) {
        for (var check : checks) {
            if (!check.holds(state)) {
                return check.index;
            }
        }
        return NONE;
    }

    @Override
    public boolean breaks(int claim, Arrival state) {
        var check = Objects.requireNonNull(checksByClaimIndex[claim]);
        return !(Arrays.asList(stepClaims).contains(check)
                ? check.holdsForStep(state)
                : check.holds(state));
    }

    @Override
    public boolean watchesSteps() {
        return claims.watchesSteps();
    }

    @Override
    public int stepViolation(Arrival step) {
        for (var check : stepClaims) {
            if (!check.holdsForStep(step)) {
                return check.index;
            }
        }
        return NONE;
    }

    @Override
    public long goals(Arrival state) {
        long reachedGoals = 0;
        for (long openGoals = claims.goalTables().openGoals();
                openGoals != 0;
                openGoals &= openGoals - 1) {
            reachedGoals |=
                    goals[Long.numberOfTrailingZeros(openGoals)].holds(state)
                            ? 0
                            : Long.lowestOneBit(openGoals);
        }
        claims.goalTables().markReached(reachedGoals);
        return reachedGoals;
    }

    @Override
    public List<String> goalNames() {
        return claims.goalNames();
    }

    @Override
    public boolean isFinal(int[] state) {
        return Stream.of(finalStateClaims).anyMatch(check -> check.holdsFromScratch(state, state));
    }
}
