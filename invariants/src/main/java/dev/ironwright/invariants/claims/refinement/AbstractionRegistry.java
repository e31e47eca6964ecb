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
public final class AbstractionRegistry {

    private final Tables transitionTables;
    private final CacheSettings settings;
    private final ObservedParts observedParts;
    private final Map<Class<?>, CachedAbstraction> abstractionsByRefinement = new HashMap<>();
    private final Supplier<AbstractionRegistry> uncachedRegistry;

    public AbstractionRegistry(Tables transitionTables) {
        this(transitionTables, CacheSettings.of(transitionTables.optimizations()));
    }

    public AbstractionRegistry(Tables transitionTables, CacheSettings settings) {
        this.transitionTables = transitionTables;
        this.settings = settings;
        observedParts = new ObservedParts(transitionTables, this::abstractionOf);
        uncachedRegistry =
                Suppliers.memoize(() ->
                        new AbstractionRegistry(
                                transitionTables, CacheSettings.of(Optimizations.OFF)));
    }

    public ObservedParts observedParts() {
        return observedParts;
    }

    public CacheSettings settings() {
        return settings;
    }

    /// Returns the functions and parts for audits, which share no cache or counter with
    /// these.
    public AbstractionRegistry uncachedRegistry() {
        return uncachedRegistry.get();
    }

    /// Avoids `computeIfAbsent`, because one refinement can read the abstract state of
    /// another.
    public CachedAbstraction abstractionOf(ClaimType refinement) {
        synchronized (transitionTables) {
            var abstraction = abstractionsByRefinement.get(refinement.record());
            if (abstraction == null) {
                abstraction =
                        new CachedAbstraction(
                                transitionTables, observedParts, refinement, settings);
                abstractionsByRefinement.put(refinement.record(), abstraction);
            }
            return abstraction;
        }
    }
}
