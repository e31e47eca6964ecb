package dev.ironwright.launcher;

import static dev.ironwright.launcher.ExportedClaimsTest.claim;
import static dev.ironwright.launcher.ExportedClaimsTest.claimOf;
import static dev.ironwright.launcher.ExportedClaimsTest.service;
import static dev.ironwright.launcher.ExportedClaimsTest.withMember;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// What `generate --require proved` may disregard, and when.
@Tag("integration")
class RequiredProofTest {
    @TempDir private Path folder;

    private Run generate(String source, String options) throws IOException {
        var file = Files.writeString(folder.resolve("Gates.java"), source);
        var command =
                Stream.of("generate", file.toString(), "--out", folder.resolve("out").toString());
        return Run.of(Stream.concat(command, Stream.of(options.split(" "))).toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({
        "true, Valid, 1000, --workers 1, 0, Not proved: 1 safety claim outside",
        "false, Valid, 1000, --workers 1, 19, Other is not proved",
        "true, Valid, 2, --workers 1, 19, Other is violated",
        "true, Other, 3, --workers 1, 19, Other is violated",
        "true, Valid, 1000, --set gates=1, 19, Valid is not proved for the servers"
    })
    void theoremSufficesOnlyIfDeclaredAndNoClaimFails(
            boolean suffices, String name, int limit, String options, int exit, String text)
            throws IOException {
        var theorem =
                "@ProofOnly @Theorem(value = %s.class, sufficesForExport = %s) interface Lemmas {}"
                        .formatted(name, suffices);
        var source = withMember(theorem + claim("At<Gate> gate", "gate.state().number < " + limit));

        var run = generate(source, "--require proved --no-simulation " + options);

        assertEquals(exit, run.exit(), run::toString);
        assertTrue(run.out().contains(text), run::toString);
    }

    @Test
    void helperThatCountsClientsIsAGapOnlyIfItIsCalled() throws IOException {
        var source =
                service()
                        .replace(
                                "users) {}",
                                "users) { boolean few() { return users < 9; } boolean quiet() {"
                                        + " return few(); } }")
                        .replace("Ask()", "Ask(Bounds bounds)");
        var options = "--require proved --no-simulation --format json";

        var unused =
                generate(source.replace("self.open ?", "self.open || bounds.gates > 9 ?"), options);
        var called =
                generate(source.replace("self.open ?", "self.open || !bounds.quiet() ?"), options);

        assertEquals(0, unused.exit(), unused::toString);
        assertTrue(claimOf(called, "Valid").get("gap").getAsString().contains("count the clients"));
    }
}
