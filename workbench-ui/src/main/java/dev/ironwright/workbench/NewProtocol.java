package dev.ironwright.workbench;

import dev.ironwright.invariants.report.Version;
import dev.ironwright.protocols.generator.project.NewProject;
import dev.ironwright.protocols.generator.project.ProjectName;
import dev.ironwright.protocols.generator.project.Template;
import dev.ironwright.workbench.files.Outputs;
import dev.ironwright.workbench.questions.QuestionsViewModel.Answer;
import dev.ironwright.workbench.questions.QuestionsViewModel.Question;
import dev.ironwright.workbench.services.Choosers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;

/// Creates a protocol project from a template and opens it.
final class NewProtocol {

    private final WorkbenchViewModel window;
    private final Choosers choosers;
    private final Outputs outputs;

    NewProtocol(WorkbenchViewModel window, Choosers choosers, Outputs outputs) {
        this.window = window;
        this.choosers = choosers;
        this.outputs = outputs;
    }

    /// Prompts for a template, and then for the project's folder.
    void begin() {
        window.questions()
                .show(
                        new Question(
                                "Choose a template for the new protocol",
                                "The templates cover message passing, shared"
                                        + " variables and majority consensus. Each contains a"
                                        + " small passing model, a seeded bug and a test.",
                                List.of(
                                        templateButton("Messages", Template.MESSAGES),
                                        templateButton("Shared variables", Template.SHARED),
                                        templateButton("Paxos", Template.PAXOS))));
    }

    private Answer templateButton(String label, Template template) {
        return Answer.safe(
                label,
                () ->
                        choosers.saveFolder("Create a protocol project", "my-protocol")
                                .ifPresent(folder -> write(folder, template)));
    }

    private void write(Path folder, Template template) {
        try {
            var name = ProjectName.of(String.valueOf(folder.getFileName()));
            var project = new NewProject(name, template, Version.NUMBER);
            var files = new HashMap<Path, byte[]>();
            project.files().forEach((path, content) -> files.put(folder.resolve(path), content));
            var source = folder.resolve(project.source());
            outputs.writeBytes(
                    files,
                    new Outputs.Callbacks(
                            () -> window.open(source.toString()),
                            window.notices()::reportError,
                            this::begin));
        } catch (IllegalArgumentException e) {
            window.notices().inform(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            window.notices().reportError(e);
        }
    }
}
