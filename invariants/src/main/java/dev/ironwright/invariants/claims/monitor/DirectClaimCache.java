package dev.ironwright.invariants.claims.monitor;

import com.google.common.base.Suppliers;

import dev.ironwright.explorer.direct.MemoGate;
import dev.ironwright.explorer.direct.UninternedSlotValues;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheAudit;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.PreparedClaim;
import dev.ironwright.invariants.claims.ReadFields;
import dev.ironwright.invariants.claims.UncachedClaimCheck;
import dev.ironwright.invariants.claims.cache.CacheContext;
import dev.ironwright.invariants.claims.cache.CachedClaimChecker;

import org.jspecify.annotations.Nullable;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Spares one worker some evaluations of a state claim that reads a direct slot: those after a step
/// that changes no component that it reads, and those with inputs that have passed recently.
final class DirectClaimCache {
    private static final int CAPACITY = 1 << 11;

    private final CachedClaimChecker claim;
    private final UninternedSlotValues values;
    private final int sharedSlot;
    private final boolean[] readsSlot;
    private final MemoGate gate = new MemoGate();
    private final CacheAudit audit;
    private final Supplier<UncachedClaimCheck> uncountedCheck;

    /// The fields of the shared record that the claim can read, or null if they are unknown.
    private final @Nullable ReadFields readFields;

    /// A direct-mapped set of the 64-bit hashes of inputs with which the claim has held.
    private final long[] passingKeys = new long[CAPACITY];

    /// @param readsSlot whether the claim reads each slot; the last element stands for all channels
    DirectClaimCache(
            Tables tables,
            CacheContext context,
            CachedClaimChecker claim,
            UninternedSlotValues values,
            boolean[] readsSlot) {
        this.claim = claim;
        this.values = values;
        this.readsSlot = readsSlot;
        sharedSlot = tables.sharedSlot();
        readFields = ReadFields.ofShared(claim.firstClaimType()).orElse(null);
        audit = new CacheAudit(context.settings());
        uncountedCheck =
                Suppliers.memoize(() -> {
                    var evaluator = new ClaimEvaluator(tables, claim.firstClaimType());
                    var parts = context.observedParts();
                    return new UncachedClaimCheck(
                            tables, parts, PreparedClaim.of(evaluator, parts));
                });
    }

    /// Checks a state, given that the claim held in its predecessor.
    boolean holdsIfHeldBefore(Arrival step) {
        var state = step.state();
        var before = step.before();
        if (before != null && changesOnlyUnreadFields(step, before)) {
            assert !audit.shouldAuditResult() || auditConfirms(state, () -> holdsUncounted(before))
                    : CacheAudit.MISMATCH_MESSAGE;
            return true;
        }
        int channels = readsSlot.length - 1;
        if (readsSlot[channels] || !gate.allowsLookup()) {
            return evaluate(state);
        }
        long key = 1;
        for (int slot = 0; slot < channels; slot++) {
            key = readsSlot[slot] ? values.extendKey(key, slot, state) : key;
        }
        int bucket = (int) key & CAPACITY - 1;
        if (passingKeys[bucket] == key) {
            gate.countHit();
            assert !audit.shouldAuditResult() || auditConfirms(state, () -> true)
                    : CacheAudit.MISMATCH_MESSAGE;
            return true;
        }
        boolean holds = evaluate(state);
        if (holds) {
            passingKeys[bucket] = key;
        }
        return holds;
    }

    private boolean changesOnlyUnreadFields(Arrival step, int[] before) {
        if (readFields == null) {
            return false;
        }
        for (int i = 0; i < step.changes(); i++) {
            int slot = step.changed(i);
            if (slot != sharedSlot && readsSlot[Math.min(slot, readsSlot.length - 1)]) {
                return false;
            }
        }
        var oldRecord = values.value(sharedSlot, before[sharedSlot]);
        var newRecord = values.value(sharedSlot, step.state()[sharedSlot]);
        return readFields.areSameIn(oldRecord, newRecord);
    }

    private boolean evaluate(int[] state) {
        return claim.firstUncachedCheck().holdsForAllBindings(state, state, values);
    }

    private boolean holdsUncounted(int[] state) {
        return uncountedCheck.get().holdsForAllBindings(state, state, values);
    }

    /// @param precondition can be false in a search that continues past a violation
    private boolean auditConfirms(int[] state, BooleanSupplier precondition) {
        return !CacheAudit.isTrueWithoutError(precondition)
                || CacheAudit.agreesWithUncached(
                        true, () -> holdsUncounted(state), claim.evaluators().toList());
    }
}
