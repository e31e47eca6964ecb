package dev.ironwright.invariants.claims.refinement;

import com.google.common.base.Suppliers;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ObservedParts;
import dev.ironwright.protocols.model.ClaimType;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/// Creates one abstraction function for each refinement, and the [ObservedParts] through
/// which claims read abstract states.
public final class Abstractions {

    private final Tables tables;
    private final CacheSettings settings;
    private final ObservedParts parts;
    private final Map<Class<?>, CachedAbstraction> byRefinement = new HashMap<>();
    private final Supplier<Abstractions> uncached;

    public Abstractions(Tables tables) {
        this(tables, CacheSettings.of(tables.optimizations()));
    }

    public Abstractions(Tables tables, CacheSettings settings) {
        this.tables = tables;
        this.settings = settings;
        parts = new ObservedParts(tables, this::of);
        uncached =
                Suppliers.memoize(
                        () -> new Abstractions(tables, CacheSettings.of(Optimizations.OFF)));
    }

    public ObservedParts parts() {
        return parts;
    }

    public CacheSettings settings() {
        return settings;
    }

    /// Returns the functions and parts for audits, which share no cache or counter with
    /// these.
    public Abstractions uncached() {
        return uncached.get();
    }

    /// Avoids `computeIfAbsent`, because one refinement can read the abstract state of
    /// another.
    public CachedAbstraction of(ClaimType refinement) {
        synchronized (tables) {
            var abstraction = byRefinement.get(refinement.record());
            if (abstraction == null) {
                abstraction = new CachedAbstraction(tables, parts, refinement, settings);
                byRefinement.put(refinement.record(), abstraction);
            }
            return abstraction;
        }
    }
}
