package dev.ironwright.invariants;

import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;

/// Creates monitors that evaluate a protocol's claims during a custom search.
public final class Monitors {

    private Monitors() {}

    /// Returns a monitor for all claims of the model that `transitionTables` was built for.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if a claim is malformed
    public static Monitor of(Tables transitionTables) {
        return new ClaimMonitor(transitionTables);
    }
}
