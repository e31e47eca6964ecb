package dev.ironwright.workbench;

import dev.ironwright.invariants.report.diagram.Exported;
import dev.ironwright.workbench.files.Outputs;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.services.Choosers;
import dev.ironwright.workbench.services.Threads;

import java.nio.file.Path;
import java.util.Map;

/// Exports diagrams to files, choosing the format by file extension.
public final class DrawingFiles {

    private final Outputs outputs;
    private final NoticesViewModel notices;
    private final Threads threads;

    DrawingFiles(Outputs outputs, NoticesViewModel notices, Threads threads) {
        this.outputs = outputs;
        this.notices = notices;
        this.threads = threads;
    }

    /// Asks for a file, and writes it as its name says.
    public void save(Exported<?> drawn, Choosers choosers) {
        choosers.saveDrawing("drawing.svg", drawn.formats())
                .ifPresent(file -> save(file, drawn, () -> save(drawn, choosers)));
    }

    private void save(Path file, Exported<?> drawn, Runnable again) {
        var writer = drawn.writer(file);
        if (writer.isEmpty()) {
            notices.tell("Unsupported file extension. Use one of: " + drawn.formats().allEndings());
            return;
        }
        var after =
                new Outputs.After(
                        () -> notices.tell("Saved the drawing to " + file), notices::fault, again);
        threads.ask(
                () -> writer.get().get(), bytes -> outputs.writeBytes(Map.of(file, bytes), after));
    }
}
