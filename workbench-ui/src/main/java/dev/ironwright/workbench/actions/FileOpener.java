package dev.ironwright.workbench.actions;

import dev.ironwright.invariants.report.diagram.FileFormats;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.workbench.files.TraceFileNames;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.services.LibraryEntry;

import java.io.File;
import java.nio.file.Path;

/// Opens a model, a trace or a scenario, depending on its name.
public record FileOpener(
        ModelSwitcher switcher,
        TraceFiles traceFiles,
        ManualExploration manualExploration,
        NoticesViewModel notices) {
    /// Opens a built-in protocol, a variant, a file, a folder, a jar, a stored trace or a scenario,
    /// after prompting about unsaved edits.
    public void open(String modelNameOrPath) {
        var file = new File(modelNameOrPath);
        if (file.isFile() && FileFormats.TRACE_FORMATS.findForFile(file.toPath()).isPresent()) {
            notices.showInformation(
                    "%s is an export for other programs. To reopen a trace here, save it as %s."
                            .formatted(file.getName(), TraceFileNames.ITF_EXTENSION));
            return;
        }
        switcher.confirmDiscardingEdits(() -> {
            if (TraceFileNames.isItfFile(modelNameOrPath)) {
                traceFiles.open(Path.of(modelNameOrPath));
            } else if (FileNames.hasExtension(modelNameOrPath, ".scenario")) {
                manualExploration.openScenario(Path.of(modelNameOrPath));
            } else {
                switcher.openWithoutPrompt(modelNameOrPath);
            }
        });
    }

    void openScenario(LibraryEntry.BundledScenario scenario) {
        manualExploration.openScenario(scenario);
    }
}
