package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.operations.generate.CodeGeneration;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.reports.Severity;
import dev.ironwright.workbench.claims.ProofMethod;
import dev.ironwright.workbench.claims.ProofOptions;
import dev.ironwright.workbench.claims.ProofTask;
import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.claims.ResultInputs;
import dev.ironwright.workbench.run.BannerViewModel;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.run.RunViewModel;
import dev.ironwright.workbench.sampling.BackgroundAnalyses;
import dev.ironwright.workbench.sampling.ExportedProofs;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tests that the window's view models show the same verdicts and warnings as the terminal.
@Tag("integration")
class FrontEndAgreementTest {

    private final Threads threads =
            new Threads(
                    Runnable::run,
                    Runnable::run,
                    thrown -> {
                        throw new AssertionError(thrown);
                    });
    private final BackgroundAnalyses samples =
            new BackgroundAnalyses(threads, (_, _) -> {}, _ -> {});

    @ParameterizedTest
    @CsvSource({
        "lock, 100, false",
        "lock, 1, true",
        "lock:announces-the-next, 100, false",
        "philosophers, 100, false",
        "alternating-bit:unlucky, 100, false"
    })
    void guiBannerShowsTheSameVerdictAndWarningsAsTheCheckCommand(
            String modelName, int depth, boolean mustWarn) {
        var run = new RunViewModel(BackendServices.production().modelChecker(), threads);
        var model =
                new BannerViewModel(
                        run,
                        new SimpleStringProperty(modelName),
                        new SimpleStringProperty(""),
                        new SimpleObjectProperty<>(Optional.empty()));
        var subject = subject(modelName);
        run.startSearch(subject.withPlan(subject.searchPlan().withMaxDepth(depth)));
        var banner = model.banner().get();
        var terminal = Run.of("check", modelName, "--workers", "1", "--max-depth", "" + depth);
        var windowText = banner.headline() + " " + banner.detailText();
        assertTrue(windowText.startsWith(modelName + " · " + terminal.verdict()), windowText);
        assertEquals(warnings(terminal), banner.warnings().lines().toList());
        assertEquals(terminal.exit() == 0, banner.severity() == Severity.GOOD);
        assertTrue(!mustWarn || !banner.warnings().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"lock, 2", "lock:announces-the-next, 100"})
    void windowAndCommandReportTheSameSimulation(String modelName, String depth) {
        samples.simulationForm().seedTextProperty().set("1");
        samples.simulationForm().walkCountTextProperty().set("100");
        samples.simulationForm().maxDepthTextProperty().set(depth);
        samples.startSimulation(subject(modelName), _ -> "");
        assertAgrees(
                samples.simulation().reportLinesProperty().get(),
                Run.of(
                        "simulate",
                        modelName,
                        "--seed",
                        "1",
                        "--walks",
                        "100",
                        "--max-depth",
                        depth));
    }

    @Test
    void windowAndCommandReportTheSameRandomSearch() {
        var modelName = "lock:announces-the-next";
        samples.simulationForm().seedTextProperty().set("1");
        samples.startSimulation(subject(modelName), _ -> "");
        assertAgrees(
                samples.simulation().reportLinesProperty().get(),
                Run.of("simulate", modelName, "--seed", "1"));
    }

    @Test
    void windowAndCommandReportTheSameEstimate() {
        samples.startSizeEstimation(subject("lock"), _ -> "");
        assertAgrees(
                samples.sizeEstimation().reportLinesProperty().get(), Run.of("estimate", "lock"));
    }

    @Test
    void guiAndCommandLineBothRefuseMutationTestingOfAFailingModel() {
        var modelName = "lock:announces-the-next";
        samples.startMutationTesting(subject(modelName), "");
        assertAgrees(
                samples.mutationTesting().reportLinesProperty().get(), Run.of("mutate", modelName));
    }

    @Test
    void guiAndCommandLineBothRefuseCodeGenerationForAFailingModel(
            @TempDir Path window, @TempDir Path terminal) {
        var modelName = "lock:announces-the-next";
        samples.codeExport()
                .start(
                        subject(modelName),
                        new ExportedProofs(ClaimEvidence.NONE, List.of()),
                        new CodeGeneration.OutputOptions(window, false, false, ""));
        assertAgrees(
                samples.codeGeneration().reportLinesProperty().get(),
                Run.of("generate", modelName, "--workers", "1", "--out", terminal.toString()));
    }

    @Test
    void windowAndCommandReportTheSameInductionResult() {
        var loaded = Loader.load("lock");
        var instance =
                loaded.model().within(Map.of("hosts", "2", "lastEpoch", "2"), Optional.empty());
        var subject =
                new ConfiguredModel("lock", loaded, instance, Plan.DEFAULT.withWorkers(1), "");
        var method = ProofMethod.CHECK_INDUCTION;
        var request = new ProofOptions().requestFor(method, instance.model());
        var output =
                new ProofTask(method, subject, request, false, new ResultInputs("", Set.of()))
                        .run(new Control(), _ -> {}, _ -> {});
        var verdict = ReportLine.of(ReportLine.Style.TEXT, output.result().verdict().toString());
        var command = new ArrayList<>(List.of("induct", "lock", "--workers", "1"));
        command.addAll(List.of("--set", "hosts=2", "--set", "lastEpoch=2"));
        // The window always names the invariants that it checks.
        request.propertyNames().forEach(it -> command.addAll(List.of("--invariant", it)));
        assertAgrees(
                Values.prepend(verdict, output.lines()), Run.of(command.toArray(String[]::new)));
    }

    private static void assertAgrees(List<ReportLine> window, Run terminal) {
        var lines = window.stream().map(ReportLine::text).toList();
        var windowText = ExpectedReportsTest.withoutMeasurements(String.join(" ", lines));
        var verdict = ExpectedReportsTest.withoutMeasurements(terminal.verdict());
        assertTrue(
                !verdict.isEmpty() && windowText.startsWith(verdict), windowText + "\n" + terminal);
        assertEquals(
                warnings(terminal),
                lines.stream().filter(it -> it.startsWith("Warning: ")).toList());
    }

    private static List<String> warnings(Run terminal) {
        return terminal.out()
                .replaceAll("\\R +", " ")
                .lines()
                .filter(it -> it.startsWith("Warning: "))
                .toList();
    }

    private static ConfiguredModel subject(String modelName) {
        var loaded = Loader.load(modelName);
        var settings = loaded.variant().map(Variant::settings).orElse(Map.of());
        return new ConfiguredModel(
                modelName,
                loaded,
                loaded.model().within(settings, Optional.empty()),
                Plan.DEFAULT.withWorkers(1),
                "");
    }
}
