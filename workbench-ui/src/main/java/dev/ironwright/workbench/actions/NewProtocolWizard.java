package dev.ironwright.workbench.actions;

import dev.ironwright.protocols.generator.parts.MavenWrapper;
import dev.ironwright.protocols.generator.project.NewProject;
import dev.ironwright.protocols.generator.project.ProjectName;
import dev.ironwright.protocols.generator.project.Template;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.reports.Version;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.questions.ConfirmationViewModel.Confirmation;
import dev.ironwright.workbench.questions.ConfirmationViewModel.DialogChoice;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.state.WindowState;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import javax.lang.model.SourceVersion;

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
                                "The templates cover message passing, shared variables and majority"
                                    + " consensus. Each contains a small passing model, a seeded"
                                    + " bug and a test. An empty file has only a skeleton.",
                                List.of(
                                        templateButton("Messages", Template.MESSAGES),
                                        templateButton("Shared variables", Template.SHARED),
                                        templateButton("Paxos", Template.PAXOS),
                                        DialogChoice.nonDestructive(
                                                "Empty file",
                                                () -> promptForFolder(this::writeEmptyFile)))));
    }

    private DialogChoice templateButton(String label, Template template) {
        return DialogChoice.nonDestructive(
                label, () -> promptForFolder(folder -> writeProject(folder, template)));
    }

    private void promptForFolder(Consumer<Path> writer) {
        try {
            choosers.chooseNewFolder("Create a protocol project", "my-protocol").ifPresent(writer);
        } catch (IllegalArgumentException e) {
            workbench.notices().showInformation(String.valueOf(e.getMessage()));
        }
    }

    private static ProjectName nameOf(Path folder) {
        return ProjectName.of(String.valueOf(folder.getFileName()));
    }

    /// Creates a folder with a model's skeleton, or only the file if the path names a Java file.
    private void writeEmptyFile(Path path) {
        var file =
                FileNames.hasExtension(path.toString(), ".java")
                        ? path
                        : path.resolve(nameOf(path).className() + ".java");
        var stem = String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "");
        var className =
                SourceVersion.isName(stem) && !stem.contains(".")
                        ? stem
                        : ProjectName.of(stem).className();
        writeAndOpen(
                Map.of(file, ModelSkeleton.of(className).getBytes(StandardCharsets.UTF_8)),
                file,
                () -> {});
    }

    private void writeProject(Path folder, Template template) {
        try {
            var project = new NewProject(nameOf(folder), template, Version.NUMBER);
            var contentsByPath = new HashMap<Path, byte[]>();
            project.files()
                    .forEach((path, content) -> contentsByPath.put(folder.resolve(path), content));
            writeAndOpen(
                    contentsByPath,
                    folder.resolve(project.source()),
                    () -> MavenWrapper.makeExecutable(folder));
        } catch (IOException e) {
            workbench.notices().reportError(e);
        }
    }

    private void writeAndOpen(
            Map<Path, byte[]> contentsByPath, Path sourceFile, Runnable afterWriting) {
        Runnable open = () -> switcher.openWithoutPrompt(sourceFile.toString());
        Runnable onWritten =
                () -> {
                    afterWriting.run();
                    switcher.confirmDiscardingEdits(open);
                };
        workbench
                .fileOutputs()
                .writeBytes(
                        contentsByPath,
                        new ExportWriter.WriteCallbacks(
                                onWritten,
                                workbench.notices()::reportError,
                                this::promptForTemplate));
    }
}
