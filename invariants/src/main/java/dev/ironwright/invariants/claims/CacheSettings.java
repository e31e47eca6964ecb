package dev.ironwright.invariants.claims;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.Optimizations;

import java.util.EnumSet;
import java.util.Set;

/// Selects the claim caches of one search. The caches read it when they are created or miss,
/// never on a hit.
///
/// @param trackingThreshold the number of cache misses in a group at which read tracking is
///   considered
/// @param auditsEveryResult whether [CacheAudit] examines every result instead of a sample
public record CacheSettings(
        Set<ClaimCache> enabled, int trackingThreshold, boolean auditsEveryResult) {

    public static final int DEFAULT_TRACKING_THRESHOLD = 1 << 10;

    /// The system property with which benchmarks disable caches: names separated by commas.
    private static final String DISABLED_CACHES_PROPERTY =
            "ironwright.internal.disabledClaimCaches";

    public CacheSettings {
        enabled = Sets.immutableEnumSet(enabled);
    }

    /// Returns the default settings of a mode.
    public static CacheSettings of(Optimizations mode) {
        var enabled =
                mode.enabled() ? EnumSet.allOf(ClaimCache.class) : EnumSet.noneOf(ClaimCache.class);
        for (var name :
                Splitter.on(',')
                        .omitEmptyStrings()
                        .split(System.getProperty(DISABLED_CACHES_PROPERTY, ""))) {
            enabled.remove(ClaimCache.valueOf(name));
        }
        return new CacheSettings(enabled, mode.threshold(DEFAULT_TRACKING_THRESHOLD, 2), false);
    }

    public boolean uses(ClaimCache cache) {
        return enabled.contains(cache);
    }

    public CacheSettings without(ClaimCache cache) {
        return new CacheSettings(
                Sets.difference(enabled, Set.of(cache)), trackingThreshold, auditsEveryResult);
    }

    public CacheSettings withTrackingThreshold(int misses) {
        return new CacheSettings(enabled, misses, auditsEveryResult);
    }

    public CacheSettings auditingEveryResult() {
        return new CacheSettings(enabled, trackingThreshold, true);
    }
}
