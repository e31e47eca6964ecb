package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.FailedProofWindowTest.LOCKED;
import static dev.ironwright.workbench.window.FailedProofWindowTest.MODEL;
import static dev.ironwright.workbench.window.FailedProofWindowTest.TIMED;
import static dev.ironwright.workbench.window.FailedProofWindowTest.assertNothingIsGreen;
import static dev.ironwright.workbench.window.FailedProofWindowTest.open;
import static dev.ironwright.workbench.window.FailedProofWindowTest.run;
import static dev.ironwright.workbench.window.FailedProofWindowTest.text;
import static dev.ironwright.workbench.window.FailedProofWindowTest.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.operations.status.ClaimVerdict;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Shows contracts that are not proved.
@Tag("integration")
class ContractWindowTest {
    @TempDir private Path folder;
    @TempDir private Path settingsFolder;

    @Test
    void unprovedContractNamesItsInvariant() throws IOException {
        var contract =
                """
                @Opaque static int heat(java.util.List<Integer> steps) {
                    int level = 0;
                    for (int step : steps) level = Math.max(0, level + step);
                    return level;
                }
                @Proof record NeverFreezes(java.util.List<Integer> steps) implements Contract {
                    boolean invariant(int level) { return level >= 0 && level < 300; }
                    public boolean holds() { return heat(steps) >= 0; }
                }
                """;
        try (var window = open(folder, settingsFolder, MODEL, LOCKED + TIMED + contract)) {
            var result = run(window, "#prove-claims");
            window.screenshot("proof-unproved-contract");

            var shown = result.verdict().text();
            assertTrue(shown.matches(".*`level < 300`.* is preserved .* for steps=.*"), shown);
            assertTrue(text(window, "#proof-result").contains("level < 300"));
            assertTrue(result.unsupportedLocation().isPresent());
            assertNothingIsGreen(window);
        }
    }

    @Test
    void claimThatAssumesAContractIsNeverGreen() throws IOException {
        var model =
                MODEL.replace("new Host(true, true,", "new Host(Lemmas.latch(at.index()), true,");
        var contract =
                """
                @Opaque static boolean latch(int oven) { return (oven | 1) != 0; }
                /// Every door latches.
                record Latches(int oven) implements Contract { public boolean holds() { return latch(oven); } }
                """;
        try (var window = open(folder, settingsFolder, model, LOCKED + TIMED + contract)) {
            var result = run(window, "#prove-claims");
            Fx.run(() -> window.model().claims().selectedClaimProperty().set(Optional.of("Safe")));
            Fx.awaitPulses(2);
            window.screenshot("proof-assuming-contracts");

            assertEquals("Proved, assuming 1 tested contract: ", result.verdict().openingWords());
            assertEquals(ClaimVerdict.PROVED_ASSUMING_CONTRACTS, verdict(window, "Safe"));
            var details = text(window, "#claim-details");
            assertEquals(
                    "Proved: Safe, assuming the tested contract Latches",
                    window.text(".banner-headline"));
            assertTrue(text(window, ".claims-table").contains("only tested"));
            assertFalse((details + text(window, "#proof-result")).contains("Proved"));
            assertTrue(details.contains("the prover does not support"), details);
            assertTrue(details.contains("Assumes Latches: Every door latches."), details);
            assertNothingIsGreen(window);
        }
    }
}
