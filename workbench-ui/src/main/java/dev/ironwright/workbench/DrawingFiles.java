package dev.ironwright.workbench;

import dev.ironwright.invariants.report.diagram.Export;
import dev.ironwright.invariants.report.diagram.Exported;
import dev.ironwright.workbench.files.Outputs;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.services.Choosers;
import dev.ironwright.workbench.services.Threads;

import java.nio.file.Path;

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

    /// Prompts for a file, and exports the drawing in the format of its extension.
    public void save(Exported<?> drawing, Choosers choosers) {
        choosers.saveDrawing("drawing.svg", drawing.formats())
                .ifPresent(file -> save(file, drawing, () -> save(drawing, choosers)));
    }

    private void save(Path file, Exported<?> drawing, Runnable chooseAnotherFile) {
        var writer = drawing.writer(file);
        if (writer.isEmpty()) {
            notices.inform(
                    "Unsupported file extension. Use one of: " + drawing.formats().allEndings());
            return;
        }
        threads.submit(
                writer.get()::get,
                export -> write("drawing", export, file, chooseAnotherFile),
                notices::reportError);
    }

    /// Writes the files of an export, and reports the result and any warnings.
    ///
    /// @param chooseAnotherFile asks for another file name
    void write(String subject, Export export, Path file, Runnable chooseAnotherFile) {
        var savedMessage = "Saved the %s to %s".formatted(subject, export.destination(file));
        Runnable onSaved =
                () -> {
                    notices.inform(savedMessage);
                    export.warnings().forEach(notices::inform);
                };
        outputs.writeBytes(
                export.files(file),
                new Outputs.Callbacks(onSaved, notices::reportError, chooseAnotherFile));
    }
}
