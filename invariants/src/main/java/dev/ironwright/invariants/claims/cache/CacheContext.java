package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ObservedParts;
import dev.ironwright.invariants.claims.refinement.Abstractions;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicInteger;

/// The objects that all claim caches of one search share.
public final class CacheContext {

    private final Tables tables;
    private final Abstractions abstractions;
    private final AtomicInteger keyVersion = new AtomicInteger();
    private @Nullable InstrumentedClaims instrumentedClaims;

    public CacheContext(Tables tables, CacheSettings settings) {
        this.tables = tables;
        abstractions = new Abstractions(tables, settings);
    }

    public Abstractions abstractions() {
        return abstractions;
    }

    ObservedParts parts() {
        return abstractions.parts();
    }

    CacheSettings settings() {
        return abstractions.settings();
    }

    /// Signals that a group has changed its cache key functions.
    void keysChanged() {
        assert Thread.holdsLock(tables);
        keyVersion.incrementAndGet();
    }

    /// Returns a counter that increases whenever cache key functions change.
    int keyVersion() {
        return keyVersion.get();
    }

    InstrumentedClaims instrumentedClaims() {
        assert Thread.holdsLock(tables);
        if (instrumentedClaims == null) {
            instrumentedClaims = new InstrumentedClaims(tables);
        }
        return instrumentedClaims;
    }
}
