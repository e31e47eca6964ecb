package dev.ironwright.invariants;

import dev.ironwright.explorer.search.DefaultMonitor;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;

import java.util.List;

/// A search monitor that prunes the states that violate the model's state constraints.
public interface Constrained extends DefaultMonitor {

    /// Returns the monitor that evaluates the model's claims, including its constraints.
    Monitor claims();

    @Override
    default boolean admits(Arrival state) {
        return claims().admits(state);
    }

    @Override
    default boolean constrains() {
        return claims().constrains();
    }

    @Override
    default List<Integer> constraints() {
        return claims().constraints();
    }

    @Override
    default boolean breaks(int claimIndex, Arrival state) {
        return claims().breaks(claimIndex, state);
    }

    @Override
    default long[] tuples() {
        return claims().tuples();
    }
}
