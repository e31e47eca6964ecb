package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ObservedParts;
import dev.ironwright.invariants.claims.refinement.AbstractionRegistry;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicInteger;

/// The objects that all claim caches of one search share.
public final class CacheContext {

    private final Tables transitionTables;
    private final AbstractionRegistry abstractions;
    private final AtomicInteger keyVersion = new AtomicInteger();
    private @Nullable InstrumentedClaims instrumentedClaims;

    public CacheContext(Tables transitionTables, CacheSettings settings) {
        this.transitionTables = transitionTables;
        abstractions = new AbstractionRegistry(transitionTables, settings);
    }

    public AbstractionRegistry abstractions() {
        return abstractions;
    }

    public ObservedParts observedParts() {
        return abstractions.observedParts();
    }

    public CacheSettings settings() {
        return abstractions.settings();
    }

    /// Signals that a group has changed its cache key functions.
    void incrementKeyVersion() {
        assert Thread.holdsLock(transitionTables);
        keyVersion.incrementAndGet();
    }

    /// Returns a counter that increases whenever cache key functions change.
    int keyVersion() {
        return keyVersion.get();
    }

    InstrumentedClaims instrumentedClaims() {
        assert Thread.holdsLock(transitionTables);
        if (instrumentedClaims == null) {
            instrumentedClaims = new InstrumentedClaims(transitionTables);
        }
        return instrumentedClaims;
    }
}
