package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.operations.generate.CodeGeneration;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.reports.Severity;
import dev.ironwright.workbench.claims.ProofMethod;
import dev.ironwright.workbench.claims.RepeatableProof;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.sampling.BackgroundAnalyses;
import dev.ironwright.workbench.sampling.ExportedProofs;

import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests that an export records a restored proof, or warns that it does not.
class ExportedProofTest {

    static void assertExportRepeatsTheProof(OpenWindow window, Path output) {
        window.chooseFolder(output);
        window.click("#banner-export");
        var export = window.model().analyses().codeGeneration();
        Fx.awaitUntimed(export.reportLinesProperty(), it -> !it.isEmpty());
        window.until(
                "the code",
                () -> window.shows("#export-files") && !window.shows("#export-preview .text-area"));
        window.screenshot("implementation");
        window.clickLine("#export-files", "src/");
        window.press(KeyCode.LEFT);
        window.clickLine("#export-files", "README.md");
        window.until("the README", () -> window.shows("#export-preview .text-area"));
        var readme =
                Fx.call(() -> ((TextArea) window.node("#export-preview .text-area")).getText());
        for (var name : List.of("Safe", "Cools")) {
            assertTrue(
                    readme.lines().anyMatch(it -> it.contains(name) && it.contains("**proved**")),
                    readme);
        }
        assertEquals(List.of(), Fx.call(window.model().claims()::restoredProofs));
    }

    @Tag("integration")
    @Test
    void bannerIsNotGreenIfAnEditIsOnlyTested(@TempDir Path output) throws IOException {
        var loaded = Loader.load("lock");
        var instance = loaded.model().within(Map.of("hosts", "2"), Optional.empty());
        var model = new ConfiguredModel("lock", loaded, instance, Plan.DEFAULT, "");
        var proofs = new ExportedProofs(ClaimEvidence.NONE, List.of());
        var options = new CodeGeneration.OutputOptions(output, true, false, "");
        var export =
                new BackgroundAnalyses(ManualExecutors.immediate(), (_, _) -> {}, _ -> {})
                        .codeExport();
        export.start(model, proofs, options);
        assertEquals(Severity.GOOD, export.bannerProperty().get().orElseThrow().severity());

        var adapter = output.resolve("src/main/java/lock/RunningHost.java");
        Files.writeString(
                adapter, Files.readString(adapter).replace("return true;", "return Boolean.TRUE;"));
        export.start(model, proofs, options);

        var banner = export.bannerProperty().get().orElseThrow();
        assertEquals(Severity.CAUTION, banner.severity());
        assertTrue(banner.detailText().startsWith("In doubt: "), banner::toString);
        assertTrue(banner.detailText().contains("RunningHost.java"), banner::toString);
    }

    @Tag("integration")
    @Test
    void exportWarnsOfAProofThatItCannotRepeat(@TempDir Path folder, @TempDir Path output)
            throws IOException {
        var file =
                Files.writeString(folder.resolve("Oven.java"), FailedProofWindowTest.MODEL)
                        .toString();
        var loaded = Loader.load(file);
        var instance = loaded.model().within(Map.of(), Optional.empty());
        var proof =
                new RepeatableProof(
                        ProofMethod.PROVE,
                        List.of(),
                        ProofRequest.Scope.ALL,
                        Duration.ofMillis(1),
                        false,
                        List.of("Safe"));
        var export =
                new BackgroundAnalyses(ManualExecutors.immediate(), (_, _) -> {}, _ -> {})
                        .codeExport();
        export.start(
                new ConfiguredModel(file, loaded, instance, Plan.DEFAULT, ""),
                new ExportedProofs(ClaimEvidence.NONE, List.of(proof)),
                new CodeGeneration.OutputOptions(output, false, false, ""));
        var banner = export.bannerProperty().get().orElseThrow();
        assertTrue(banner.warnings().contains("lacks the proof of Safe"), banner::toString);
    }
}
