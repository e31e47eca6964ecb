package dev.ironwright.invariants.claims;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.Optimizations;

import java.util.EnumSet;
import java.util.Set;

/// Selects the claim caches of one search. The caches read it when they are created or miss,
/// never on a hit.
///
/// @param missesBeforeReadTracking the number of cache misses in a group at which read tracking is
///   considered
/// @param auditsEveryResult whether [CacheAudit] examines every result instead of a sample
/// @param narrowsHosts whether invariants are first checked on [ObservedHostFields]
public record CacheSettings(
        Set<ClaimCache> enabledCaches,
        int missesBeforeReadTracking,
        boolean auditsEveryResult,
        boolean narrowsHosts) {

    public static final int DEFAULT_MISSES_BEFORE_TRACKING = 1 << 10;

    /// The system property with which benchmarks disable caches: names separated by commas.
    private static final String DISABLED_CACHES_PROPERTY =
            "ironwright.internal.disabledClaimCaches";

    public CacheSettings {
        assert !narrowsHosts || !enabledCaches.contains(ClaimCache.READ_TRACKING)
                : "tracking must see every state in which the claims hold";
        enabledCaches = Sets.immutableEnumSet(enabledCaches);
    }

    /// Returns the default settings of a mode.
    public static CacheSettings of(Optimizations optimizations) {
        var enabledCaches =
                optimizations.enabled()
                        ? EnumSet.allOf(ClaimCache.class)
                        : EnumSet.noneOf(ClaimCache.class);
        for (var cacheName :
                Splitter.on(',')
                        .omitEmptyStrings()
                        .split(System.getProperty(DISABLED_CACHES_PROPERTY, ""))) {
            enabledCaches.remove(ClaimCache.valueOf(cacheName));
        }
        return new CacheSettings(
                enabledCaches,
                optimizations.threshold(DEFAULT_MISSES_BEFORE_TRACKING, 2),
                false,
                false);
    }

    /// Returns the settings for random walks. Their host states rarely repeat, and their tables are
    /// replaced before tracking the reads of claims pays off.
    public static CacheSettings forWalks(Optimizations optimizations) {
        var settings = of(optimizations).withoutCache(ClaimCache.READ_TRACKING);
        return new CacheSettings(
                settings.enabledCaches,
                settings.missesBeforeReadTracking,
                settings.auditsEveryResult,
                optimizations.enabled());
    }

    public boolean usesCache(ClaimCache cache) {
        return enabledCaches.contains(cache);
    }

    public CacheSettings withoutCache(ClaimCache cache) {
        return new CacheSettings(
                Sets.difference(enabledCaches, Set.of(cache)),
                missesBeforeReadTracking,
                auditsEveryResult,
                narrowsHosts);
    }

    public CacheSettings withTrackingThreshold(int missCount) {
        return new CacheSettings(enabledCaches, missCount, auditsEveryResult, narrowsHosts);
    }

    public CacheSettings auditingEveryResult() {
        return new CacheSettings(enabledCaches, missesBeforeReadTracking, true, narrowsHosts);
    }
}
