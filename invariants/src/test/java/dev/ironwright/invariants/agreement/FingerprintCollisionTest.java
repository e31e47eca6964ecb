package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.explorer.tables.FewBits;
import dev.ironwright.invariants.claims.monitor.Claims;
import dev.ironwright.invariants.fixtures.Executions;
import dev.ironwright.invariants.fixtures.SavedSearch;
import dev.ironwright.protocols.Network;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.stream.LongStream;

/// Tests that an exact search is correct when fingerprints are so short that most collide.
class FingerprintCollisionTest {

    private static final int BITS = 5;

    @ParameterizedTest
    @EnumSource
    void statesWithOneFingerprintAreToldApartExactly(Network network) {
        LongStream.range(0, 20)
                .forEach(seed -> {
                    var search = SavedSearch.of(seed, network, Identity.EXACT);
                    var report = search(search);
                    assertEquals(search.expected(), Findings.of(report), () -> "seed=" + seed);
                    new Executions(search.instance()).assertAllOf(report);
                });
    }

    private static Report search(SavedSearch search) {
        var tables = FewBits.of(search.instance(), BITS);
        return Explorer.explore(
                tables, new Claims(tables), search.plan(), new Control(), Progress.Listener.SILENT);
    }
}
