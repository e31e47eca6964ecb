package dev.ironwright.workbench.actions;

import dev.ironwright.diagrams.FileFormats;
import dev.ironwright.diagrams.page.EmbeddedScenario;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.workbench.files.TraceFileNames;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.services.LibraryEntry;

import java.nio.file.Files;

/// Opens a model, a trace or a scenario, depending on its name.
public record FileOpener(
        ModelSwitcher switcher,
        TraceFiles traceFiles,
        ManualExploration manualExploration,
        NoticesViewModel notices) {
    /// Opens a built-in protocol, a variant, a file, a folder, a jar, a stored trace, a scenario or
    /// an exported page, after prompting about unsaved edits.
    public void open(String modelNameOrPath) {
        var path = FileNames.toPath(modelNameOrPath);
        boolean isPage =
                path.filter(Files::isRegularFile).isPresent()
                        && EmbeddedScenario.isPage(modelNameOrPath);
        if (!isPage
                && path.filter(Files::isRegularFile)
                        .flatMap(FileFormats.TRACE_FORMATS::findForFile)
                        .isPresent()) {
            notices.showInformation(
                    "%s is an export for other programs. To reopen a trace here, save it as %s."
                            .formatted(
                                    path.orElseThrow().getFileName(),
                                    TraceFileNames.ITF_EXTENSION));
            return;
        }
        switcher.confirmDiscardingEdits(() -> {
            if (path.isPresent() && TraceFileNames.isItfFile(modelNameOrPath)) {
                traceFiles.open(path.get());
            } else if (path.isPresent()
                    && (isPage || FileNames.hasExtension(modelNameOrPath, ".scenario"))) {
                manualExploration.openScenario(path.get());
            } else {
                switcher.openWithoutPrompt(modelNameOrPath);
            }
        });
    }

    void openScenario(LibraryEntry.BundledScenario scenario) {
        manualExploration.openScenario(scenario);
    }
}
