package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.diagrams.SequenceLayout;
import dev.ironwright.workbench.theme.Fonts;
import dev.ironwright.workbench.theme.Theme;
import dev.ironwright.workbench.trace.sequence.CondensedSequence;

import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests that a scenario's sequence diagram is readable in the window, and is exported as shown.
@Tag("extended")
class SequenceWindowTest {

    private static final Path SAMPLES =
            Path.of("../samples/src/main/resources/dev/ironwright/samples");

    @ParameterizedTest
    @CsvSource({
        "paxos, paxos/vote-carried-over, acceptor1",
        "iron-rsl, ironrsl/gap-filled, replica2",
        "viewstamped-replication, viewstampedreplication/prepared-and-carried-over, replica2"
    })
    void exportedSequenceDiagramIncludesNotesAndOmitsHiddenHosts(
            String model, String name, String host, @TempDir Path folder) throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open(model);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
            var explore = window.model().explore();
            window.until("the explorer", () -> explore.explorationTree().isPresent());
            Fx.run(() -> explore.scenario().openScenario(SAMPLES.resolve(name + ".scenario")));
            var path = explore.traceViewModel();
            window.until("the steps", () -> path.stepRowsProperty().get().size() > 9);
            Fx.run(() -> path.selectState(7));
            window.await(path.selectedStateIndexProperty(), step -> step.intValue() == 7);
            window.screenshot("87-sequence-" + model);
            Fx.run(() ->
                    assertTextFits(SequenceLayout.fittedToWidth(CondensedSequence.of(path), 400)));

            var page = export(window, folder.resolve("trace.html"));
            // The scenario's description is a note on the first state.
            var notes =
                    Fx.call(() ->
                            explore.explorationTree().orElseThrow().activePath().stream()
                                    .filter(it -> it.depth() == 0 || !it.notes().isEmpty())
                                    .count());
            assertTrue(notes > 1);
            assertEquals(
                    notes, page.lines().filter(it -> it.contains("class=\"annotated\"")).count());

            var header = ">" + host + "</text>";
            assertTrue(page.contains(header));
            Fx.run(() -> path.hiddenHosts().add(host));
            assertFalse(export(window, folder.resolve("trace.svg")).contains(header));
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("87-sequence-" + model + "-dark");
        }
    }

    /// Asserts that each label, drawn in the real font, fits the width that the layout
    /// estimated.
    private static void assertTextFits(SequenceLayout layout) {
        for (var label :
                layout.rowLayouts().stream().flatMap(SequenceLayout.RowLayout::labels).toList()) {
            for (var run : label.textRuns()) {
                var text = new Text(run.text());
                text.setFont(Fonts.regularFont(11));
                double right = run.x() + text.getLayoutBounds().getWidth();
                assertTrue(right <= label.bounds().getMaxX() + 2, run::toString);
            }
        }
    }

    private static String export(OpenWindow window, Path file) throws IOException {
        window.chooseFiles(file);
        window.press(KeyCode.CONTROL, KeyCode.T);
        window.until("the exported file", () -> Files.exists(file));
        return Files.readString(file);
    }
}
