package dev.ironwright.invariants.claims.monitor;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.cache.CachedClaimChecker;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

/// Checks the invariants on only the fields of hosts that they can read. It leaves a violation or
/// an error to the check of whole states, whose values reports can show.
final class NarrowedInvariants {

    private final @Nullable CachedClaimChecker checker;

    NarrowedInvariants(CachedClaimChecker invariants, CacheSettings settings) {
        checker = settings.narrowsHosts() ? invariants.withNarrowedHosts() : null;
    }

    /// Returns true only if the invariants hold, given that they held in the predecessor.
    boolean areKnownToHold(Arrival state) {
        try {
            return checker != null && checker.holdsIfHeldBefore(state);
        } catch (MistakeException _) {
            return false;
        }
    }
}
