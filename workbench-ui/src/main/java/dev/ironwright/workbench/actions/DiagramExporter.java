package dev.ironwright.workbench.actions;

import dev.ironwright.diagrams.ExportResult;
import dev.ironwright.diagrams.ExportableContent;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.services.Threads;

import java.nio.file.Path;

/// Exports diagrams to files, choosing the format by file extension.
public final class DiagramExporter {

    private final ExportWriter fileOutputs;
    private final NoticesViewModel notices;
    private final Threads threads;

    public DiagramExporter(ExportWriter fileOutputs, NoticesViewModel notices, Threads threads) {
        this.fileOutputs = fileOutputs;
        this.notices = notices;
        this.threads = threads;
    }

    /// Prompts for a file, and exports the drawing in the format of its extension.
    public void save(ExportableContent<?> drawing, FileChoosers choosers) {
        choosers.chooseDrawingSaveFile("drawing.svg", drawing.formats())
                .ifPresent(file -> save(file, drawing, () -> save(drawing, choosers)));
    }

    private void save(Path file, ExportableContent<?> drawing, Runnable chooseAnotherFile) {
        var exportSupplier = drawing.exportTask(file);
        if (exportSupplier.isEmpty()) {
            notices.showInformation(
                    "Unsupported file extension. Use one of: "
                            + drawing.formats().describeExtensions());
            return;
        }
        threads.submit(
                exportSupplier.get()::get,
                export -> writeExport("drawing", export, file, chooseAnotherFile),
                notices::reportError);
    }

    /// Writes the files of an export, and reports the result and any warnings.
    ///
    /// @param chooseAnotherFile asks for another file name
    void writeExport(
            String contentName, ExportResult export, Path file, Runnable chooseAnotherFile) {
        var savedMessage =
                "Saved the %s to %s".formatted(contentName, export.describeDestination(file));
        Runnable onSaved =
                () -> {
                    notices.showInformation(savedMessage);
                    export.warnings().forEach(notices::showInformation);
                };
        fileOutputs.writeBytes(
                export.contentsByFile(file),
                new ExportWriter.WriteCallbacks(onSaved, notices::reportError, chooseAnotherFile));
    }
}
