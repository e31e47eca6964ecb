package dev.ironwright.workbench.actions;

import dev.ironwright.invariants.report.Version;
import dev.ironwright.protocols.generator.project.NewProject;
import dev.ironwright.protocols.generator.project.ProjectName;
import dev.ironwright.protocols.generator.project.Template;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.questions.ConfirmationViewModel.Confirmation;
import dev.ironwright.workbench.questions.ConfirmationViewModel.DialogChoice;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.state.WindowState;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;

/// Creates a protocol project from a template and opens it.
final class NewProtocolWizard {

    private final WindowState workbench;
    private final FileChoosers choosers;
    private final ModelSwitcher switcher;

    NewProtocolWizard(WindowState workbench, ModelSwitcher switcher, FileChoosers choosers) {
        this.workbench = workbench;
        this.choosers = choosers;
        this.switcher = switcher;
    }

    /// Prompts for a template, and then for the project's folder.
    void promptForTemplate() {
        workbench
                .questions()
                .showDialog(
                        new Confirmation(
                                "Choose a template for the new protocol",
                                "The templates cover message passing, shared"
                                        + " variables and majority consensus. Each contains a"
                                        + " small passing model, a seeded bug and a test.",
                                List.of(
                                        templateButton("Messages", Template.MESSAGES),
                                        templateButton("Shared variables", Template.SHARED),
                                        templateButton("Paxos", Template.PAXOS))));
    }

    private DialogChoice templateButton(String label, Template template) {
        return DialogChoice.nonDestructive(
                label,
                () ->
                        choosers.chooseNewFolder("Create a protocol project", "my-protocol")
                                .ifPresent(folder -> writeProject(folder, template)));
    }

    private void writeProject(Path folder, Template template) {
        try {
            var projectName = ProjectName.of(String.valueOf(folder.getFileName()));
            var project = new NewProject(projectName, template, Version.NUMBER);
            var contentsByPath = new HashMap<Path, byte[]>();
            project.files()
                    .forEach((path, content) -> contentsByPath.put(folder.resolve(path), content));
            var sourceFile = folder.resolve(project.source());
            Runnable open = () -> switcher.openWithoutPrompt(sourceFile.toString());
            workbench
                    .fileOutputs()
                    .writeBytes(
                            contentsByPath,
                            new ExportWriter.WriteCallbacks(
                                    () -> switcher.confirmDiscardingEdits(open),
                                    workbench.notices()::reportError,
                                    this::promptForTemplate));
        } catch (IllegalArgumentException e) {
            workbench.notices().showInformation(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            workbench.notices().reportError(e);
        }
    }
}
